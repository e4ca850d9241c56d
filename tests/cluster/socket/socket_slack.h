// The fake Slack with Socket Mode, on a loopback port and a thread of its own.
#pragma once

#include <nlohmann/json.hpp>
#include <string>

#include "node/demo/harness/slack_site.h"
#include "node/demo/harness/socket_site.h"
#include "node/os/clock.h"
#include "tests/cluster/cluster.h"
#include "tests/node/net/io_loop.h"

namespace tests {

class SocketSlack {
 public:
  static constexpr const char* kAppToken = "xapp-1-A1-test";
  static constexpr const char* kBotToken = "xoxb-test";

  SocketSlack() {
    loop_.on_loop([&] {
      origin_ = "http://" + sockets.listen().value();
      site_.add_workspace(origin_, kBotToken, {});
    });
  }
  ~SocketSlack() { loop_.stop(); }

  [[nodiscard]] std::string api_url() const { return origin_ + "/api/"; }

  // Calls `function` on the server's thread. Only there may it use the members below.
  void run(const std::function<void()>& function) { loop_.on_loop(function); }
  [[nodiscard]] bool eventually(const std::function<bool()>& condition) {
    return poll_until(
        [&] {
          bool holds = false;
          run([&] { holds = condition(); });
          return holds;
        },
        std::chrono::milliseconds(10));
  }

  // Delivers an envelope and returns its acknowledgement, or null if none arrives.
  nlohmann::json ask(std::string_view type, const nlohmann::json& payload) {
    std::string id;
    run([&] { id = sockets.deliver(type, payload); });
    nlohmann::json ack;
    if (!id.empty() && eventually([&] { return sockets.acks().contains(id); })) {
      run([&] { ack = sockets.acks().at(id); });
    }
    return ack;
  }

  // Payloads in workspace T1 and channel C1. Each has a new trigger or event id.
  nlohmann::json command(const std::string& text) {
    return {{"api_app_id", "A1"},
            {"team_id", "T1"},
            {"channel_id", "C1"},
            {"user_id", "U1"},
            {"user_name", "ann"},
            {"command", "/ir"},
            {"text", text},
            {"is_enterprise_install", "false"},
            {"trigger_id", std::to_string(++serial_)}};
  }
  nlohmann::json press(const nlohmann::json& action) {
    return {{"type", "block_actions"},
            {"api_app_id", "A1"},
            {"team", {{"id", "T1"}}},
            {"channel", {{"id", "C1"}}},
            {"user", {{"id", "U1"}, {"username", "ann"}}},
            {"trigger_id", std::to_string(++serial_)},
            {"actions", nlohmann::json::array({action})}};
  }
  nlohmann::json event(const nlohmann::json& inner) {
    return {{"type", "event_callback"},
            {"api_app_id", "A1"},
            {"team_id", "T1"},
            {"event_id", "Ev" + std::to_string(++serial_)},
            {"event", inner}};
  }

 private:
  IoLoop loop_;
  node::cli::SlackSite site_;
  std::string origin_;
  int serial_ = 0;

 public:
  [[nodiscard]] slack::fake::SlackWebApi& workspace() { return site_.workspaces().front(); }

  node::cli::SocketSite sockets{loop_.io, kAppToken, [this](const node::HttpRequest& request) {
                                  return site_.answer(node::read_clock().wall, request);
                                }};
};

}  // namespace tests
