// The tasks in an incident's document. field.h lists their fields. They also use these paths:
//
//   n              the highest task number ever used. It is never purged.
//   t/<id>/core    the existence marker, a TaskHeader. A task without one is invisible.
//   t/<id>/noted   rewritten by each note, which counts as activity on the task
//   t/<id>/role    see playbook_runs.h
//   t/<id>/ticket  see ticket.h
//
// A task's id derives from the request that added it, so a retry adds the same task.
//
// A label that a user has seen never comes to mean another task. Tasks that share a number are
// shown with their suffixes, and with the start of their ids if they share the suffix too. A
// request that two peers handled can give one task two numbers. Both work, and the smaller one is
// shown.
#pragma once

#include <chrono>
#include <compare>
#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "crdt/base/request_id.h"
#include "crdt/document/document.h"
#include "slack/domain/incident/grammar/command.h"
#include "slack/domain/incident/model/field.h"

namespace slack::incident {

// --- paths ---

inline constexpr std::string_view kNumberPath = "n";
inline constexpr std::string_view kTask = "t";  // The kind of entity (crdt/types/entity.h).

// The id of the `index`th task that `request` creates: 16 hex digits, "-<index>" from the second
// on.
[[nodiscard]] std::string task_id(const crdt::RequestId& request, std::size_t index = 0);

[[nodiscard]] std::string existence_path(std::string_view id);
[[nodiscard]] std::string text_path(std::string_view id);
[[nodiscard]] std::string status_path(std::string_view id);
[[nodiscard]] std::string who_path(std::string_view id, std::string_view user);

// --- header ---

struct TaskHeader {
  std::uint32_t number = 0;
  char suffix = 0;           // The suffix of the peer that assigned the number, 'a' to 'z'.
  bool partitioned = false;  // Numbered while a member was unreachable. Always show the suffix.
  std::chrono::seconds created{0};  // As Slack signed the request: since the Unix epoch.

  auto operator<=>(const TaskHeader&) const = default;
};

// Encodes as text, so that records can show it: "7b 1531420618", or "7b! 1531420618" if
// partitioned. The document indexes tasks by the leading number (crdt/document/entity_index.h).
[[nodiscard]] std::string encode(const TaskHeader& header);
[[nodiscard]] std::optional<TaskHeader> decode_task_header(std::string_view bytes);

// --- view ---

struct Ticket;

struct Assignee {
  std::string_view user;
  Field field;

  [[nodiscard]] bool assigned() const { return field.value() == kOn; }
};

struct Task {
  std::string_view id;
  TaskHeader header;                // The smallest number it has.
  std::vector<TaskHeader> aliases;  // Further numbers, from retries that two peers handled.
  bool shows_suffix = false;        // The label includes the suffix.
  // Characters of the id in the label, if another task has the same number and suffix.
  std::size_t id_chars = 0;
  Field text;
  Field status;
  std::vector<Assignee> people;  // Includes those who were unassigned.
  crdt::Document::Siblings markups;
  bool removed = false;
  std::uint64_t position = 0;
  std::string_view due;                  // A date, or empty.
  crdt::WallTime last_changed;           // The epoch if it has not changed since it was added.
  std::string_view role;                 // A packed RoleTask, or empty.
  std::shared_ptr<const Ticket> ticket;  // Null unless someone has asked for one.

  // "7", "7a", "7a-3f2a".
  [[nodiscard]] std::string label() const;
  // The stored status name, or the set's default.
  [[nodiscard]] std::string_view status_name(const StatusSet& statuses) const;
  [[nodiscard]] bool assigned(std::string_view user) const;
  // Whether its status is "assigned" although it has no assignee. That status is then not shown.
  [[nodiscard]] bool awaits_assignee(const StatusSet& statuses) const;
  [[nodiscard]] bool in_conflict() const;
  [[nodiscard]] bool finished(const StatusSet& statuses) const;
  // Whether it needs attention. A task whose status is in conflict may not be finished.
  [[nodiscard]] bool open(const StatusSet& statuses) const;
  [[nodiscard]] std::vector<std::string> assignees() const;
  // If the user's assignment is in conflict: the assignees whom it was given to in their place.
  [[nodiscard]] std::vector<std::string> replacements_of(std::string_view user) const;
  // Its text as markup.
  [[nodiscard]] std::string markup() const;
};

struct TaskList {
  std::vector<Task> tasks;       // By position, number, suffix and id. Includes removed ones.
  std::uint32_t number_max = 0;  // The greatest number ever minted.

  // Those that `ref` can mean: none, one, or several that share the number.
  [[nodiscard]] std::vector<Task*> find(const TaskRef& ref);
};

// Reads every task that exists. Leaves that no Muster wrote are skipped, never trusted.
[[nodiscard]] TaskList read_tasks(const crdt::Document& document);

// Only the tasks that `refs` can mean; labels are those of the whole list. number_max stays 0.
[[nodiscard]] TaskList read_tasks_called(const crdt::Document& document,
                                         std::span<const TaskRef> refs);

// Whether a due day has ended in UTC. `due` is its start.
[[nodiscard]] inline bool is_overdue(crdt::WallTime due, crdt::WallTime now) {
  return due + std::chrono::days(1) <= now;
}

// Returns the highest number that a task of the document has ever had.
[[nodiscard]] std::uint32_t highest_task_number(const crdt::Document& document);

// Returns the task with this id, if it exists.
[[nodiscard]] std::optional<Task> find_task(const crdt::Document& document, std::string_view id);

}  // namespace slack::incident
