#include "slack/features/paging/work/steps.h"

#include <algorithm>
#include <set>

#include "crdt/base/injected_bugs.h"
#include "crdt/document/path.h"
#include "slack/base/text/calendar.h"
#include "slack/domain/incident/change/page_changes.h"
#include "slack/domain/incident/model/audience.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/runtime/feature/packed.h"

namespace slack::paging {
namespace {

// Returns when the last of the step's routes counts as failed, if all have failed.
std::optional<crdt::WallTime> all_routes_failed_at(const Page& page, OnCallSetup& setup) {
  const std::size_t steps = page.steps.size();
  std::optional<crdt::WallTime> latest;
  for (const std::string& user : split_names(page.steps.back().people)) {
    for (const Contact& contact : setup.contacts(user)) {
      const std::string route = Recipient{user, contact}.route();
      const auto failed = page.failed.find(route);
      if (failed == page.failed.end() || failed->second.steps < steps) return std::nullopt;
      const auto sent = page.sent.find(route);
      if (sent != page.sent.end() && sent->second.steps >= steps && !failed->second.final) {
        return std::nullopt;
      }
      latest = std::max(latest.value_or(failed->second.at), failed->second.at);
    }
  }
  return latest;
}

// The last step of a round in which nobody could be notified waits, so that a repetition can find
// someone.
bool ends_empty_round(const Page& page, const Policy& policy) {
  const std::size_t earlier = page.steps.size() % policy.steps.size();
  return earlier + 1 == policy.steps.size() && page.steps.size() + 1 < policy.total_steps() &&
         std::all_of(page.steps.end() - static_cast<std::ptrdiff_t>(earlier), page.steps.end(),
                     [](const PageStep& step) { return step.people.empty(); });
}

void record_for_page(Draft& draft, const Page& page, EventType type, std::string text = {}) {
  draft.record(
      {.type = type, .subject = page.start.target, .after = std::move(text), .page = page.id});
}

}  // namespace

std::vector<Recipient> recipients_of(const Page& page, OnCallSetup& setup) {
  std::vector<Recipient> recipients;
  for (const std::string& user : page.people()) {
    for (Contact& contact : setup.contacts(user)) recipients.push_back({user, std::move(contact)});
  }
  return recipients;
}

crdt::WallTime next_step_due(const Page& page, const Policy& policy, OnCallSetup& setup) {
  if (page.steps.empty()) return page.start.at;
  const crdt::WallTime due = page.steps.back().ends_at();
  if (page.failed.empty() || page.steps.size() >= policy.steps.size()) return due;
  return std::min(due, all_routes_failed_at(page, setup).value_or(due));
}

void begin_next_step(Draft& draft, const Page& page, const Policy& policy, OnCallSetup& setup,
                     crdt::WallTime time) {
  const std::size_t number = page.steps.size();
  if (number >= policy.total_steps()) {
    if (policy.steps.empty()) {
      record_for_page(draft, page, EventType::kPageStepSkipped, "there is no such policy");
    }
    draft.edit().write(page_path(page.id, "exhausted"), "");
    return record_for_page(draft, page, EventType::kPageUnanswered);
  }
  const PolicyStep& step = policy.steps[number % policy.steps.size()];
  const std::set<std::string> people = setup.people_to_notify(step, time);
  if (setup.incomplete() && people.empty()) return;
  const bool waits = !people.empty() || ends_empty_round(page, policy);
  const auto wait = static_cast<std::uint32_t>(waits ? step.wait.count() : 0);
  draft.edit().write(page_path(page.id, "step", std::to_string(number)),
                     pack(PageStep{time, wait, join_names(people)}));
  if (!people.empty()) return;
  record_for_page(draft, page, EventType::kPageStepSkipped,
                  step.schedules.empty() ? "everyone in it is deactivated"
                                         : "nobody is on call for " + listed(step.schedules));
}

void page_again(Draft& draft, const Page& page) {
  const std::string id = start_page(draft, page.start.target, page.start.text);
  for (const std::string_view part : {"alert", "over"}) {
    crdt::for_each_below(
        draft.document(), page_path(page.id, part), [&](auto&, auto leaves, std::string_view name) {
          draft.edit().write(page_path(id, part, crdt::unescape_part(name)), leaves.front().value);
        });
  }
}

crdt::WallTime maintenance_time(const Page& page, crdt::WallTime now) {
  return std::max({now, page.start.at, page.hold ? page.hold->at : crdt::WallTime()});
}

std::optional<PageHold> hold_due(const Page& page, const Maintenance& maintenance,
                                 crdt::WallTime now) {
  if (page.hold) return std::nullopt;
  if (crdt::injected(crdt::Bug::kMaintenanceHoldsFirstStepOnly) && !page.steps.empty())
    return std::nullopt;
  const crdt::WallTime time = maintenance_time(page, now);
  const Window* window = maintenance.covering_all(page.firing_alerts, time, page.ended_windows);
  if (window == nullptr) return std::nullopt;
  return PageHold{time, window->end, window->id};
}

void hold_page(Draft& draft, const Page& page, const PageHold& hold) {
  draft.edit().write(page_path(page.id, "held"), pack(hold));
  record_for_page(draft, page, EventType::kPageHeld, timestamp_text(hold.until));
}

// An alert that another peer adds to the held page meanwhile is not over, and is released in turn.
void release_alerts(Draft& draft, const Page& page, const std::set<std::string>& alerts,
                    const std::set<std::string>& ended_windows) {
  const bool whole = page.alerts_over == 0 && alerts.size() == page.firing_alerts.size();
  const std::string id =
      start_page(draft, page.start.target,
                 whole ? page.start.text : "Alerts are still firing after maintenance.");
  for (const std::string& window : ended_windows) {
    draft.edit().write(page_path(id, "after", window), "");
  }
  for (const std::string& name : alerts) {
    draft.edit().write(page_path(id, "alert", name), encode_labels(page.firing_alerts.at(name)));
    draft.edit().write(page_path(page.id, "over", name), "");
  }
}

}  // namespace slack::paging
