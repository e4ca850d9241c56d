// The times in which people are away. Steps skip them then, and colleagues are asked for cover.
//
// An absence is either in the person's entry, or at "away/<id>" in the document at person_key().
// OnCallSetup::absences() reads both kinds.
#pragma once

#include <string>
#include <tuple>
#include <vector>

#include "slack/domain/oncall/entries/hours.h"
#include "slack/runtime/feature/context.h"

namespace slack::oncall {

struct Absence {
  crdt::WallTime start;
  crdt::WallTime end;
  crdt::WallTime asked_at{};  // When colleagues were asked for cover. Zero if they were not.
  std::string id{};
  bool is_in_entry = false;

  static auto fields(auto& self) { return std::tie(self.start, self.end, self.asked_at); }
};

// Joins those that touch or overlap.
[[nodiscard]] std::vector<Interval> times_of(const std::vector<Absence>& absences);

// The errors of these are for the user.

// Returns the absence as it would be stored. It sets the id. If the person has one with those
// times, it returns that, with at most a first request for cover added.
[[nodiscard]] crdt::Result<Absence> check_absence(FeatureContext& context, const std::string& user,
                                                  Absence absence);
// Takes the result of check_absence().
[[nodiscard]] crdt::Result<void> add_absence(FeatureContext& context, const std::string& user,
                                             const Absence& absence, const std::string& actor);
[[nodiscard]] crdt::Result<void> end_absence(FeatureContext& context, const std::string& user,
                                             const Absence& absence, const std::string& actor);

void erase_absences(crdt::Edit& edit);

}  // namespace slack::oncall
