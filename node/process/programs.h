// Finds Muster's programs.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "crdt/base/result.h"

namespace node {

// Returns an empty path if /proc is not mounted.
[[nodiscard]] std::filesystem::path running_program();

// Looks beside the running program, then where the package installs programs.
[[nodiscard]] crdt::Result<std::string> find_muster_program(const std::string& name);

// Runs the program that the first word names in place of this one. Returns only if it cannot.
[[nodiscard]] crdt::Error replace_process(std::vector<std::string> words);

}  // namespace node
