// Carries out the commands that change tasks.
#pragma once

#include <optional>
#include <string>

#include "slack/domain/incident/change/draft.h"
#include "slack/domain/incident/grammar/command.h"

namespace slack::incident {

// `id` is the new task's. If that task exists, it is only shown.
void add_task(Draft& draft, const Add& add, const std::string& id);
void update_tasks(Draft& draft, const Update& update);
void act_on_tasks(Draft& draft, const TaskAction& action);
// `at` is the past time of a note that has no typed one.
void add_note(Draft& draft, const Note& note, std::optional<crdt::WallTime> at = {});

// Returns the one task that `ref` means, which may be a removed one. Otherwise refuses the draft
// and returns nullptr. If several tasks match, it offers `command` for each of them.
[[nodiscard]] const Task* resolve_task(Draft& draft, const TaskRef& ref, const Command& command);

// Returns each task once, or none if it refused the draft.
[[nodiscard]] std::vector<const Task*> resolve_tasks(Draft& draft, const std::vector<TaskRef>& refs,
                                                     const Command& command,
                                                     bool removed_too = false);

// Returns false, and refuses the draft, if the task has been removed.
[[nodiscard]] bool require_present(Draft& draft, const Task& task);

// Returns the id that `user` stands for, or nothing for a name that Slack has not resolved.
[[nodiscard]] std::optional<std::string> user_id_of(const Draft& draft, const std::string& user);
// Like user_id_of(), but refuses the draft for an unresolved name.
[[nodiscard]] std::optional<std::string> require_user(Draft& draft, const std::string& user);
// Returns false, and refuses the draft, if the user has left. Whatever gives work asks this first.
[[nodiscard]] bool require_active(Draft& draft, const std::string& user);

}  // namespace slack::incident
