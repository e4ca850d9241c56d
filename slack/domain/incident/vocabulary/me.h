// The word for the sender of a command, wherever a user is expected.
#pragma once

#include <string_view>

namespace slack::incident {

inline constexpr std::string_view kMe = "me";

}  // namespace slack::incident
