#include "slack/features/paging/crossings/crossed_changes.h"

#include <algorithm>
#include <utility>

#include "slack/base/markup/mrkdwn.h"
#include "slack/base/text/comma_list.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/domain/oncall/maintenance.h"
#include "slack/domain/oncall/overrides.h"
#include "slack/domain/oncall/setup.h"
#include "slack/domain/oncall/swaps.h"
#include "slack/domain/status/public_incident.h"
#include "slack/runtime/feature/packed.h"

namespace slack::paging {
namespace {

constexpr std::size_t kCrossedShiftsNamedMax = 5;

// Two who accept one swap get their own notice.
bool concern_same_shift(const Decision& one, const Decision& other) {
  const auto a = unpack<ShiftDecision>(one.detail);
  const auto b = unpack<ShiftDecision>(other.detail);
  return a.start < b.end && b.start < a.end && (a.accepted.empty() || a.accepted != b.accepted) &&
         (one.parts != other.parts || one.text != other.text);
}

std::string crossed_shifts_text(const Addressee& to, const std::string& name,
                                const std::vector<Shift>& shifts) {
  std::vector<std::string> turns;
  for (const Shift& shift : shifts) {
    const std::string people =
        comma_list(shift.people, [](const std::string& user) { return mention(user); });
    turns.push_back((people.empty() ? "nobody" : people) + to.span(shift.start, shift.end));
    if (turns.size() == kCrossedShiftsNamedMax) break;
  }
  return "On call for " + to.bold(name) + " is " + listed_some(turns, shifts.size()) + '.';
}

// The times between `start` and `end` in which each of the people is away.
using AwayTimes = std::vector<std::pair<std::string, Interval>>;

AwayTimes away_times_of(OnCallSetup& setup, const std::set<std::string>& people,
                        crdt::WallTime start, crdt::WallTime end) {
  AwayTimes all;
  for (const std::string& person : people) {
    for (const Interval& time : times_of(setup.absences(person))) {
      if (time.first < end && start < time.second && all.size() < kCrossedShiftsNamedMax)
        all.emplace_back(person, time);
    }
  }
  return all;
}

std::string away_times_text(const Addressee& to, const AwayTimes& all) {
  std::string text;
  for (const auto& [person, time] : all)
    text += crdt::concat(mention(person), " is still away", to.span(time.first, time.second), ". ");
  return text;
}

// For the authors who have asked for a swap, or withdrawn one.
std::string open_swaps_text(const Swaps& swaps, const Decisions& crossed) {
  std::set<std::string> askers;
  for (const Decision& one : crossed) {
    const auto shift = unpack<ShiftDecision>(one.detail);
    if (shift.person.empty() && shift.replaces == one.by) askers.insert(one.by);
  }
  std::string text;
  for (const std::string& person : askers) {
    const bool asks = std::ranges::any_of(
        swaps.all(), [&](const Swap& swap) { return swap.is_open() && swap.person == person; });
    text += crdt::concat(" ", mention(person), asks ? " has an" : " has no",
                         " open request for cover.");
  }
  return text;
}

std::string published_state_text(const status_page::PublicIncident& shown, crdt::WallTime now) {
  if (!shown.is_shown()) return "The status page does not show the incident.";
  std::string text = crdt::concat("The status page shows ", in_quotes(escape(shown.latest().title)),
                                  " as ", status_page::label_of(name_of(shown.stage_at(now))), ": ",
                                  in_quotes(escape(shown.latest().body)));
  for (const auto& [component, health] : shown.components()) {
    if (shown.worst().at(component) != status_page::Health::kOperational)
      text += crdt::concat("\n", escape(component), ": ", status_page::label_of(name_of(health)));
  }
  return text;
}

}  // namespace

std::vector<Crossing> crossed_shifts(FeatureContext& context, const std::string& name,
                                     const Decisions& all) {
  std::vector<Crossing> crossings;
  for (Decisions& crossed : find_crossings(all, concern_same_shift)) {
    OnCallSetup setup(context);
    std::set<std::string> people;
    crdt::WallTime start = crdt::WallTime::max();
    crdt::WallTime end;
    for (const Decision& one : crossed) {
      const auto shift = unpack<ShiftDecision>(one.detail);
      people.insert({shift.person, shift.replaces});
      start = std::min(start, std::max(shift.start, setup.peer().now));
      end = std::max(end, shift.end);
    }
    const std::string present = present_name(setup.reader(), kScheduleKeys, name);
    const auto schedule = setup.schedule(present);
    if (!schedule || end <= start) continue;
    const auto shifts = shifts_between(*schedule, setup.peer().utc_offset, start,
                                       std::min<crdt::WallTime>(end, start + kLookAhead));
    const std::string swaps = open_swaps_text(Swaps(context, setup, present, *schedule), crossed);
    const AwayTimes away = away_times_of(setup, people, start, end);
    crossings.push_back({std::move(crossed),
                         [=](const Addressee& to) {
                           return away_times_text(to, away) +
                                  crossed_shifts_text(to, present, shifts) + swaps;
                         },
                         "/on-call?schedule=" + present, std::move(people)});
  }
  return crossings;
}

std::vector<Crossing> settle_windows(FeatureContext& context, const Decisions& all) {
  OnCallSetup setup(context);
  const Maintenance maintenance(setup.reader());
  std::vector<Crossing> crossings;
  for (const Decision& start : all) {
    const Window* window = start.parts.empty() ? nullptr : maintenance.find(start.parts.front());
    if (window == nullptr) continue;
    const auto end = std::ranges::find_if(all, [&](const Decision& one) {
      return one.is_idle && has_missed(one, start) && share_subject(one, start) &&
             start.at < one.at && window->is_active(one.at);
    });
    if (end == all.end()) continue;
    if (window->end > context.cluster_time() && !end_window(context, *window)) continue;
    const auto outcome = [scope = escape(scope_text(*window))](const Addressee&) {
      return "That window for " + scope + " has ended.";
    };
    crossings.push_back({{start, *end}, outcome, "/on-call/services"});
  }
  return crossings;
}

std::vector<Crossing> crossed_publications(FeatureContext& context, const std::string& id,
                                           const Decisions& all) {
  std::vector<Crossing> crossings;
  for (Decisions& crossed : find_crossings(all)) {
    const auto shown = status_page::load_public_incident(context, id);
    if (!shown) continue;
    const std::string text = published_state_text(*shown, context.cluster_time());
    crossings.push_back({std::move(crossed), [text](const Addressee&) { return text; }, "/status"});
  }
  return crossings;
}

}  // namespace slack::paging
