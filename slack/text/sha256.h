// The SHA-256 hash of pictures and S3 payloads.
#pragma once

#include <string>
#include <string_view>

namespace slack {

// Returns 64 hexadecimal digits in lower case.
[[nodiscard]] std::string sha256_hex(std::string_view bytes);

}  // namespace slack
