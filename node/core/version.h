// The release version of this program.
#pragma once

#include <string_view>

namespace node {

inline constexpr std::string_view kVersion = "0.7.0";

}  // namespace node
