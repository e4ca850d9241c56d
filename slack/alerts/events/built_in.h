// The mappings that come with Muster. They have the format of a declared source.
#pragma once

#include <map>
#include <string_view>

namespace slack::alerts {

// JSON text by the source's name.
[[nodiscard]] const std::map<std::string_view, std::string_view>& built_in_mappings();

}  // namespace slack::alerts
