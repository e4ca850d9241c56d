#include "slack/domain/oncall/overrides.h"

#include <algorithm>

#include "crdt/document/path.h"
#include "slack/base/ids/person_id.h"
#include "slack/base/text/calendar.h"
#include "slack/domain/oncall/colleagues.h"
#include "slack/domain/oncall/past.h"
#include "slack/domain/oncall/setup.h"
#include "slack/domain/oncall/team_news.h"
#include "slack/domain/oncall/teams.h"
#include "slack/runtime/feature/decisions.h"
#include "slack/runtime/feature/packed.h"
#include "slack/runtime/feature/route.h"

namespace slack::oncall {
namespace {

constexpr std::string_view kOverridesPath = "o";
constexpr std::size_t kStoredOverridesMax = 500;    // Per schedule.
constexpr std::chrono::days kOverridesKeptFor{90};  // After their end.

bool is_acceptance(const Override& one) { return one.id.contains('-'); }  // See swaps.h.

void report_override(FeatureContext& context, OnCallSetup& setup, const std::string& schedule,
                     const Override& one, const std::string& actor, bool ends) {
  const std::string start = timestamp_text(one.start);
  const std::string end = timestamp_text(one.end);
  context.audit(actor, {ends ? "override.end" : "override.add",
                        schedule,
                        {{"person", one.person.empty() ? "nobody" : one.person},
                         {"replaces", one.replaces},
                         {"start", start},
                         {"end", end}}});
  const People rotation =
      colleagues_in_rotation(setup.schedule(schedule).value_or(Schedule()), setup.peer());
  if (std::ranges::contains(rotation, actor)) return;
  store_news(context,
             {setup.peer().now, actor,
              crdt::concat(ends ? "has ended the override that put " : "has put ",
                           one.person.empty() ? "nobody" : setup.label(one.person), " on call for ",
                           display_name(setup.reader(), kScheduleKeys, schedule), " from ",
                           absolute_time(one.start), " until ", absolute_time(one.end), "."),
              teams_to_tell(setup, actor, {Teams(setup).owner_of(kScheduleKeys, schedule)})});
}

// These two fail for an override that the schedule would ignore, because someone may count on it.
crdt::Result<void> require_active(OnCallSetup& setup, const std::string& schedule,
                                  const Override& one) {
  if (one.person.empty()) return {};
  crdt::WallTime leaves = setup.deactivation_of(one.person).value_or(one.end);
  const auto in_schedule = setup.schedule(schedule).value_or(Schedule()).deactivated;
  if (in_schedule.contains(one.person)) leaves = std::min(leaves, in_schedule.at(one.person));
  if (one.start < leaves) return {};
  return crdt::Error("that person is deactivated from " + absolute_time(leaves) +
                     ", and cannot be on call after that");
}

crdt::Result<void> require_present(OnCallSetup& setup, const Override& one) {
  if (one.by == one.person ||
      !times_without({{one.start, one.end}}, times_of(setup.absences(one.person))).empty())
    return {};
  return crdt::Error("that person is away for all of that time, so only they can take the shift");
}

// Its part is the override, so that a retry on another peer can be told from a second command.
Decision override_decision(const Override& one, crdt::WallTime at, const std::string& actor,
                           bool ends) {
  const std::string swap = ends || !is_acceptance(one) ? "" : one.id.substr(0, one.id.find('-'));
  return {.at = at,
          .by = actor,
          .text = crdt::concat(ends ? "ended the override that put " : "put ",
                               one.person.empty() ? "nobody" : PersonId(one.person).mention(),
                               " on call"),
          .parts = {one.id},
          .detail = pack(ShiftDecision{one.start, one.end, one.person, one.replaces, swap})};
}

}  // namespace

std::vector<Override> stored_overrides(const crdt::Document& document) {
  std::vector<Override> overrides;
  crdt::for_each_below(document, kOverridesPath, [&](auto&, auto leaves, std::string_view id) {
    // If two peers have ended it, the first end counts.
    std::vector<Override> values;
    for (const crdt::Leaf& leaf : leaves) values.push_back(unpack<Override>(leaf.value));
    overrides.emplace_back(*std::ranges::min_element(values, {}, &Override::end)).id = id;
  });
  return overrides;
}

std::vector<std::string> absences_waived_by(OnCallSetup& setup, const Override& one) {
  std::vector<std::string> ids;
  // Cover is accepted only for duties outside one's own absences.
  if (one.by != one.person || is_acceptance(one)) return ids;
  for (const Absence& absence : setup.absences(one.person)) {
    if (absence.start < one.end && one.start < absence.end) ids.push_back(absence.id);
  }
  return ids;
}

crdt::Result<void> add_override(FeatureContext& context, const std::string& schedule,
                                Override added) {
  const crdt::WallTime now = context.cluster_time();
  added.start =
      std::max(added.start, crdt::WallTime(std::chrono::floor<std::chrono::seconds>(now)));
  if (added.end <= added.start)
    return crdt::Error("the end must be after the start, and in the future");
  added.order = static_cast<std::uint64_t>(now.time_since_epoch().count());
  std::size_t kept = 0;
  bool is_new = false;
  OnCallSetup setup(context);
  if (const auto active = require_active(setup, schedule, added); !active) return active.error();
  if (const auto present = require_present(setup, added); !present) return present.error();
  added.despite = absences_waived_by(setup, added);
  const auto is_expired = [&](const Override& one) { return one.end + kOverridesKeptFor < now; };
  const std::string key = schedule_key(setup.reader(), schedule);
  if (std::ranges::any_of(stored_overrides(setup.reader().document(key)), is_expired))
    record_past(context, schedule);
  const bool stored = context.update(key, now, [&](crdt::Edit& edit) {
    const std::string path = crdt::child_path(kOverridesPath, added.id);
    is_new = edit.document().winner(path) == nullptr;
    if (!is_new) return;
    const auto others = stored_overrides(edit.document());
    // A peer that is cut off has no majority to correct its clock, so it only makes room.
    const bool expires = !context.cluster().partitioned() || others.size() >= kStoredOverridesMax;
    for (const Override& other : others) {
      added.order = std::max(added.order, other.order + 1);
      if (expires && is_expired(other)) {
        edit.remove(crdt::child_path(kOverridesPath, other.id));
      } else {
        ++kept;
      }
    }
    if (kept >= kStoredOverridesMax) return;
    edit.write(path, pack(added));
    write_decision(edit, override_decision(added, now, added.by, false));
  });
  if (kept >= kStoredOverridesMax) {
    return crdt::Error("a schedule can have " + std::to_string(kStoredOverridesMax) + " overrides");
  }
  if (!stored) return crdt::Error("this peer could not store the override; try again");
  if (is_new) report_override(context, setup, schedule, added, added.by, false);
  return {};
}

// An override that has begun ends now, so that the past stays as it was.
bool remove_override(FeatureContext& context, const std::string& schedule, const std::string& id,
                     const std::string& actor) {
  const crdt::WallTime now = std::chrono::floor<std::chrono::seconds>(context.cluster_time());
  OnCallSetup setup(context);
  std::optional<Override> ended;
  const bool is_stored =
      context.update(schedule_key(setup.reader(), schedule), now, [&](crdt::Edit& edit) {
        for (Override one : stored_overrides(edit.document())) {
          if (one.id != id || one.end <= now) continue;
          ended = one;
          write_decision(edit, override_decision(one, context.cluster_time(), actor, true));
          one.end = now;
          const std::string path = crdt::child_path(kOverridesPath, id);
          one.start < now ? edit.write(path, pack(one)) : edit.remove(path);
        }
      });
  if (is_stored && ended) report_override(context, setup, schedule, *ended, actor, true);
  return is_stored;
}

void erase_overrides_of(crdt::Edit& edit, const std::string& person) {
  for (const Override& one : stored_overrides(edit.document())) {
    if (one.person == person || one.replaces == person)
      edit.remove(crdt::child_path(kOverridesPath, one.id));
  }
}

}  // namespace slack::oncall
