// Small pieces of text that all views share. Results are markup unless stated otherwise.
#pragma once

#include <chrono>
#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "crdt/base/duration.h"
#include "crdt/base/instant.h"
#include "slack/base/text/shown_time.h"
#include "slack/domain/incident/model/entry_names.h"
#include "slack/domain/incident/model/field.h"
#include "slack/domain/incident/settings/settings.h"

namespace slack::incident {

// "1 task", "2 tasks".
[[nodiscard]] std::string count_of(std::size_t count, std::string_view noun);
// "a", "a and b", "a, b and c".
[[nodiscard]] std::string listed(const std::vector<std::string>& items);
// "a, b and 3 more", if there are five in all.
[[nodiscard]] std::string listed_some(std::vector<std::string> names, std::size_t total);
[[nodiscard]] std::string capitalized(std::string text);
// Escapes plain text and limits it to `chars_max` characters.
[[nodiscard]] std::string escaped(std::string_view plain, std::size_t chars_max);
// Shortens markup for use within a sentence.
[[nodiscard]] std::string passage(std::string_view markup, std::size_t shown_max);
// Like passage(), but on one line.
[[nodiscard]] std::string excerpt(std::string_view markup, std::size_t shown_max = 120);
[[nodiscard]] std::string in_quotes(std::string_view markup, std::size_t shown_max = 120);

// A user, a group or a raw "@name". The empty user is "someone".
[[nodiscard]] std::string mention(std::string_view user);
[[nodiscard]] std::string channel_mention(std::string_view channel);
// "`/ir list all`".
[[nodiscard]] std::string typed(std::string_view command_name, std::string_view text);

using crdt::duration_text;
// "2026-03-01 14:05:09", in UTC, for programs. People get a shown_time().
[[nodiscard]] std::string utc_text(crdt::WallTime time);
// A time that Slack shows in each reader's zone. This is mrkdwn, but not markup.
[[nodiscard]] std::string local_time(crdt::WallTime time,
                                     std::string_view format = "{date_short_pretty} {time}");
// Turns each absolute_time() in markup into a local_time().
[[nodiscard]] std::string with_slack_times(std::string_view markup);

// "a drill", "a duplicate of an incident in <#C2>". `value` is that of FieldKind::kMark.
[[nodiscard]] std::string mark_phrase(std::string_view value);
// Takes Task::due.
[[nodiscard]] std::string due_phrase(std::string_view date);
// "!red", "“disk full”", "SEV2", "<@U1> assigned".
[[nodiscard]] std::string value_phrase(const FieldId& id, std::string_view value,
                                       const Settings& settings);
// "#3", "Severity". `label` is that of the field's task.
[[nodiscard]] std::string field_phrase(const FieldId& id, std::string_view label);

}  // namespace slack::incident
