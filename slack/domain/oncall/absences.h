// The times in which people are away. Others take their places then, and are asked for cover.
//
// An absence is either in the person's entry, or at "away/<id>" in the document at person_key().
// OnCallSetup::absences() reads both kinds.
#pragma once

#include <string>

#include "slack/domain/oncall/entries/absence.h"
#include "slack/runtime/feature/context.h"

namespace slack::oncall {

// The errors of these are for the user.

// Returns the absence as it would be stored. It sets the id. If the person has one with those
// times, it returns that, with at most a first request for cover added.
[[nodiscard]] crdt::Result<Absence> check_absence(FeatureContext& context, const std::string& user,
                                                  Absence absence);
// Takes the result of check_absence().
[[nodiscard]] crdt::Result<void> add_absence(FeatureContext& context, const std::string& user,
                                             const Absence& absence, const std::string& actor);
// Removes it. The shifts that have passed stay as they were.
[[nodiscard]] crdt::Result<void> end_absence(FeatureContext& context, const std::string& user,
                                             const Absence& absence, const std::string& actor);

void erase_absences(crdt::Edit& edit);

}  // namespace slack::oncall
