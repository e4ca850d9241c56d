#include "slack/features/alerts/pages.h"

#include <algorithm>

#include "slack/domain/incident/change/page_changes.h"
#include "slack/domain/incident/vocabulary/alert_source.h"

namespace slack::alerts {

std::set<std::string> policies_for(const Rule& rule, const Severity* severity) {
  std::set<std::string> policies{rule.page, severity == nullptr ? "" : severity->page};
  policies.erase("");
  return policies;
}

void page_for_alert(Draft& draft, const PageRequest& request, std::size_t policy_steps,
                    const oncall::Maintenance& maintenance) {
  const crdt::WallTime now = draft.situation().now.cluster_time;
  // The escalator may not have stored the hold yet.
  const auto is_held = [&](const Page& page) {
    return page.waiting() && (page.hold || maintenance.covering_all(page.firing_alerts, now,
                                                                    page.ended_windows) != nullptr);
  };
  const bool held = maintenance.covering(request.labels, now) != nullptr;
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
  if (joined != pages.end() && !joined->has_alerts()) return;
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
    if (page.has_alerts() || !page.steps.empty() || !is_alert_source(page.start.by)) continue;
    edit.write(page_path(page.id, "alert", id.text()), encode_labels(labels));
  }
}

void end_firings_in_pages(crdt::Edit& edit, const std::set<std::string>& firings) {
  for (const Page& page : read_pages(edit.document())) {
    for (const auto& [name, labels] : page.firing_alerts) {
      if (firings.contains(name)) edit.write(page_path(page.id, "over", name), "");
    }
  }
}

}  // namespace slack::alerts
