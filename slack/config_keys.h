// The replicated config keys that the incident features read.
#pragma once

#include <string_view>

#include "crdt/base/result.h"

namespace slack {

// Checks a value before it is stored under a config key. Accepts any value for other keys. An error
// starts with the JSON path of the invalid value.
[[nodiscard]] crdt::Result<void> validate_config(std::string_view key, std::string_view json);

}  // namespace slack
