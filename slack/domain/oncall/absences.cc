#include "slack/domain/oncall/absences.h"

#include <algorithm>

#include "crdt/document/path.h"
#include "slack/base/ids/person_id.h"
#include "slack/base/text/calendar.h"
#include "slack/domain/oncall/duties.h"
#include "slack/domain/oncall/overrides.h"
#include "slack/domain/oncall/past.h"
#include "slack/domain/people/decoded_entries.h"
#include "slack/runtime/feature/decisions.h"
#include "slack/runtime/feature/packed.h"
#include "slack/runtime/feature/route.h"

namespace slack::oncall {
namespace {

constexpr std::string_view kAbsencesPath = "away";
constexpr std::chrono::days kAbsenceEndsWithin{730};
constexpr const char* kAbsenceNotStored = "this peer could not store the change; try again";

std::vector<Absence> read_own_absences(const crdt::Document& person) {
  std::vector<Absence> all;
  crdt::for_each_below(person, kAbsencesPath, [&](const auto& path, auto, std::string_view id) {
    all.emplace_back(unpack<Absence>(person.winner(path)->value)).id = id;
  });
  return all;
}

std::vector<WrittenAbsence> parse_listed_absences(const std::string& entry) {
  const auto person = parse_stored(entry, read_pageable);
  return person ? person->away : std::vector<WrittenAbsence>();
}

// The same absence is one, also if it is entered on both sides of a partition.
std::string absence_id(const std::string& entry, Interval time) {
  return to_string(crdt::request_id_of({entry, pack(time.first), pack(time.second)}));
}

enum class AbsenceCommand { kAdd, kRepeat, kEnd };

// It can cross with a change to a shift on another peer.
void note_in_schedules(FeatureContext& context, const std::string& user, const Absence& absence,
                       const std::string& actor, AbsenceCommand command) {
  OnCallSetup setup(context);
  const std::string whose =
      actor == user ? "their absence" : "the absence of " + PersonId(user).mention();
  const Decision decision{.at = setup.peer().now,
                          .by = actor,
                          .text = (command == AbsenceCommand::kEnd ? "ended " : "entered ") + whose,
                          .parts = {absence.id},
                          .detail = pack(ShiftDecision{absence.start, absence.end, "", user}),
                          .is_idle = command == AbsenceCommand::kRepeat};
  for (const std::string& name : schedules_naming(setup, user)) {
    context.update(schedule_key(setup.reader(), name), decision.at,
                   [&](crdt::Edit& edit) { write_decision(edit, decision); });
  }
}

void audit_absence(FeatureContext& context, const char* action, const std::string& user,
                   const Absence& absence, const std::string& actor) {
  context.audit(actor,
                {action,
                 user,
                 {{"start", timestamp_text(absence.start)}, {"end", timestamp_text(absence.end)}}});
}

}  // namespace

const std::vector<Absence>& OnCallSetup::absences(const std::string& user) {
  const auto [known, added] = absences_.try_emplace(user);
  std::vector<Absence>& all = known->second;
  if (!added || !PersonId(user).is_person()) return all;
  for (const std::string& id : people_.ids_of(user)) {
    const auto own = users::decoded_document<&read_own_absences>(reader(), person_key(id));
    all.insert(all.end(), own->begin(), own->end());
  }
  const std::string entry = people_.entry_of(user);
  const auto listed = users::parsed_value<&parse_listed_absences>(reader(), kPeopleKeys, entry);
  for (const WrittenAbsence& one : *listed) {
    Zone zone(users::home_zone(people_, user), peer().utc_offset);
    const auto [start, end] = one.in(zone);
    if (start < end) all.push_back({start, end, {}, absence_id(entry, {start, end}), true});
  }
  std::ranges::stable_sort(all, {}, &Absence::start);
  return all;
}

bool OnCallSetup::is_away(const std::string& user, crdt::WallTime time) {
  return std::ranges::any_of(
      absences(user), [&](const Absence& one) { return one.start <= time && time < one.end; });
}

crdt::Result<Absence> check_absence(FeatureContext& context, const std::string& user,
                                    Absence absence) {
  OnCallSetup setup(context);
  const crdt::WallTime now = setup.peer().now;
  if (absence.end <= absence.start) return crdt::Error("the end must not be before the start");
  if (absence.end <= now) return crdt::Error("that time is over");
  if (absence.end > now + kAbsenceEndsWithin)
    return crdt::Error("an absence must end within two years");
  std::size_t coming = 0;
  for (const Absence& other : setup.absences(user)) {
    if (other.start == absence.start && other.end == absence.end) {
      if (other.is_in_entry || other.asked_at != crdt::WallTime()) return other;
      absence.id = other.id;
      return absence;
    }
    coming += !other.is_in_entry && other.end > now ? 1U : 0U;
  }
  absence.id = absence_id(setup.people().entry_of(user), {absence.start, absence.end});
  if (coming < kAbsencesMax) return absence;
  return crdt::Error("a person can have " + std::to_string(kAbsencesMax) +
                     " absences that have not ended");
}

crdt::Result<void> add_absence(FeatureContext& context, const std::string& user,
                               const Absence& absence, const std::string& actor) {
  OnCallSetup setup(context);
  if (std::ranges::any_of(setup.absences(user), [&](const Absence& other) {
        return other.id == absence.id && other.asked_at == absence.asked_at;
      })) {
    note_in_schedules(context, user, absence, actor, AbsenceCommand::kRepeat);
    return {};
  }
  record_past_of(context, user);
  const crdt::WallTime now = setup.peer().now;
  // A peer that is cut off has no majority to correct its clock, so it removes nothing.
  const bool expires = !context.cluster().partitioned();
  const bool is_stored = context.update(person_key(user), now, [&](crdt::Edit& edit) {
    for (const Absence& other : read_own_absences(edit.document())) {
      if (expires && other.end < now) edit.remove(crdt::child_path(kAbsencesPath, other.id));
    }
    edit.write(crdt::child_path(kAbsencesPath, absence.id), pack(absence));
  });
  if (!is_stored) return crdt::Error(kAbsenceNotStored);
  note_in_schedules(context, user, absence, actor, AbsenceCommand::kAdd);
  audit_absence(context, "away.add", user, absence, actor);
  return {};
}

crdt::Result<void> end_absence(FeatureContext& context, const std::string& user,
                               const Absence& absence, const std::string& actor) {
  if (absence.is_in_entry)
    return crdt::Error("that absence is in the person's entry, where an operator can remove it");
  record_past_of(context, user);
  const std::string path = crdt::child_path(kAbsencesPath, absence.id);
  for (const std::string& id : users::PeopleList(context).ids_of(user)) {
    const bool is_stored =
        context.update(person_key(id), context.cluster_time(), [&](crdt::Edit& edit) {
          if (!edit.document().at(path).empty()) edit.remove(path);
        });
    if (!is_stored) return crdt::Error(kAbsenceNotStored);
  }
  note_in_schedules(context, user, absence, actor, AbsenceCommand::kEnd);
  audit_absence(context, "away.end", user, absence, actor);
  return {};
}

void erase_absences(crdt::Edit& edit) {
  for (const Absence& one : read_own_absences(edit.document()))
    edit.remove(crdt::child_path(kAbsencesPath, one.id));
}

}  // namespace slack::oncall
