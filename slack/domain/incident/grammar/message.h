// The stages of parse(): a message is split into lines, each line is read, and the readings of an
// unclear message are labelled.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "slack/domain/incident/grammar/reading.h"

namespace slack::incident::grammar {

struct Message {
  Commands commands;                // As parse() returns them, but an Ask has no choices yet.
  std::vector<Commands> options{};  // The alternatives of an Ask.
};

[[nodiscard]] Message read_message(std::string_view markup, const Vocabulary& vocabulary);

struct Line {
  Reading reading;
  std::string_view body;  // The line without its prefixes.
  bool slash = false;     // It repeats the slash command.
  bool bullet = false;    // It starts with a bullet.
  bool adds = false;      // It starts with `add` or `+`.
};

// Reads a line as a command if its arguments fit a verb, and as free text otherwise. `markup` may
// include continuation lines. `listed` says that the line is an item of a list of tasks.
[[nodiscard]] Line read_line(std::string_view markup, const Vocabulary& vocabulary,
                             bool listed = false);

// Returns plain text for a button that runs `commands`. The names of mentioned users come from
// `input`, the markup that was typed. REQUIRES at least one command.
[[nodiscard]] std::string label_of(const Commands& commands, std::string_view input);

}  // namespace slack::incident::grammar
