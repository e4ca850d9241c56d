#include "slack/alerts/pages.h"

#include <algorithm>

#include "slack/incident/change/page_changes.h"
#include "slack/incident/vocabulary/alert_source.h"

namespace slack::alerts {

std::set<std::string> policies_for(const Rule& rule, const Severity* severity) {
  std::set<std::string> policies{rule.page, severity == nullptr ? "" : severity->page};
  policies.erase("");
  return policies;
}

void page_for_alert(Draft& draft, const PageRequest& request, std::size_t policy_steps,
                    const oncall::Maintenance& maintenance) {
  const auto is_covered = [&](const Labels& labels, const std::set<std::string>& ended) {
    return maintenance.covering(labels, draft.situation().now.cluster_time, ended) != nullptr;
  };
  const auto is_held = [&](const Page& page) {
    return page.held() || (page.waiting() && page.has_alerts &&
                           std::ranges::all_of(page.firing_alerts, [&](const auto& alert) {
                             return is_covered(alert.second, page.ended_windows);
                           }));
  };
  const bool held = is_covered(request.labels, {});
  const std::string name = request.unlisted ? std::string(kUnlistedFirings) : request.firing.text();
  std::vector<Page> pages = read_pages(draft.document());
  std::erase_if(pages, [&](const Page& page) {
    return page.start.target != request.policy || is_held(page) != held ||
           draft.document().winner(page_path(page.id, "over", name)) != nullptr;
  });
  const auto is_later = [&](const Page& page) {
    const auto& answers = page.acknowledgements;
    return !page.stopped &&
           (answers.empty() ? page.start.at : answers.back().at) >= request.firing.start;
  };
  const auto joined = std::ranges::find_if(pages, [&](const Page& page) {
    return held || (page.escalating() &&
                    (page.steps.empty() || (!request.raises && page.steps.size() < policy_steps)));
  });
  if (joined == pages.end() && request.unlisted && std::ranges::any_of(pages, is_later)) return;
  // A page that a person or a playbook started does not stop with the alert.
  if (joined != pages.end() && !joined->has_alerts) return;
  const std::string page =
      joined == pages.end() ? start_page(draft, request.policy, request.text) : joined->id;
  const std::string path = page_path(page, "alert", name);
  const crdt::Leaf* stored = draft.document().winner(path);
  const std::string labels = encode_labels(
      stored == nullptr ? request.labels
                        : common_labels(decode_labels(stored->value), request.labels));
  if (stored == nullptr || stored->value != labels) draft.edit().write(path, labels);
}

void join_playbook_pages(crdt::Edit& edit, const FiringId& id, const Labels& labels) {
  for (const Page& page : read_pages(edit.document())) {
    if (page.has_alerts || !page.steps.empty() || !is_alert_source(page.start.by)) continue;
    edit.write(page_path(page.id, "alert", id.text()), encode_labels(labels));
  }
}

void end_firing_in_pages(crdt::Edit& edit, std::string_view firing) {
  for (const Page& page : read_pages(edit.document())) {
    if (page.firing_alerts.contains(std::string(firing)))
      edit.write(page_path(page.id, "over", firing), "");
  }
}

}  // namespace slack::alerts
