// Calls apps.connections.open, with which Slack offers the URL for one Socket Mode connection.
#pragma once

#include <optional>
#include <string>

#include "node/core/effects.h"
#include "node/net/slack_api_config.h"
#include "node/socket/state.h"

namespace node {

struct SocketOffer {
  std::optional<SlackUrl> url;
  // Without a URL: kRefusedToken or kUnreachable, and a reason that contains no credentials.
  SocketState state = SocketState::kUnreachable;
  std::string why{};
};

[[nodiscard]] ApiCall socket_offer_call(const SlackApiConfig& api);

// `answer` and `why_lost` come from SlackClient. REQUIRES a valid api.url.
[[nodiscard]] SocketOffer read_socket_offer(const ApiAnswer& answer, std::string_view why_lost,
                                            const SlackApiConfig& api);

}  // namespace node
