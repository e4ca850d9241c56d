#include "slack/alerts/pages.h"

#include <algorithm>

#include "slack/incident/change/page_changes.h"

namespace slack::alerts {

std::set<std::string> policies_for(const Rule& rule, const Severity* severity) {
  std::set<std::string> policies{rule.page, severity == nullptr ? "" : severity->page};
  policies.erase("");
  return policies;
}

void page_for_alert(Draft& draft, const PageRequest& request, std::size_t policy_steps) {
  std::vector<Page> pages = read_pages(draft.document());
  std::erase_if(pages, [&](const Page& page) { return page.start.target != request.policy; });
  const auto is_later = [&](const Page& page) {
    const auto& answers = page.acknowledgements;
    return !page.stopped &&
           (answers.empty() ? page.start.at : answers.back().at) >= request.firing.start;
  };
  const auto joined = std::ranges::find_if(pages, [&](const Page& page) {
    return page.escalating() &&
           (page.steps.empty() || (!request.raises && page.steps.size() < policy_steps));
  });
  if (joined == pages.end() && request.unlisted && std::ranges::any_of(pages, is_later)) return;
  // A page that a person or a playbook started does not stop with the alert.
  if (joined != pages.end() && !joined->has_alerts) return;
  const std::string page =
      joined == pages.end() ? start_page(draft, request.policy, request.text) : joined->id;
  const std::string path =
      page_path(page, "alert", request.unlisted ? "unlisted" : request.firing.text());
  if (draft.document().winner(path) == nullptr) draft.edit().write(path, "");
}

void end_firing_in_pages(crdt::Edit& edit, const FiringId& id) {
  for (const Page& page : read_pages(edit.document())) {
    if (edit.document().winner(page_path(page.id, "alert", id.text())) == nullptr) continue;
    edit.write(page_path(page.id, "over", id.text()), "");
  }
}

}  // namespace slack::alerts
