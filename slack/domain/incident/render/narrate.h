// Turns events into English. Replies, channel messages, timelines and postmortems all use it.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "slack/domain/incident/model/entry_names.h"
#include "slack/domain/incident/model/events.h"
#include "slack/domain/incident/model/tasks.h"
#include "slack/domain/incident/settings/settings.h"

namespace slack::incident {

struct Narrator {
  const Settings& settings;
  // Returns a task, whose current label and text are then used, or nullptr.
  std::function<const Task*(std::string_view id)> task = [](std::string_view) { return nullptr; };
  std::size_t note_chars_max = 500;  // Of a note or a status update.
  bool local_times = false;          // Uses local_time(), so the result is for Slack only.
  bool names_presets = false;        // Quotes the first tasks of a playbook.
  EntryNames entries{};

  // Returns sentences without a subject, such as "finished #3 “fix dns” and set the severity to
  // SEV2", in markup. Each has at most 2,400 characters, unless note_chars_max is raised.
  [[nodiscard]] std::vector<std::string> deeds(const Activity& activity) const;
};

// Finds the tasks of a list by id. The list must outlive the result.
[[nodiscard]] std::function<const Task*(std::string_view)> task_lookup(const TaskList& list);

}  // namespace slack::incident
