// Commands about existing tasks. Task numbers, a verb, users and a status may come in any order,
// with fillers between them: "done 3", "3 is done", "@ann take 3", "remove @bob from 3".
#pragma once

#include <cstddef>
#include <vector>

#include "slack/domain/incident/grammar/description.h"
#include "slack/domain/incident/grammar/reading.h"
#include "slack/domain/incident/grammar/verbs.h"

namespace slack::incident::grammar {

struct Phrase {
  const Verb* verb = nullptr;
  const Token* verb_token = nullptr;
  std::vector<TaskRef> tasks;  // At most kRefsMax + 1.
  Marks marks;
  const Token* unknown_status = nullptr;
  bool nobody = false;   // "to nobody"
  bool off = false;      // "take @bob off 3"
  bool instead = false;  // "3 @ann instead"
  Tokens rest;           // From the first token that does not belong to the phrase.
};

// Reads the longest phrase at the front of `tokens`.
[[nodiscard]] Phrase scan_phrase(Tokens tokens, const StatusSet& statuses);

// Reads `tokens`, which are the end of the input's line. `phrase` is scan_phrase() of them.
[[nodiscard]] Match read_task_phrase(const Input& input, Tokens tokens, const Phrase& phrase);

}  // namespace slack::incident::grammar
