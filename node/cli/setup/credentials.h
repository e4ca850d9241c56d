// The Slack app's credentials: where Slack shows them, where a peer keeps them, and their form.
#pragma once

#include <array>
#include <string>
#include <string_view>

#include "crdt/base/result.h"

namespace node::cli {

enum class Credential { kAppToken, kSigningSecret, kBotToken, kClientSecret };

inline constexpr std::array kCredentials{Credential::kAppToken, Credential::kSigningSecret,
                                         Credential::kBotToken, Credential::kClientSecret};

struct CredentialInfo {
  std::string name;   // "bot token"
  std::string file;   // "bot-token": the default file, and the start of its two flags.
  std::string key;    // "bot_token": the start of its two keys in the `slack` section.
  std::string label;  // What Slack calls it.
  std::string where;  // How to find it in the app's settings.
};

[[nodiscard]] CredentialInfo info_of(Credential credential);

// Cleans pasted text with clean_secret() and checks its form. An error names the other credential
// that the text looks like, and never quotes it.
[[nodiscard]] crdt::Result<std::string> parse_credential(Credential credential,
                                                         std::string_view text);

[[nodiscard]] crdt::Result<std::string> parse_client_id(std::string_view text);

// Whether `text` starts like any token of Slack's.
[[nodiscard]] bool looks_like_slack_token(std::string_view text);

}  // namespace node::cli
