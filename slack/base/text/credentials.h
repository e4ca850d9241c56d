// Hides secrets in text from another program, before people see it.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace slack {

inline constexpr std::string_view kHiddenValue = "(hidden)";

// Whether a field with this name usually holds a credential.
[[nodiscard]] bool is_credential_field(const std::string& name);

// Returns the start of the text, without `secrets` and whatever looks like a credential. A secret
// is found in any case, and a long one also in part.
// Accepts any bytes, and returns valid UTF-8.
[[nodiscard]] std::string without_credentials(std::string_view text,
                                              const std::vector<std::string>& secrets,
                                              std::size_t bytes_max);

}  // namespace slack
