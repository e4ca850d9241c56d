#include "node/cli/setup/credentials.h"

#include <algorithm>

#include "node/os/secret_text.h"
#include "slack/base/text/ascii.h"

namespace node::cli {
namespace {

constexpr std::size_t kCredentialBytesMax = 1024;  // Slack's tokens have at most 255 characters.

constexpr std::string_view kIsAppToken = "an app-level token (xapp-...)";
constexpr std::string_view kIsBotToken = "a bot token (xoxb-...)";
constexpr std::string_view kIsClientId = "a client ID";

bool has_client_id_form(std::string_view text) {
  const auto is_number = [](std::string_view part) {
    return !part.empty() && std::ranges::all_of(part, [](char c) { return slack::is_digit(c); });
  };
  const std::size_t dot = text.find('.');
  return dot != std::string_view::npos && is_number(text.substr(0, dot)) &&
         is_number(text.substr(dot + 1));
}

// Empty for text without a recognizable form, such as the two secrets.
std::string_view recognize_credential(std::string_view text) {
  if (text.starts_with("xapp-")) return kIsAppToken;
  if (text.starts_with("xoxb-") || text.starts_with("xoxe.xoxb-")) return kIsBotToken;
  if (text.starts_with("xoxp-")) return "a user token (xoxp-...)";
  if (text.starts_with("xox")) return "another kind of Slack token";
  return has_client_id_form(text) ? kIsClientId : "";
}

// `expected` is a result of recognize_credential(), and `wanted` describes it.
crdt::Result<std::string> parse_pasted(std::string_view text, std::string_view expected,
                                       const std::string& wanted) {
  auto clean = clean_secret(text);
  if (!clean) return clean;
  if (clean->empty()) return crdt::Error("expected " + wanted + ", but the value is empty");
  const std::string_view found = recognize_credential(*clean);
  if (found != expected) {
    return crdt::Error("expected " + wanted +
                       (found.empty() ? "" : ", but this is " + std::string(found)));
  }
  if (clean->size() > kCredentialBytesMax) return crdt::Error("the value is too long");
  if (!std::ranges::all_of(*clean, [](char c) { return c > ' ' && c < 0x7f; })) {
    return crdt::Error("the value contains a space or a special character; copy it again");
  }
  return clean;
}

}  // namespace

CredentialInfo info_of(Credential credential) {
  switch (credential) {
    case Credential::kAppToken:
      return {"app-level token", "app-token", "app_token", "App-level token",
              "Under Basic Information > App-Level Tokens, generate a token with the scope "
              "connections:write."};
    case Credential::kSigningSecret:
      return {"signing secret", "signing-secret", "signing_secret", "Signing Secret",
              "Under Basic Information > App Credentials, copy the Signing Secret."};
    case Credential::kBotToken:
      return {"bot token", "bot-token", "bot_token", "Bot User OAuth Token",
              "Under Install App, install the app in your workspace and copy the Bot User OAuth "
              "Token."};
    case Credential::kClientSecret:
      break;
  }
  return {"client secret", "client-secret", "client_secret", "Client Secret",
          "Under Basic Information > App Credentials, copy the Client Secret."};
}

crdt::Result<std::string> parse_credential(Credential credential, std::string_view text) {
  if (credential == Credential::kAppToken || credential == Credential::kBotToken) {
    const auto form = credential == Credential::kAppToken ? kIsAppToken : kIsBotToken;
    return parse_pasted(text, form, std::string(form));
  }
  return parse_pasted(text, "", "the " + info_of(credential).name);
}

crdt::Result<std::string> parse_client_id(std::string_view text) {
  return parse_pasted(text, kIsClientId, "a client ID such as 1234567890.1234567890");
}

bool looks_like_slack_token(std::string_view text) {
  return text.starts_with("xapp-") || text.starts_with("xoxb-") || text.starts_with("xoxp-") ||
         text.starts_with("xoxe");
}

}  // namespace node::cli
