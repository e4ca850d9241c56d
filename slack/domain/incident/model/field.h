// The fields of an incident and its tasks. Each field is a register in the incident's document.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "crdt/base/instant.h"
#include "crdt/document/document.h"
#include "slack/domain/incident/vocabulary/status_set.h"

namespace slack::incident {

// The values of a flag.
inline constexpr std::string_view kOn = "1";
inline constexpr std::string_view kOff = "0";

enum class FieldKind {
  kText,      // t/<task>/text: plain text. See markup_of().
  kStatus,    // t/<task>/status
  kAssignee,  // t/<task>/who/<user>: a flag.
  kRemoved,   // t/<task>/removed: a flag.
  kPosition,  // t/<task>/top: a number. Tasks with higher numbers are listed first.
  kDue,       // t/<task>/due: a date such as 2026-03-01, or empty.
  kDeclared,  // i/declared: a flag.
  kTitle,     // i/title: markup.
  kSeverity,  // i/severity
  kLead,      // i/lead: a user.
  kRole,      // i/role/<name>: a user.
  kCall,      // i/call: a web address.
  kService,   // i/service: the name of a service. See labels.h.
  kLabel,     // i/label/<name>: plain text, escaped as markup. See labels.h.
  kPhase,     // i/phase
  kUpdate,    // i/update: the markup of the latest status update.
  kPlaybook,  // i/playbook/<name>: a flag.
  kSnooze,    // i/snooze: Unix seconds until which reminders pause.
  kPinned,    // m/<ts>/pinned: a flag.
  // The postmortem. See postmortem_parts.h.
  kSection,   // i/postmortem/<section>: Markdown, escaped as markup.
  kReview,    // i/review: one of kPostmortemStates.
  kKeyEvent,  // i/key/<entry>: a flag that puts a timeline entry into the postmortem.
  // Corrections. A time is in RFC 3339 form, or empty for the default.
  kStarted,     // i/started
  kDetected,    // i/detected
  kResolvedAt,  // i/resolved/<request>: the time of the resolution that this request made.
  kMark,        // i/mark: see Mark in incident.h.
};

struct FieldId {
  FieldKind kind = FieldKind::kText;
  std::string task{};     // The id of the task, for a task's field.
  std::string subject{};  // The user, role, label, playbook, message, section or request.

  [[nodiscard]] std::string path() const;
  [[nodiscard]] static std::optional<FieldId> from_path(std::string_view path);

  bool operator==(const FieldId&) const = default;
};

// Whether concurrent values are shown to users. For other kinds the latest value silently wins.
[[nodiscard]] bool shows_conflicts(FieldKind kind);

[[nodiscard]] inline bool is_task_field(FieldKind kind) { return kind < FieldKind::kDeclared; }
[[nodiscard]] inline bool is_correction(FieldKind kind) { return kind >= FieldKind::kStarted; }

[[nodiscard]] inline bool is_in_postmortem(FieldKind kind) {
  return kind >= FieldKind::kSection && kind <= FieldKind::kKeyEvent;
}

// Whether a button may set the field. A button's value is not checked as a command is.
[[nodiscard]] inline bool has_buttons(FieldKind kind) {
  return !is_in_postmortem(kind) && !is_correction(kind);
}

// The value of a field that nobody has written.
[[nodiscard]] std::string_view initial_value(FieldKind kind, const StatusSet& statuses);

// One register as users see it. The pointers are valid until the document changes.
struct Field {
  const crdt::Leaf* shown = nullptr;      // nullptr if nobody has written it.
  std::vector<const crdt::Leaf*> rivals;  // Other values, written concurrently with the shown one.

  [[nodiscard]] std::string_view value() const {
    return shown == nullptr ? std::string_view{} : std::string_view(shown->value);
  }
  [[nodiscard]] bool in_conflict() const { return !rivals.empty(); }
  // When the shown value was requested, or the epoch.
  [[nodiscard]] crdt::WallTime time() const;
};

// A duplicate write from a retry is not a rival if a user has already replaced the original.
[[nodiscard]] Field read_field(const crdt::Document& document, std::string_view path);
[[nodiscard]] Field read_field(const crdt::Document& document, std::string_view path,
                               crdt::Document::Siblings siblings);

// A task's text is stored as plain text. If that loses a link or a mention, the same request
// also writes the markup to this path.
[[nodiscard]] std::string markup_path(std::string_view task);
// The markup of a text that has none stored. Equal to markup_from_plain().
[[nodiscard]] std::string implied_markup(std::string_view plain);
// Returns the markup of a text leaf. `markups` are the leaves at its markup_path().
[[nodiscard]] std::string markup_of(const crdt::Leaf& text, crdt::Document::Siblings markups);

// Returns the value of one of the field's leaves. For a task's text, that is its markup.
[[nodiscard]] std::string value_of(const crdt::Document& document, const FieldId& id,
                                   const crdt::Leaf& leaf);

struct Conflict {
  FieldId id;
  Field field;
};

// Returns the conflicts below `prefix`, such as "i/", that users should settle.
[[nodiscard]] std::vector<Conflict> find_conflicts(const crdt::Document& document,
                                                   std::string_view prefix = {});

[[nodiscard]] inline crdt::WallTime time_of(crdt::LwwTimestamp timestamp) {
  return crdt::WallTime(std::chrono::microseconds(timestamp.micros));
}

[[nodiscard]] inline std::int64_t unix_seconds(crdt::WallTime time) {
  return std::chrono::floor<std::chrono::seconds>(time.time_since_epoch()).count();
}

}  // namespace slack::incident
