// The mappings that come with Muster. They have the format of a declared source.
#pragma once

#include <map>
#include <string_view>

#include "slack/features/alerts/formats/mapping.h"

namespace slack::alerts {

// By the source's name.
[[nodiscard]] const std::map<std::string_view, Mapping>& built_in_mappings();

}  // namespace slack::alerts
