// The sections of `muster status` that follow the table of peers.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string>

namespace node::cli {

// Each section starts with a blank line. Sections and rows without data are left out.
[[nodiscard]] std::string status_details(const nlohmann::json& status);

}  // namespace node::cli
