// Typed events: what each request changed. docs/design/incidents.md describes the stored form.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "crdt/base/instant.h"
#include "crdt/base/request_id.h"
#include "crdt/base/result.h"
#include "crdt/document/record.h"
#include "slack/domain/incident/model/field.h"

namespace slack::incident {

// Stored by name, so the order may change.
enum class EventType {
  kTaskAdded,
  kTaskEdited,
  kTaskStatusChanged,
  kTaskFinished,
  kTaskReopened,
  kTaskAssigned,
  kTaskUnassigned,
  kTaskRemoved,
  kTaskRestored,
  kTaskMoved,
  kTaskDueChanged,
  kFollowUpCreated,
  kTicketRequested,
  kTicketCreated,  // The subject is the ticket's name, and `after` its address.
  kTicketFailed,   // The subject is who asked, and `after` the reason as markup.
  kTicketClosed,   // As kTicketCreated.
  kNoteAdded,
  kNoteRemoved,
  kNoteEdited,
  kDeclared,
  kWithdrawn,
  kRenamed,
  kSeverityChanged,
  kLeadChanged,
  kRoleChanged,
  kCallChanged,
  kServiceChanged,
  kLabelChanged,
  kPhaseChanged,
  kResolved,
  kReopened,
  kUpdatePosted,
  kUpdateWithdrawn,
  kPlaybookApplied,
  kPlaybookWithdrawn,
  kInvited,  // The subject is the person, and `after` the playbook.
  kSnoozed,
  kPostmortemEdited,
  kPostmortemStateChanged,
  kKeyEventChosen,
  kStartCorrected,
  kDetectionCorrected,
  kResolutionCorrected,
  kMarked,
  kMessagePinned,
  kMessageUnpinned,
  kMessageEdited,
  kMessageDeleted,
  kDeclaredElsewhere,
  kConflictSettled,
  kPublished,
  kUnpublished,
  kAlertFired,
  kAlertResolved,
  kAlertsCapped,
  kPageStarted,
  kPageStepSkipped,
  kPageSent,
  kPageFailed,
  kPageAcknowledged,
  kPageUnanswered,
  kPageHeld,
  kPageDelivered,
  kPageSnoozed,
  kPageEscalated,
  kPageReassigned,
  kPageUnacknowledged,
  kPageCanceled,
};

// Whether the event sets a key time or the mark.
[[nodiscard]] inline bool is_correction(EventType type) {
  return type >= EventType::kStartCorrected && type <= EventType::kMarked;
}

// Whether the event is about a page that has already started: a message, a step or an answer.
[[nodiscard]] inline bool is_page_progress(EventType type) {
  return type > EventType::kPageStarted && type <= EventType::kPageCanceled;
}

// Such as "task.added".
[[nodiscard]] std::string_view name_of(EventType type);
// Returns the types that a name or a pattern such as "task.*" selects.
[[nodiscard]] std::vector<EventType> event_types_matching(std::string_view pattern);

struct Event {
  EventType type = EventType::kTaskAdded;
  std::string task{};   // The task's id, if the event concerns one.
  std::string label{};  // The task's label at the time.
  // The user, role, playbook, note id or message ts. For a settled conflict, the field's path.
  std::string subject{};
  std::string before{};  // As value_of() returns it.
  std::string after{};
  std::string displaced{};  // Another user who had set `before` within the last minute.
  std::string page{};       // The page's id, if the event concerns one.
  // In RFC 3339 form: the past time of a note, or that of the resolution that a reopening ends.
  std::string at{};
  std::string reason{};  // Markup: why Muster ran a playbook or started a page.

  // The field that the event changed, if any.
  [[nodiscard]] std::optional<FieldId> field() const;

  // Who has sent the page that it ends without an acknowledgement, or "". It is "" for alerts.
  [[nodiscard]] std::string_view page_sender() const {
    const bool ends = type == EventType::kPageCanceled || type == EventType::kPageUnanswered;
    return ends ? std::string_view(before) : std::string_view();
  }

  // The user or group whom it gives a task or a role, or "".
  [[nodiscard]] std::string_view appointee() const {
    if (type == EventType::kTaskAssigned) return subject;
    const bool is_role = type == EventType::kLeadChanged || type == EventType::kRoleChanged;
    return is_role ? std::string_view(after) : std::string_view();
  }
  // For an appointee: which of users::kNoticeKinds tells them.
  [[nodiscard]] std::string_view notice_kind() const { return task.empty() ? "role" : "task"; }
  bool operator==(const Event&) const = default;
};

// Sorting by this, then by request id, puts every activity after those that its peer had seen.
struct CausalOrder {
  std::uint64_t second = 0;  // The latest request time that the document had seen, in Unix seconds.
  std::uint64_t clock = 0;   // The sum of the document's version vector.

  auto operator<=>(const CausalOrder&) const = default;
};

// The events of one request.
struct Activity {
  crdt::RequestId request;
  crdt::WallTime time;
  std::string actor;
  CausalOrder order{};
  crdt::RequestId undoes{};  // The request that this one reverts, or zero.
  std::vector<Event> events{};
  // Not stored. Set if the activity was derived from an Entry: the command as it was typed.
  std::optional<std::string> command{};

  bool operator==(const Activity&) const = default;
};

// The order of a request at `time` that is handled on `document`.
[[nodiscard]] CausalOrder order_after(const crdt::Document& document, crdt::WallTime time);

// Two peers that handle one request may record different events, so the key depends on the value.
[[nodiscard]] crdt::Record activity_record(std::string_view document_key, const Activity& activity);

[[nodiscard]] bool is_activity(std::string_view record_value);
// Skips events of unknown types.
[[nodiscard]] crdt::Result<Activity> decode_activity(std::string_view record_value);

}  // namespace slack::incident
