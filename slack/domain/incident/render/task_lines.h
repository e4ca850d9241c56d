// The lines that show a task, an incident and their conflicts. Each fits in one section.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "slack/domain/incident/model/incident.h"
#include "slack/domain/incident/model/labels.h"
#include "slack/domain/incident/model/tasks.h"
#include "slack/domain/incident/model/ticket.h"
#include "slack/domain/incident/settings/settings.h"

namespace slack::incident {

// The simulator reads an incident's summary by these phrases.
inline constexpr const char* kUntitledPhrase = "Untitled incident";
inline constexpr const char* kNoLeadPhrase = " · No lead";
inline constexpr const char* kLeadPhrase = " · Lead: ";

inline constexpr std::size_t kListedCharsMax = 300;  // Of a task's text in a list.

// "🔴 *#3* disk full · !red · <@U1>". REQUIRES text_chars_max <= 1000.
[[nodiscard]] std::string task_line(const Task& task, const Settings& settings,
                                    std::size_t text_chars_max = kListedCharsMax);
// " · due on Thu 1 Oct 2026", " · *was due on Thu 1 Oct 2026*", or "" without a due date.
[[nodiscard]] std::string due_suffix(const Task& task, crdt::WallTime now);
// "<https://example.com/7|OPS-7>".
[[nodiscard]] std::string ticket_link(const TicketLink& link);
// " · ticket OPS-7", " · ticket requested", a refusal with its reason, or "".
[[nodiscard]] std::string ticket_suffix(const Task& task);
// Whether to offer a button that creates the task's ticket.
[[nodiscard]] bool may_get_ticket(const Task& task, const Settings& settings);

// "<@U1>, <@U2>" or "unassigned".
[[nodiscard]] std::string assignees_phrase(const Task& task);

// As value_phrase(), for one of a conflict's values. `task` is null for a field of the incident.
[[nodiscard]] std::string conflict_phrase(const Task* task, const FieldId& id,
                                          std::string_view value, const Settings& settings);
// Returns one line for each of the task's fields that is in conflict, up to a limit.
[[nodiscard]] std::vector<std::string> conflict_lines(const Task& task, const Settings& settings);
// The same for the incident's own fields.
[[nodiscard]] std::vector<std::string> conflict_lines(const crdt::Document& document,
                                                      const Settings& settings);

// Heads a message about an incident that is no longer its channel's current one.
[[nodiscard]] std::string earlier_incident_heading(const Incident& incident);

// "🚨 *SEV2 · Checkout is down*". REQUIRES a declared incident, as do the next two.
[[nodiscard]] std::string incident_headline(const Incident& incident, const Settings& settings);
// "Investigating · Lead: <@U1> · Declared today 14:05".
[[nodiscard]] std::string incident_facts(const Incident& incident);
// "region: eu · type: security", or "" without labels.
[[nodiscard]] std::string labels_line(const LabelValues& labels);
// The links that playbooks have added, in lines that each fit a section. Those beyond `chars_max`
// are only counted.
[[nodiscard]] std::vector<std::string> link_lines(const crdt::Document& document,
                                                  std::size_t chars_max);
// The latest status update with its author and time, or "" if there is none.
[[nodiscard]] std::string update_line(const Incident& incident);

struct TaskCounts {
  std::size_t known = 0;  // Without removed tasks.
  std::size_t unfinished = 0;
};

[[nodiscard]] TaskCounts count_tasks(const TaskList& list, const StatusSet& statuses);
// "*2 unfinished tasks* of 5". The unfinished tasks of a resolved incident are its follow-ups.
[[nodiscard]] std::string counts_headline(const TaskCounts& counts, bool resolved);

}  // namespace slack::incident
