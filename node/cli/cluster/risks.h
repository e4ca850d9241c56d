// The question before a change of the shared configuration that can lose a page.
#pragma once

#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "crdt/base/result.h"

namespace node::cli {

inline constexpr const char* kAcceptRisksHelp =
    "Do not ask before silencing urgent alerts, making private ones public, putting someone on "
    "call who cannot be paged, or overwriting edits made in the console. Without a terminal, such "
    "a change needs this flag";

// Returns a sentence for each result that nobody should get by accident. `plan` is the response to
// a dry run of POST /apply.
[[nodiscard]] std::vector<std::string> risks_of(const nlohmann::json& plan);

// Prints the risks, and fails unless the user accepts them.
[[nodiscard]] crdt::Result<void> confirm_risks(const std::vector<std::string>& risks);

}  // namespace node::cli
