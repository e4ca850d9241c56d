// Rewrites a user's file for `muster apply`, so that all of its messages reach the fake phones.
//
// A contact keeps its delay and urgency, and becomes the ntfy topic "PERSON__KIND__INDEX". A room
// gets the address "/rooms/NAME" on the phones' server. A PagerDuty service becomes a person.
#pragma once

#include <functional>
#include <nlohmann/json.hpp>
#include <set>
#include <string>
#include <string_view>

#include "crdt/base/result.h"
#include "node/demo/language/people.h"

namespace node::cli {

inline constexpr std::string_view kTopicSeparator = "__";
inline constexpr std::string_view kFakeRoomsPath = "/rooms/";

// Reads the file that a line `apply` names.
using SettingsReader = std::function<crdt::Result<nlohmann::json>(const std::string& file)>;

// Looks for a file in `folder`, and then in the working directory.
[[nodiscard]] std::string find_settings_file(const std::string& folder, const std::string& file);
[[nodiscard]] SettingsReader settings_reader_in(const std::string& folder);

struct ContainedSettings {
  nlohmann::json file;
  Cast cast;                         // Includes the earlier people.
  std::set<std::string> channels{};  // The Slack ids that the file names.
};

// Leaves malformed parts as they are, for the peer to refuse.
[[nodiscard]] ContainedSettings contain_settings(nlohmann::json file, Cast cast,
                                                 const std::string& phones_url);

}  // namespace node::cli
