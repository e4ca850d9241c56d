// Lets one expectation cover a parser's value and its error.
#pragma once

#include <string>

#include "crdt/base/result.h"

namespace tests {

inline std::string value_or_error(const crdt::Result<std::string>& result) {
  return result ? *result : "error: " + result.error().message;
}

}  // namespace tests
