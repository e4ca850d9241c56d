// The options --wait and --timeout: how many peers must store a change durably, and how long the
// command waits for that (node/state/write_concern.h).
//
// A change that too few peers confirm in time is still made. The exit code is then kTooFew.
#pragma once

#include <iostream>
#include <nlohmann/json_fwd.hpp>
#include <string>

#include "crdt/base/result.h"
#include "node/cli/common/command.h"

namespace node::cli {

struct WaitOptions {
  std::string wait = "local";
  std::string timeout = "2s";

  [[nodiscard]] bool waits_for_others() const { return wait != "local" && wait != "1"; }
};

// `options` outlives `command`.
void add_wait_options(CLI::App& command, WaitOptions& options);

// Returns the help text about kTooFew, ending in a newline.
[[nodiscard]] const char* wait_help();

// Validates both options and returns a query such as "?wait=all&timeout=2s".
[[nodiscard]] crdt::Result<std::string> wait_query(const WaitOptions& options);

// Prints which peers have confirmed the change and which have not. `wait` is the "wait" member of
// the response. Prints nothing for a local wait.
void print_wait(const nlohmann::json& wait, const WaitOptions& options,
                std::ostream& to = std::cout);

// Returns kDone, or prints a message to standard error and returns kTooFew.
[[nodiscard]] int wait_outcome(const nlohmann::json& wait, const WaitOptions& options);

}  // namespace node::cli
