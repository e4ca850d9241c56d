// Separates a task's text from its *marks*: the users and the status around it.
#pragma once

#include <algorithm>
#include <optional>
#include <string>
#include <vector>

#include "slack/domain/incident/grammar/reading.h"

namespace slack::incident::grammar {

struct Marks {
  std::vector<std::string> assign;
  std::vector<std::string> unassign;
  std::vector<std::string> statuses;

  [[nodiscard]] bool empty() const {
    return assign.empty() && unassign.empty() && statuses.empty();
  }
  [[nodiscard]] std::optional<std::string> status() const {
    return statuses.empty() ? std::nullopt : std::optional(statuses.front());
  }
};

template <class Value>
void add_once(std::vector<Value>& values, const Value& value) {
  if (std::find(values.begin(), values.end(), value) == values.end()) values.push_back(value);
}

// The status that a kStatus or kEmoji token names, or nullptr if there is not exactly one.
[[nodiscard]] const Status* status_of(const Token& token, const StatusSet& statuses);

// The status that has the word as its full name or as another spelling, or nullptr.
[[nodiscard]] const Status* status_called(const Token& token, const StatusSet& statuses);

// The statuses that a kStatus token may be a prefix or a typo of.
[[nodiscard]] std::vector<const Status*> statuses_near(const Token& token,
                                                       const StatusSet& statuses);

// Explains that a kStatus token is unknown or ambiguous.
[[nodiscard]] std::string unknown_status_message(const Token& token, const StatusSet& statuses);

// Moves the marks at the end of `tokens` to `marks` and returns the rest. A user who is part of the
// sentence stays in the text. "-@ann" is a mark only if `removals` is set.
[[nodiscard]] Tokens take_trailing_marks(Tokens tokens, const StatusSet& statuses, bool removals,
                                         Marks& marks);

// Reads any tokens as a task. Marks count at both ends. REQUIRES at least one token.
[[nodiscard]] Add to_task(Tokens tokens, const StatusSet& statuses);

// Reads a line without a verb as a task, but asks if a "!word" would remain in its text.
[[nodiscard]] Reading read_bare_text(const Input& input);

}  // namespace slack::incident::grammar
