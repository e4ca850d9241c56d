// TaskLines: tasks as lines of mrkdwn, for answers and for the board.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "slack/incident/grammar/status_set.h"
#include "slack/incident/model/decide.h"
#include "slack/incident/model/tasks.h"

namespace slack::incident {

// A list is for scanning: three lines on a phone.
inline constexpr std::size_t kListedCharsMax = 300;

// "3 tasks", "1 task".
[[nodiscard]] std::string count_of(std::size_t count, std::string_view noun);

// "🔴 *#3* disk full on db-3 · !red · <@U1>"
[[nodiscard]] std::string task_line(const Task& task, const StatusSet& statuses,
                                    std::size_t text_chars_max);

// "⚠️ #3 has two values: !done by <@U2> (shown), !red by <@U1>. To settle it, set it again."
// REQUIRES a field in conflict; `user` names it where it is an assignee's.
[[nodiscard]] std::string conflict_line(const Task& task, Subject subject, std::string_view user,
                                        const Field& field);

}  // namespace slack::incident
