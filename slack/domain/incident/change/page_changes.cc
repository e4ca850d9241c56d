#include "slack/domain/incident/change/page_changes.h"

#include <algorithm>
#include <set>

#include "crdt/document/path.h"
#include "slack/base/ids/person_id.h"
#include "slack/base/markup/markup.h"
#include "slack/base/text/comma_list.h"
#include "slack/domain/incident/change/lifecycle.h"
#include "slack/domain/incident/change/task_commands.h"
#include "slack/domain/incident/model/incident.h"
#include "slack/domain/incident/vocabulary/alert_source.h"
#include "slack/runtime/feature/packed.h"

namespace slack::incident {
namespace {

// Of an incident's pages that have ended, only these stay in its document. The timeline has all.
constexpr std::size_t kEndedPagesKept = 20;
constexpr std::ptrdiff_t kEscalatingPagesMax = 40;  // For pages that people start.

bool has_started(const Draft& draft, const std::string& target) {
  return std::ranges::any_of(draft.activity().events, [&](const Event& event) {
    return event.type == EventType::kPageStarted && event.subject == target;
  });
}

bool is_open_in(const Draft& draft) { return draft.value({FieldKind::kPhase}) != kResolved; }

// Someone who was paged answers for their own team. Nobody answers their own call for help, or for an
// alert that they cannot see, unless the page went to them too. A token answers everything.
std::vector<const Page*> pages_for_actor(const std::vector<Page>& pages, const std::string& actor) {
  const auto names_actor = [&](const Page& page) {
    return std::ranges::count(page.people(), actor) > 0 || page.start.target == actor;
  };
  std::set<std::string> own_targets;
  for (const Page& page : pages) {
    if (names_actor(page)) own_targets.insert(page.start.target);
  }
  std::vector<const Page*> chosen;
  for (const Page& page : pages) {
    const bool is_for_others = !own_targets.empty() && !own_targets.contains(page.start.target);
    const bool needs_name = page.start.by == actor || page.alerts.has_hidden;
    if (!PersonId(actor).is_person() || (!is_for_others && (!needs_name || names_actor(page))))
      chosen.push_back(&page);
  }
  return chosen;
}

void explain_nothing_to_answer(Draft& draft, const std::vector<const Page*>& pages) {
  if (std::ranges::any_of(pages, &Page::held)) {
    return draft.tell("Nobody is being paged, because a maintenance window holds the page.");
  }
  const std::vector<Acknowledgement>& earlier = pages.back()->acknowledgements;
  if (earlier.empty()) {
    return draft.tell(is_open_in(draft) ? "Nobody is being paged any more."
                                        : "The incident is closed, so nobody is being paged.");
  }
  const std::string& by = earlier.front().by;
  draft.tell((PersonId(by).is_person() ? "<@" + by + '>' : by) +
             " has already acknowledged the page.");
}

}  // namespace

std::string page_id(const crdt::RequestId& request, const std::string& target) {
  return crdt::to_hex(
      crdt::big_endian(crdt::request_id_of({"page", to_string(request), target}).high));
}

void start_page(Draft& draft, PageStart start, const std::function<bool(const Page&)>& is_needed) {
  const std::string id = page_id(draft.activity().request, start.target);
  const std::string path = page_path(id, "start");
  if (has_started(draft, start.target) || draft.document().winner(path) != nullptr) return;
  start.text = shorten(start.text, kPageTextCharsMax, 2 * kPageTextCharsMax);
  start.by = draft.actor();
  start.at = draft.situation().now.cluster_time;
  start.answers_alone = true;
  const std::vector<Page> pages = read_pages(draft.document());
  std::size_t ended = 0;
  for (auto page = pages.rbegin(); page != pages.rend(); ++page) {
    if (page->start.target == start.target)
      start.generation = std::max(start.generation, page->start.generation + 1);
    if (page->escalating() || is_needed(*page) || ++ended <= kEndedPagesKept) continue;
    crdt::for_each_below(draft.document(), crdt::child_path(kPagesPath, page->id),
                         [&](const std::string& old, auto, auto) { draft.edit().remove(old); });
  }
  draft.edit().write(path, pack(start));
  draft.record(
      {.type = EventType::kPageStarted, .subject = start.target, .after = start.text, .page = id});
}

void page_for_setting(Draft& draft, const std::string& target) {
  if (target.empty() || draft.refusal() || !is_open_in(draft) || is_alert_source(draft.actor()))
    return;
  start_page(draft, {target});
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
  const auto is_running = [](const Page& page) { return page.escalating() && !page.has_alerts; };
  if (std::ranges::count_if(read_pages(draft.document()), is_running) >= kEscalatingPagesMax) {
    return draft.refuse({"Too many pages are running here. Acknowledge them first."});
  }
  if (!command.name.empty()) {
    start_page(draft, {command.name, command.text});
    if (!draft.situation().reaches_anyone(command.name)) {
      draft.tell("Nobody is on call for " + command.name + " right now. Page a person instead.");
    }
  }
  for (const std::string& user : command.users) {
    const auto id = require_user(draft, user);
    if (!id) return;
    if (!PersonId(*id).is_person())
      return draft.refuse({"I can page people and policies, but not groups."});
    start_page(draft, {*id, command.text});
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
  const std::vector<const Page*> own = pages_for_actor(pages, draft.actor());
  const bool answers_any = std::ranges::any_of(own, &Page::awaits_answer);
  std::set<std::string> others;
  for (const Page& page : pages) {
    if (!page.awaits_answer()) continue;
    if (std::ranges::count(own, &page) > 0) {
      acknowledge_page(draft, page);
    } else if (page.escalating() && !(page.alerts.is_fallback && answers_any)) {
      const std::string& target = page.start.target;
      others.insert(PersonId(target).is_person() ? "<@" + target + '>' : target);
    }
  }
  if (!others.empty()) {
    draft.tell("The page for " + comma_list(others) +
               " goes on until they answer it, or the incident is resolved.");
  } else if (!own.empty() && !answers_any) {
    explain_nothing_to_answer(draft, own);
  }
  if (draft.changed() && draft.situation().partitioned) draft.tell(std::string(kPeerOutOfReach));
}

}  // namespace slack::incident
