// An option whose value a function checks and normalizes.
#pragma once

#include <CLI/CLI.hpp>
#include <string>
#include <string_view>

#include "crdt/base/result.h"

namespace node::cli {

// An error from `parse` becomes a usage error. `value` must outlive `command`.
inline CLI::Option* add_parsed_option(CLI::App& command, const std::string& name,
                                      std::string& value,
                                      crdt::Result<std::string> (*parse)(std::string_view),
                                      const std::string& help) {
  const auto assign = [name, &value, parse](const std::string& text) {
    const auto parsed = parse(text);
    if (!parsed) throw CLI::ValidationError(name, parsed.error().message);
    value = *parsed;
  };
  return command.add_option_function<std::string>(name, assign, help);
}

}  // namespace node::cli
