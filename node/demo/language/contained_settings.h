// Rewrites a user's file for `muster apply`, so that all of its messages reach the fake phones.
//
// A contact keeps its provider, its delay and its urgency, and gets an invented address. A room
// gets an address on the phones' server.
#pragma once

#include <functional>
#include <map>
#include <nlohmann/json.hpp>
#include <set>
#include <string>
#include <string_view>

#include "crdt/base/result.h"
#include "node/demo/language/line.h"

namespace node::cli {

// Reads the file that a line `apply` names.
using SettingsReader = std::function<crdt::Result<nlohmann::json>(const std::string& file)>;

// Looks for a file in `folder`, and then in the working directory.
[[nodiscard]] std::string find_settings_file(const std::string& folder, const std::string& file);
[[nodiscard]] SettingsReader settings_reader_in(const std::string& folder);
// Reads JSON, or YAML in braces.
[[nodiscard]] crdt::Result<nlohmann::json> read_inline_object(std::string_view text);
[[nodiscard]] crdt::Result<nlohmann::json> read_applied(const ApplyLine& line,
                                                        const SettingsReader& read_settings);

struct ContainedSettings {
  nlohmann::json file;
  Cast cast;                                    // Includes the earlier people.
  std::set<std::string> channels{};             // The Slack ids that the file names.
  std::map<std::string, std::string> owners{};  // The name in `cast`, by invented address.
  // The providers' sections that its contacts need, each with the settings that depend on the file.
  std::map<std::string, nlohmann::json> providers{};
};

// Leaves malformed parts as they are, for the peer to refuse.
[[nodiscard]] ContainedSettings contain_settings(nlohmann::json file, Cast cast,
                                                 const std::string& phones_url);

}  // namespace node::cli
