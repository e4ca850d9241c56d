// Identifies the person who runs a command, for the audit log and other records.
#pragma once

#include <string>

namespace node::cli {

// Returns the login name, also under sudo or after privileges were dropped. Empty if unknown.
[[nodiscard]] std::string invoking_user();

}  // namespace node::cli
