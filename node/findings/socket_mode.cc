#include "node/findings/socket_mode.h"

#include <string>

#include "node/core/socket_state.h"

namespace node {
namespace {

Finding socket_down(const std::string& why, const std::string& todo, bool wrong = true) {
  return {"socket-mode-down", "This peer has no Socket Mode connection: " + why, todo, wrong};
}

}  // namespace

Findings check_socket_mode(std::string_view metrics) {
  switch (socket_state_in(metrics).value_or(SocketState::kConnected)) {
    case SocketState::kConnected:
      break;
    case SocketState::kStandby:
      return {socket_down("it is not ready", "Run `muster status` to see why", false)};
    case SocketState::kConnecting:
      return {socket_down("it is still connecting", "Check again in a few seconds", false)};
    case SocketState::kUnreachable:
      return {with_self_alert(slack::SelfAlert::kAsSlackOutage,
                              socket_down("the last attempt failed", kCheckSocketRoute))};
    case SocketState::kRefusedToken:
      return {socket_down("Slack refuses its app-level token", kReplaceAppToken)};
    case SocketState::kDisabled:
      return {socket_down("Socket Mode is turned off in Slack",
                          "Turn it on under \"Socket Mode\" in the app's settings, or remove the "
                          "app-level token from the configuration")};
    case SocketState::kTooMany:
      return {socket_down("the app has reached Slack's limit of 10 connections",
                          "Give the app-level token to at most 9 peers, so that one connection "
                          "stays free for refreshes")};
  }
  return {};
}

}  // namespace node
