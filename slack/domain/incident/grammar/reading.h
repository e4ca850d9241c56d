// The input and the result of the functions that read one line.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "slack/domain/incident/english/tokens.h"
#include "slack/domain/incident/grammar/grammar.h"

namespace slack::incident::grammar {

using Commands = std::vector<Command>;

struct Reading {
  Command command;
  // The alternatives of an Ask, the likeliest first. parse() turns them into Choices.
  std::vector<Commands> options{};
  // Whether `command` is an Add only because the line is nothing else.
  bool by_default = false;

  [[nodiscard]] bool asks() const { return std::holds_alternative<Ask>(command); }
};

// Empty if the arguments do not fit.
using Match = std::optional<Reading>;

struct Input {
  Tokens line;
  const Vocabulary& vocabulary;

  [[nodiscard]] bool has_task(const TaskRef& task) const {
    return !vocabulary.has_task || vocabulary.has_task(task);
  }
};

// `message` is markup. Each option is one command.
[[nodiscard]] Reading ask(std::string message, Commands options = {});

// Asks which of `options` the line means. Adding it as a task is the last option.
[[nodiscard]] Reading ask_or_add(const Input& input, Commands options, std::string message = {});

// Returns shortened markup in quotation marks, for a message.
[[nodiscard]] std::string in_quotes(std::string_view markup);

// Whether the line ends with a question mark.
[[nodiscard]] bool is_question(Tokens line);

// Returns a message if the command exceeds a limit of command.h.
[[nodiscard]] std::optional<std::string> exceeded_limit(const Command& command);

}  // namespace slack::incident::grammar
