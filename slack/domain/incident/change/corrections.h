// Corrects an incident's record: its key times, its notes, and whether it counts in statistics.
#pragma once

#include <optional>

#include "slack/domain/incident/change/draft.h"
#include "slack/domain/incident/grammar/command.h"

namespace slack::incident {

// Returns the offset of the zone that the time names, or else the sender's. It can be empty.
[[nodiscard]] OffsetAt offset_for(const Situation& situation, const TypedTime& time);
// Reads the time in the sender's zone. One without a day is taken to be near the incident. Returns
// nothing if the zone is needed and unknown.
[[nodiscard]] std::optional<crdt::WallTime> read_typed_time(const Draft& draft,
                                                            const TypedTime& time);
// Returns why a correction cannot have the time, or "". No time stands for an unknown zone.
[[nodiscard]] std::string objection_to(const Draft& draft, std::optional<crdt::WallTime> time);

void correct_time(Draft& draft, const SetTime& set);
// Without `time`, restores the default. Setting the time of the resolution resolves the incident.
void set_key_time(Draft& draft, KeyTime which, std::optional<crdt::WallTime> time);
// Refuses a draft that has put the key times out of order. Call it after the request's last change.
void check_key_times(Draft& draft);

// A false alarm or a duplicate is also resolved.
void set_mark(Draft& draft, const SetMark& command);

void change_note(Draft& draft, const ChangeNote& change);

}  // namespace slack::incident
