// The questions of `muster setup` whose answers are not secret.
#pragma once

#include <string>
#include <string_view>

#include "crdt/base/result.h"

namespace node::cli {

inline constexpr int kAnswersMax = 5;  // For one question, so that pasted text cannot loop.

// Asks again while `parse` fails. If the answer is `optional`, an empty one is returned as such.
[[nodiscard]] crdt::Result<std::string> ask_until_valid(
    const std::string& question, crdt::Result<std::string> (*parse)(std::string_view),
    bool optional);

[[nodiscard]] crdt::Result<bool> ask_yes_or_no(const std::string& question, bool by_default);

// Shows why an answer was not accepted.
void reject_answer(const std::string& reason);

[[nodiscard]] crdt::Error too_many_answers();

}  // namespace node::cli
