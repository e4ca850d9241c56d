// The ids of Slack's workspaces, channels and messages, which are parts of stored keys and values.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "crdt/base/result.h"

namespace slack {

class ValueReader;

inline constexpr std::size_t kSlackIdCharsMax = 32;  // Slack's ids have 9 to 11 characters.

// The workspace and Enterprise Grid organization that a request or a token belongs to.
struct Tenant {
  std::string team;
  std::string enterprise{};
  bool organization_wide = false;  // The whole organization installed the app.

  [[nodiscard]] const std::string& installation() const {
    return organization_wide ? enterprise : team;
  }
};

// Whether `id` can be part of a key.
[[nodiscard]] bool is_slack_id(std::string_view id);

// Reads a typed id, and returns it in upper case. `kinds` lists its possible first letters: "UW"
// for a user and "TE" for a workspace. An id has 2 to 32 letters and digits.
// Lower case is accepted only with a digit, so that a name such as "wendy" is refused.
[[nodiscard]] crdt::Result<std::string> parse_id(std::string_view text, std::string_view kinds);

// Reads an id in upper case that starts with one of `kinds`. `what` describes it for the error.
[[nodiscard]] std::string read_slack_id(const ValueReader& value, std::string_view kinds,
                                        std::string_view what);

// Whether `ts` is the id of a message, such as "1503435956.000247". They sort by time of posting.
[[nodiscard]] bool is_ts(std::string_view ts);

}  // namespace slack
