// Checks the text of a configuration before it is saved.
#pragma once

#include <string>
#include <string_view>

#include "crdt/base/result.h"

namespace node {

enum class ConfigCheck {
  kKeys,            // Only the keys and their values.
  kKeysAndSecrets,  // Also the files and environment variables that they name.
};

// Fails if load_config() would refuse `text` as the contents of `path`, or if neither it nor the
// peer's store has a secret for Slack.
[[nodiscard]] crdt::Result<void> check_config(std::string_view text, const std::string& path,
                                              ConfigCheck depth);

}  // namespace node
