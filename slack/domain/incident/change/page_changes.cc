#include "slack/domain/incident/change/page_changes.h"

#include <algorithm>

#include "crdt/document/path.h"
#include "slack/base/ids/person_id.h"
#include "slack/base/markup/markup.h"
#include "slack/base/markup/mrkdwn.h"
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

void tell_of_absence(Draft& draft, const std::string& target) {
  if (std::string text = absence_text(draft.situation(), target); !text.empty())
    draft.tell(std::move(text));
}

// Paging each policy of a team would wake its second and third line at once.
void page_by_name(Draft& draft, StartPage command) {
  const std::string name = command.name;
  std::set<std::string> targets = draft.situation().page_targets(name);
  std::erase_if(targets, draft.situation().has_left);
  const EntryNames& entries = draft.situation().entries;
  const auto shown = std::bind_front(&EntryNames::target, entries);
  const bool are_members = targets.empty() || PersonId(*targets.begin()).is_person();
  if (are_members && (targets.empty() || targets.size() > kUsersMax))
    return draft.refuse(
        {"The team " + entries.team(name) + " has no policy or schedule. Page a person instead."});
  if (!are_members && targets.size() > 1) {
    Question question{"The team " + entries.team(name) + " has " + comma_list(targets, shown) +
                      ". Page one of those."};
    for (const std::string& target : targets) {
      command.name = target;
      question.offers.push_back(offer_command("Page " + unescape(shown(target)), to_text(command)));
    }
    return draft.refuse(std::move(question));
  }
  for (const std::string& target : targets) {
    start_page(draft, {.target = target, .text = command.text, .is_by_command = true});
    tell_of_absence(draft, target);
    if (draft.situation().reaches_anyone(target)) continue;
    draft.tell(are_members ? PersonId(target).mention() + " cannot be reached."
                           : crdt::concat("Nobody is on call for ", shown(name),
                                          " right now. Page a person instead."));
  }
}

// Does nothing if the page exists. `reason` is that of a PresetPage.
void start_page_with_id(Draft& draft, const std::string& id, PageStart start,
                        const std::function<bool(const Page&)>& is_needed,
                        const std::string& reason = {}) {
  const std::string path = page_path(id, "start");
  if (has_started(draft, start.target) || draft.document().winner(path) != nullptr) return;
  // The pages of an incident that is not declared ring nobody.
  if (draft.situation().lacks_incident && draft.value({FieldKind::kDeclared}) != kOn)
    change_field(draft, {FieldKind::kDeclared}, std::string(kOn));
  start.text = shorten(start.text, kPageTextCharsMax, 2 * kPageTextCharsMax);
  if (start.request.empty()) {
    start.by = draft.actor();
    start.request = id;
    if (start.requested.empty()) start.requested = start.target;
  }
  start.at = draft.situation().now.cluster_time;
  start.answers_alone = true;
  const std::vector<Page> pages = read_pages(draft.document());
  std::size_t ended = 0;
  for (auto page = pages.rbegin(); page != pages.rend(); ++page) {
    if (page->start.target == start.target)
      start.generation = std::max(start.generation, page->start.generation + 1);
    const bool is_kept = page->escalating() || page->is_snoozed(start.at) || is_needed(*page);
    if (!is_kept && ++ended > kEndedPagesKept) remove_page(draft.edit(), page->id);
  }
  draft.record({.type = EventType::kPageStarted,
                .subject = start.target,
                .after = start.text,
                .page = id,
                .reason = reason});
  if (!reason.empty()) start.text = "required by " + reason;
  draft.edit().write(path, pack(start));
  for (std::uint32_t step = 0; step < start.first_step; ++step)
    draft.edit().write(page_path(id, "step", std::to_string(step)), pack(PageStep{start.at}));
}

}  // namespace

std::string page_id(const Home& home, const crdt::RequestId& request, const std::string& target) {
  return std::string(home.is_service() ? 1 : 0, kServicePageMark) +
         crdt::to_hex(
             crdt::big_endian(crdt::request_id_of({"page", to_string(request), target}).high));
}

std::string absence_text(const Situation& situation, const std::string& target) {
  const PersonId person(target);
  if (!person.is_person() || !situation.is_away(target)) return "";
  return person.mention() + " is away, and may not answer.";
}

void start_page(Draft& draft, PageStart start, const std::function<bool(const Page&)>& is_needed) {
  const std::string id = page_id(draft.situation().id, draft.activity().request, start.target);
  start_page_with_id(draft, id, std::move(start), is_needed);
}

void page_for_setting(Draft& draft, const PresetPage& page) {
  if (page.target.empty() || draft.refusal() || !draft.pages_by_settings() || !is_open_in(draft))
    return;
  if (page.is_paged_by_alerts && (is_alert_source(draft.actor()) || draft.situation().is_for_alert))
    return;
  if (!draft.situation().is_member(draft.actor()))
    return draft.refuse(
        {crdt::concat("That would start the page for ", page.reason, ". ", kGuestPagesNobody)});
  const Home home(draft.situation().id);
  std::string id = page_id(home, page.cause, page.target);
  // A withdrawn incident can have had that page.
  if (page.cause == crdt::RequestId() || !draft.document().at(page_path(id, "start")).empty())
    id = page_id(home, draft.activity().request, page.target);
  start_page_with_id(draft, id, {page.target}, &Page::has_alerts, page.reason);
}

void run_page_command(Draft& draft, const StartPage& command) {
  if (!draft.situation().is_member(draft.actor()))
    return draft.refuse({std::string(kGuestPagesNobody)});
  if (!ensure_declared(draft)) return;
  if (!is_open_in(draft)) {
    return draft.refuse({"The incident is closed. Reopen it to page someone.",
                         {offer_command("Reopen and page", "reopen\n" + to_text(command))}});
  }
  const auto is_running = [](const Page& page) { return page.escalating() && !page.has_alerts; };
  if (std::ranges::count_if(read_pages(draft.document()), is_running) >= kEscalatingPagesMax) {
    return draft.refuse({"Too many pages are running here. Acknowledge them first."});
  }
  if (!command.name.empty()) page_by_name(draft, command);
  for (const std::string& user : command.users) {
    const auto id = require_user(draft, user);
    if (!id || !require_active(draft, *id)) return;
    if (!PersonId(*id).is_person())
      return draft.refuse({"I can page people and policies, but not groups."});
    start_page(draft, {*id, command.text});
    tell_of_absence(draft, *id);
  }
}

void stop_page(Draft& draft, const Page& page, const std::string& answered_by) {
  draft.edit().write(page_path(page.id, "stopped"),
                     pack(PageStop{draft.situation().now.cluster_time, answered_by}));
  // An answer to another page has its own event.
  if (is_alert_source(answered_by)) {
    draft.record(
        {.type = EventType::kPageAcknowledged, .subject = page.start.target, .page = page.id});
  }
}

void remove_page(crdt::Edit& edit, const std::string& page) {
  crdt::for_each_below(edit.document(), page_root(page),
                       [&](const std::string& path, auto, auto) { edit.remove(path); });
}

}  // namespace slack::incident
