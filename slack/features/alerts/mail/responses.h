// Reads the untagged responses of an IMAP server (RFC 3501).
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace slack::alerts {

struct SelectedFolder {
  std::uint32_t count = 0;     // Of its messages.
  std::uint32_t validity = 0;  // Changes when the server renumbers them.
};

[[nodiscard]] std::optional<SelectedFolder> selected_folder(std::string_view response);
// Returns the UIDs in ascending order.
[[nodiscard]] std::optional<std::vector<std::uint32_t>> search_results(std::string_view response);
// Returns what the names of the user's folders start with (RFC 2342). It needs no escaping.
[[nodiscard]] std::string personal_prefix(std::string_view response);
[[nodiscard]] bool lists_folder(std::string_view response);
// Whether the response has a list of capabilities without this one.
[[nodiscard]] bool lacks_capability(std::string_view response, std::string_view name);

}  // namespace slack::alerts
