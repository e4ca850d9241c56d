// What a peer passes on to a joining peer: the settings that are only in its file.
//
// The text has four lines: the signing secret, the bot token, the app-level token, and a JSON
// object with the rest. Any of the first three may be empty. The fourth is written as spaces (0)
// and tabs (1), eight per byte.
//
// A joiner does not tell the sponsor its version, so this format can only gain keys.
#pragma once

#include <nlohmann/json.hpp>
#include <string>
#include <string_view>
#include <vector>

namespace node {

struct Config;

struct MemberSecrets {
  std::string signing_secret;
  std::string bot_token;
  std::string app_token;
  std::string client_secret;
  nlohmann::json slack_settings = nlohmann::json::object();  // Keys of the `slack` section.
  // The other top-level keys. A key that ends with "_file" has a secret in place of a file's name.
  nlohmann::json sections = nlohmann::json::object();
  // What the sender calls the files of those sections' secrets, by file_name_key().
  nlohmann::json file_names{};
  std::vector<std::string> not_copied;  // Other keys that the sender has set and does not send.
  // The sender's own settings. The last two are empty if it has none.
  std::string admin_listen{};
  std::string console_url{};
  std::string status_listen{};
  bool cluster_has_slack = false;
};

[[nodiscard]] std::string file_name_key(std::string_view secret);

[[nodiscard]] std::string member_secrets_text(Config config, bool cluster_has_slack = false);

// The inverse of member_secrets_text(). Ignores settings that this release does not know.
[[nodiscard]] MemberSecrets parse_member_secrets(const std::string& text);

}  // namespace node
