#include "slack/alerts/pages.h"

#include <algorithm>

#include "slack/incident/change/page_changes.h"
#include "slack/incident/vocabulary/alert_source.h"

namespace slack::alerts {
namespace {

void attach_alert(Draft& draft, const std::string& page, const std::string& name) {
  const std::string path = page_path(page, "alert", name);
  if (draft.document().winner(path) == nullptr) draft.edit().write(path, "");
}

// Returns false if no page of the policy is escalating. One that a person started does not stop
// with the alert.
bool join_page(Draft& draft, const std::vector<Page>& pages, const std::string& policy,
               const std::string& name) {
  const auto running = std::ranges::find_if(
      pages, [&](const Page& page) { return page.start.target == policy && page.escalating(); });
  if (running == pages.end()) return false;
  if (is_alert_source(running->start.by)) attach_alert(draft, running->id, name);
  return true;
}

}  // namespace

void page_for_firing(Draft& draft, const std::string& policy, const FiringId& id,
                     const std::string& text) {
  if (join_page(draft, read_pages(draft.document()), policy, id.text())) return;
  attach_alert(draft, start_page(draft, policy, text), id.text());
}

void page_for_unlisted(Draft& draft, const std::string& policy, const std::string& text) {
  const std::vector<Page> pages = read_pages(draft.document());
  const auto has_policy = [&](const Page& page) { return page.start.target == policy; };
  if (join_page(draft, pages, policy, "unlisted") || std::ranges::any_of(pages, has_policy)) return;
  attach_alert(draft, start_page(draft, policy, text), "unlisted");
}

void end_firing_in_pages(crdt::Edit& edit, const FiringId& id) {
  for (const Page& page : read_pages(edit.document())) {
    if (edit.document().winner(page_path(page.id, "alert", id.text())) == nullptr) continue;
    edit.write(page_path(page.id, "over", id.text()), "");
  }
}

}  // namespace slack::alerts
