#include "slack/domain/incident/change/page_changes.h"

#include <algorithm>

#include "crdt/document/path.h"
#include "slack/base/ids/person_id.h"
#include "slack/base/markup/markup.h"
#include "slack/domain/incident/change/lifecycle.h"
#include "slack/domain/incident/change/task_commands.h"
#include "slack/domain/incident/model/incident.h"
#include "slack/runtime/feature/packed.h"

namespace slack::incident {
namespace {

// Of an incident's pages that have ended, only these stay in its document. The timeline has all.
constexpr std::size_t kEndedPagesKept = 20;
constexpr std::ptrdiff_t kEscalatingPagesMax = 40;  // For pages that people start.

void remove_old_pages(Draft& draft, const std::vector<Page>& pages) {
  std::size_t ended = 0;
  for (auto page = pages.rbegin(); page != pages.rend(); ++page) {
    if (page->escalating() || page->held() || ++ended <= kEndedPagesKept) continue;
    crdt::for_each_below(draft.document(), crdt::child_path(kPagesPath, page->id),
                         [&](const std::string& path, auto, auto) { draft.edit().remove(path); });
  }
}

bool has_started(const Draft& draft, const std::string& target) {
  return std::ranges::any_of(draft.activity().events, [&](const Event& event) {
    return event.type == EventType::kPageStarted && event.subject == target;
  });
}

bool is_open_in(const Draft& draft) {
  return draft.value({FieldKind::kPhase}) != kResolved &&
         draft.document().at(kArchivedPath).empty();
}

}  // namespace

std::string start_page(Draft& draft, const std::string& target, const std::string& text) {
  std::string id = crdt::to_hex(crdt::big_endian(
      crdt::request_id_of({"page", to_string(draft.activity().request), target}).high));
  const std::string path = page_path(id, "start");
  if (has_started(draft, target) || draft.document().winner(path) != nullptr) return id;
  const std::vector<Page> pages = read_pages(draft.document());
  PageStart start{target, shorten(text, kPageTextCharsMax, 2 * kPageTextCharsMax), draft.actor(),
                  draft.situation().now.cluster_time};
  for (const Page& page : pages) {
    if (page.start.target != target) continue;
    start.generation = std::max(start.generation, page.start.generation + 1);
  }
  remove_old_pages(draft, pages);
  draft.edit().write(path, pack(start));
  draft.record(
      {.type = EventType::kPageStarted, .subject = target, .after = start.text, .page = id});
  return id;
}

void page_for_setting(Draft& draft, const std::string& target) {
  if (!target.empty() && !draft.refusal() && is_open_in(draft)) start_page(draft, target, "");
}

void run_page_command(Draft& draft, const StartPage& command) {
  if (!draft.situation().may_page(draft.actor())) {
    return draft.refuse({"Only people who are set up for on-call can page here."});
  }
  if (!ensure_declared(draft)) return;
  if (!is_open_in(draft)) {
    return draft.refuse({"The incident is closed. Reopen it to page someone.",
                         {offer_command("Reopen and page", "reopen\n" + to_text(command))}});
  }
  if (std::ranges::count_if(read_pages(draft.document()), &Page::escalating) >=
      kEscalatingPagesMax) {
    return draft.refuse({"Too many pages are running here. Acknowledge them first."});
  }
  if (!command.name.empty()) {
    start_page(draft, command.name, command.text);
    if (!draft.situation().reaches_anyone(command.name)) {
      draft.tell("Nobody is on call for " + command.name + " right now. Page a person instead.");
    }
  }
  for (const std::string& user : command.users) {
    const auto id = require_user(draft, user);
    if (!id) return;
    if (!PersonId(*id).is_person())
      return draft.refuse({"I can page people and policies, but not groups."});
    start_page(draft, *id, command.text);
  }
}

void acknowledge_page(Draft& draft, const Page& page) {
  const std::string path = page_path(page.id, "ack", draft.actor());
  if (draft.document().winner(path) != nullptr || draft.edit().written(path) != nullptr) return;
  // A slow clock must not date it before the page.
  draft.edit().write(path, pack(std::max(draft.situation().now.cluster_time, page.start.at)));
  draft.record(
      {.type = EventType::kPageAcknowledged, .subject = page.start.target, .page = page.id});
}

void acknowledge_pages(Draft& draft) {
  const std::vector<Page> pages = read_pages(draft.document());
  if (pages.empty()) return draft.tell("Nobody has been paged for this incident.");
  if (!is_open_in(draft)) return draft.tell("The incident is closed, so nobody is being paged.");
  for (const Page& page : pages) {
    if (page.awaits_answer()) acknowledge_page(draft, page);
  }
  if (std::ranges::any_of(pages, &Page::awaits_answer)) return;
  if (std::ranges::any_of(pages, &Page::held)) {
    return draft.tell("Nobody is being paged, because a maintenance window holds the page.");
  }
  const std::vector<Acknowledgement>& earlier = pages.back().acknowledgements;
  if (earlier.empty()) return draft.tell("Nobody is being paged any more.");
  const std::string& by = earlier.front().by;
  draft.tell((PersonId(by).is_person() ? "<@" + by + '>' : by) +
             " has already acknowledged the page.");
}

}  // namespace slack::incident
