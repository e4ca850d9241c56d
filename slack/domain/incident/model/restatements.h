// A *restatement* is a command that found its field as it wanted it.
//
// Another peer may have changed the field, so the command is stored beside it, at
// r/<field>/<condition>. A write to the field removes its restatements. One that remains and
// disagrees with the field was therefore concurrent with the field's value.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "crdt/document/edit.h"
#include "slack/domain/incident/model/field.h"

namespace slack::incident {

inline constexpr std::string_view kRestatementPrefix = "r/";

struct Restatement {
  // When the command would have written. Stored as a number.
  enum class Condition {
    kDiffers,   // The field has another value.
    kEnded,     // The status is finished, the phase is resolved, or the mark closes the incident.
    kUnlisted,  // The task has an assignee whom `value` does not list. `field` has no subject.
  };

  FieldId field;
  std::string value;  // For kUnlisted, the result of join_names().
  Condition condition = Condition::kDiffers;
};

// Stores nothing if the document or the leaf would be too large.
void write_restatement(crdt::Edit& edit, const Restatement& restatement);

// Call with each write to a field.
void supersede_restatements(crdt::Edit& edit, const FieldId& field);

// Call after the writes that undo `request`.
void withdraw_restatements(crdt::Edit& edit, const crdt::RequestId& request);

// A write that a restatement would have made if its peer had known all earlier commands.
struct MissedWrite {
  FieldId field;
  std::string value;
  std::string actor;
  crdt::WallTime time;
  crdt::RequestId request;  // Equal on all peers. Its low half is that of the command's id.
  std::string path;         // Of the restatement.
};

// Returns the latest first.
[[nodiscard]] std::vector<MissedWrite> find_missed_writes(const crdt::Document& document,
                                                          const StatusSet& statuses);

}  // namespace slack::incident
