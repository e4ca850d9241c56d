// Base64 (RFC 4648).
#pragma once

#include <string>
#include <string_view>

namespace slack {

[[nodiscard]] std::string to_base64(std::string_view bytes);
// Invalid text decodes to "".
[[nodiscard]] std::string from_base64(std::string_view text);

// The alphabet for URLs, without padding. Invalid text decodes to "".
[[nodiscard]] std::string to_base64url(std::string_view bytes);
[[nodiscard]] std::string from_base64url(std::string_view text);

}  // namespace slack
