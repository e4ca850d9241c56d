// Validates the fields of a pair. Each parser trims surrounding space and accepts an empty field.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "crdt/base/result.h"

namespace slack::persona {

inline constexpr std::size_t kNameCharsMax = 80;  // Slack's limit for a display name.
inline constexpr std::size_t kPairsMax = 200;     // Per user.
inline constexpr std::size_t kSourceBytesMax = 3'000;
// Followed by 64 hexadecimal digits, names a picture that the cluster already stores.
inline constexpr std::string_view kStoredScheme = "muster:";

// The picture sources that a caller may use. Each level includes the previous one.
enum class Sources {
  kWeb,       // https://, and http:// if the host is a loopback address.
  kOperator,  // s3:// and kStoredScheme.
  kFiles,     // Anything without a scheme. Only the command line can resolve these.
};

[[nodiscard]] crdt::Result<std::string> parse_display_name(std::string_view text);

// Returns the source with its scheme in lower case.
[[nodiscard]] crdt::Result<std::string> parse_picture_source(std::string_view text,
                                                             Sources allowed);

}  // namespace slack::persona
