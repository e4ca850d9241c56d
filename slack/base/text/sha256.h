// The SHA-256 hash of pictures and S3 payloads, and signatures that are made with it.
#pragma once

#include <string>
#include <string_view>

namespace slack {

// Returns 64 hexadecimal digits in lower case.
[[nodiscard]] std::string sha256_hex(std::string_view bytes);
// Returns 32 bytes.
[[nodiscard]] std::string hmac_sha256(std::string_view key, std::string_view bytes);

}  // namespace slack
