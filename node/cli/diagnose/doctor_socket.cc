#include "node/cli/diagnose/doctor_socket.h"

#include <boost/asio/io_context.hpp>
#include <string>

#include "node/findings/socket_mode.h"
#include "node/net/slack_client.h"
#include "node/socket/offer.h"

namespace node::cli {

Findings examine_app_token(const SlackApiConfig& api, std::chrono::milliseconds timeout) {
  if (api.app_token.empty()) return {};
  boost::asio::io_context io(1);
  Findings findings;
  const auto on_answer = [&](const ApiAnswer& answer, std::string_view why_lost) {
    io.stop();
    const SocketOffer offer = read_socket_offer(answer, why_lost, api);
    if (offer.url || answer.status == 429) return;
    findings.push_back(offer.state == SocketState::kRefusedToken
                           ? Finding{"refused-app-token",
                                     "Slack refuses the app-level token: " + offer.why,
                                     kReplaceAppToken}
                           : Finding{"unreachable-socket-mode",
                                     "Socket Mode cannot start: " + offer.why, kCheckSocketRoute});
  };
  const auto client = SlackClient::open(io, {.api = api, .timeout = timeout}, on_answer);
  if (!client) {
    return {{"unreachable-socket-mode", "Socket Mode cannot start: " + client.error().message,
             kCheckSocketRoute}};
  }
  (*client)->call(socket_offer_call(api));
  io.run();
  return findings;
}

}  // namespace node::cli
