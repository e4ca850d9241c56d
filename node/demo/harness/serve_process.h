// Starts `muster serve` as a child process. The threading rules of ChildProcess apply.
#pragma once

#include <chrono>
#include <filesystem>
#include <string>
#include <vector>

#include "crdt/base/result.h"
#include "node/process/child_process.h"

namespace node::cli {

// Starts the peer of `config`, and returns when it listens. Its output goes to the file `output`.
// If it does not listen in time, stops it and returns an Error with its last line of output.
// `launcher` precedes the command.
[[nodiscard]] crdt::Result<ChildProcess> start_serving(const std::filesystem::path& binary,
                                                       const std::filesystem::path& config,
                                                       const std::filesystem::path& output,
                                                       std::chrono::milliseconds timeout,
                                                       std::vector<std::string> launcher = {});

}  // namespace node::cli
