#include "node/cli/diagnose/doctor_socket.h"

#include <boost/asio/io_context.hpp>
#include <string>

#include "node/net/slack_client.h"
#include "node/socket/offer.h"

namespace node::cli {
namespace {

constexpr const char* kReplaceAppToken =
    "Create a token with the scope connections:write under \"Basic Information\" > \"App-Level "
    "Tokens\" of your app, and put it where slack.app_token_file or app_token_env points. The "
    "peer reloads a file automatically; a variable needs a restart";
constexpr const char* kCheckSocketRoute =
    "Check that this machine can reach Slack, and that any firewall or proxy allows "
    "WebSockets. The peer's log has the details, and it retries automatically";

Findings socket_down(const std::string& why, const std::string& todo, bool wrong = true) {
  return {{"socket-mode-down", "This peer has no Socket Mode connection: " + why, todo, wrong}};
}

}  // namespace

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

Findings check_socket_mode(std::string_view metrics) {
  switch (socket_state_in(metrics).value_or(SocketState::kConnected)) {
    case SocketState::kConnected:
      break;
    case SocketState::kStandby:
      return socket_down("it is not ready", "Run `muster status` to see why", false);
    case SocketState::kConnecting:
      return socket_down("it is still connecting", "Check again in a few seconds", false);
    case SocketState::kUnreachable:
      return socket_down("the last attempt failed", kCheckSocketRoute);
    case SocketState::kRefusedToken:
      return socket_down("Slack refuses its app-level token", kReplaceAppToken);
    case SocketState::kDisabled:
      return socket_down("Socket Mode is turned off in Slack",
                         "Turn it on under \"Socket Mode\" in the app's settings, or remove the "
                         "app-level token from the configuration");
    case SocketState::kTooMany:
      return socket_down("the app has reached Slack's limit of 10 connections",
                         "Give the app-level token to at most 9 peers, so that one connection "
                         "stays free for refreshes");
  }
  return {};
}

}  // namespace node::cli
