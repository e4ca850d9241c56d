// Parses what a user typed after `/ir`. See docs/reference/commands.md.
#pragma once

#include <functional>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "slack/base/text/known_names.h"
#include "slack/domain/incident/grammar/command.h"
#include "slack/domain/incident/vocabulary/severity.h"
#include "slack/domain/incident/vocabulary/status_set.h"

namespace slack::incident {

struct OnCallNames {
  std::vector<std::string> policies;
  std::vector<std::string> schedules;
  std::vector<std::string> services{};  // Paging one pages its policy.
  // Returns the id of the person in `people` who has the handle or the address, or "".
  std::function<std::string(std::string_view)> find_person{};
  std::vector<std::string> teams{};  // Only `page` takes them.

  // The schedules, policies and services, in that order and each name once.
  [[nodiscard]] std::vector<std::string> all() const;
};

enum class NameKind { kPerson, kService, kPolicy, kSchedule, kTeam };

struct OpenTask {
  TaskRef ref;
  std::string text;  // Markup.
};

enum class Source {
  kProgram,  // A workflow or the API. Its text is read as that of a slash command.
  kSlashCommand,
  kMention,  // Or a direct message. It is usually conversation, so a task needs `add`.
};

// What the meaning of an input depends on.
struct Vocabulary {
  const StatusSet& statuses = StatusSet::standard();
  std::span<const Severity> severities = standard_severities();
  std::string_view command_name = "/ir";
  // Whether the channel has such a task, possibly a removed one. If unset, every task exists.
  std::function<bool(const TaskRef&)> has_task{};
  std::function<OnCallNames()> on_call_names = [] { return OnCallNames(); };
  std::function<std::vector<OpenTask>()> open_tasks = [] { return std::vector<OpenTask>(); };
  Source source = Source::kSlashCommand;
  // The choices of each declared field.
  std::function<std::map<std::string, std::vector<std::string>>()> label_choices = [] {
    return std::map<std::string, std::vector<std::string>>();
  };
  // If set, the text can have "Checkout API" for `checkout`.
  std::function<const KnownNames&(NameKind)> shown_names{};

  // A program cannot answer a question, so `add` and a page for a known name never ask it one.
  [[nodiscard]] bool has_buttons() const { return source != Source::kProgram; }
};

// Accepts any bytes. Returns 1 to kCommandsMax commands, to be run in order. If there are several,
// each is one that can change something, and none is Undo or declares in a new channel.
[[nodiscard]] std::vector<Command> parse(std::string_view text, const Vocabulary& vocabulary = {});

// Returns the question with its choices as text, in markup, for a sender that has no buttons.
[[nodiscard]] std::string with_choices(const Ask& ask);

// Whether the text has only words such as "hey", or none.
[[nodiscard]] bool is_greeting(std::string_view text);

// If the text is meant for the previous incident, returns its command, which may be empty.
[[nodiscard]] std::optional<std::string> after_previous(std::string_view text);

}  // namespace slack::incident
