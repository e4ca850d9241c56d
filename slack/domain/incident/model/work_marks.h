// Finds work on an incident or a task that was ended by someone who had not seen that work.
//
//   w/<subject>/<user>  a *work mark*: the user's latest change, the stage after it, and the time
//                       of their first change that got a mark
//   w/<subject>         an *ending*: the stage, and the work marks that its peer had
//
// The subject is a task's id, or "i" for the incident. A mark of an earlier stage that no ending
// lists was concurrent with the end. Both name requests instead of dots, so a merge can copy them.
#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "crdt/document/edit.h"
#include "slack/domain/incident/model/field.h"

namespace slack::incident {

inline constexpr std::string_view kWorkMarkPrefix = "w/";
// Further people get no mark, so that an ending fits into one leaf.
inline constexpr std::size_t kWorkMarksMax = 150;

// Stored as a number.
enum class WorkStage {
  kOpen,
  kSuperseded,  // The incident is open, and its channel has a later one.
  kFinished,    // Or resolved.
  kRemoved,     // Or withdrawn.
};

// The field whose value gives a subject this stage. `task` is empty for the incident.
[[nodiscard]] FieldId stage_field(const std::string& task, WorkStage stage);

// `read` returns a Field for a FieldId. The result is never kSuperseded.
[[nodiscard]] WorkStage stage_of(const std::string& task, const StatusSet& statuses,
                                 const std::function<Field(const FieldId&)>& read);

void write_work_mark(crdt::Edit& edit, const std::string& task, WorkStage stage);
void write_ending(crdt::Edit& edit, const std::string& task, WorkStage stage);

struct UnseenWork {
  std::string user;
  crdt::RequestId request;    // Of the user's latest change.
  crdt::WallTime time;        // Of that change.
  crdt::WallTime seen_until;  // The time of the user's last change that was seen, or the epoch.
  crdt::WallTime since;       // Earlier changes got no mark, so they may have been seen too.
};

struct EndedSubject {
  std::string task;  // Empty for the incident.
  WorkStage stage = WorkStage::kOpen;
  const crdt::Leaf* end = nullptr;  // The value of stage_field(). nullptr for kSuperseded.
  std::vector<UnseenWork> unseen{};
};

// Returns only the subjects that have unseen work.
[[nodiscard]] std::vector<EndedSubject> find_ended_work(const crdt::Document& document,
                                                        const StatusSet& statuses,
                                                        bool is_superseded);

}  // namespace slack::incident
