// multipart/form-data (RFC 7578), in which users.setPhoto receives its image.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>

namespace slack::fake {

// Returns the content of each part by its name, or nothing if the body is malformed.
[[nodiscard]] std::optional<std::map<std::string, std::string>> parse_multipart(
    std::string_view content_type, std::string_view body);

}  // namespace slack::fake
