// The address of Slack's Web API, and the tokens for it.
#pragma once

#include <string>

#include "node/core/proxy.h"

namespace node {

struct SlackApiConfig {
  std::string url = "https://slack.com/api/";
  Proxy proxy;
  std::string token;                 // The bot token, "xoxb-...". Empty if none is configured.
  std::string missing_token_reason;  // Set if a token is configured but unavailable.
  std::string app_token{};           // "xapp-...". If set, the peer uses Socket Mode.
  std::string extra_ca_file{};       // See TlsTrust::load().
};

}  // namespace node
