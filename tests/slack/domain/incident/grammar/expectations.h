// Expectations about how inputs are read, in a channel with three tasks.
#pragma once

#include <gtest/gtest.h>

#include <algorithm>
#include <string>
#include <vector>

#include "slack/domain/incident/grammar/grammar.h"
#include "tests/slack/domain/incident/grammar/parse_laws.h"

namespace slack::incident::grammar_cases {

using Inputs = std::vector<std::string>;
using Parsed = std::vector<Command>;

inline Parsed parsed(std::string_view text) { return parse(text, tests::three_tasks()); }

inline std::string input_or_ask(const Command& command) {
  return std::holds_alternative<Ask>(command) ? "ask" : to_text(command);
}

inline void expect_command(const Inputs& inputs, const Command& command) {
  for (const std::string& text : inputs) {
    const Parsed commands = parsed(text);
    EXPECT_TRUE(commands == Parsed{command})
        << text << " was read as " << input_or_ask(commands.front());
  }
}

// Each input becomes a task with exactly that text.
inline void expect_tasks(const Inputs& inputs) {
  for (const std::string& text : inputs) expect_command({text}, Add{text});
}

// The commands that `text` offers. Fails the test if it does not ask.
inline Inputs offered(std::string_view text, const Vocabulary& vocabulary = tests::three_tasks()) {
  const Command command = parse(text, vocabulary).front();
  const Ask* ask = std::get_if<Ask>(&command);
  EXPECT_NE(ask, nullptr) << text << " was read as " << to_text(command);
  Inputs commands;
  for (const Choice& choice : ask == nullptr ? Ask{}.choices : ask->choices)
    commands.push_back(choice.command);
  return commands;
}

// Each input asks, and one of its choices adds a task with exactly that text.
inline void expect_offered_tasks(const Inputs& inputs) {
  for (const std::string& text : inputs) {
    const auto adds_it = [&](const std::string& one) { return parsed(one) == Parsed{Add{text}}; };
    EXPECT_TRUE(std::ranges::any_of(offered(text), adds_it)) << text;
  }
}

// Pairs of an input and the first command that it offers.
inline void expect_offers(const std::vector<std::pair<std::string, std::string>>& cases) {
  for (const auto& [text, command] : cases) {
    const Inputs commands = offered(text);
    EXPECT_EQ(commands.empty() ? "" : commands.front(), command) << text;
  }
}

}  // namespace slack::incident::grammar_cases
