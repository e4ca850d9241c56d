// Keeps one Socket Mode connection to Slack while it is wanted, and replaces it when Slack asks.
//
// 1. A connection that Slack wants to refresh stays open until its successor has said hello.
// 2. This side closes a connection only after all its envelopes are settled.
// 3. Attempts start at most once per tick, and back off after failures.
//
// Use it only on the loop's thread. The loop must not run after it is destroyed.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>

#include "crdt/base/backoff.h"
#include "crdt/base/rng.h"
#include "node/net/slack_client.h"
#include "node/socket/state.h"
#include "node/socket/web_socket.h"
#include "slack/workspace/inbound/socket_mode.h"

namespace node {

struct SocketOptions {
  SlackApiConfig api;
  WebSocket::Options socket{};
  std::string ca_file{};                            // Instead of the system's authorities.
  std::chrono::milliseconds tick{1'000};            // Like a load balancer's health check.
  std::chrono::milliseconds hello_timeout{10'000};  // From dialling. Slack needs about a second.
  std::chrono::milliseconds backoff_max{30'000};    // Bounds the downtime after an outage.
  // The wait after a failure that an operator must fix. A fix in Slack needs no restart.
  std::chrono::milliseconds refusal_wait{60'000};
  std::size_t pending_max = 4'096;  // Envelopes that await the replica, like limits.connections.
};

class SocketConnector {
 public:
  using ConnectionId = std::uint64_t;

  struct Callbacks {
    // The receiver must call settle() once for each envelope.
    std::function<void(ConnectionId, slack::SocketEnvelope)> on_envelope;
    std::function<void(Level, std::string text)> log;
  };

  [[nodiscard]] static crdt::Result<std::unique_ptr<SocketConnector>> open(
      boost::asio::io_context& io, const SocketOptions& options, Callbacks callbacks);

  // If either value changes, replaces the connection as if Slack had asked for a refresh. Without a
  // token, it disconnects.
  void reconfigure(const std::string& app_token, std::size_t message_bytes_max);

  void set_wanted(bool wanted);
  // Enforces deadlines and starts attempts. Call it every SocketOptions::tick.
  void tick();
  // Closes all connections for good. `on_closed` may be called from within stop().
  void stop(std::function<void()> on_closed);

  // Sends `ack` unless it is empty. Returns whether a connection took it.
  bool settle(ConnectionId id, std::string ack);

  // Slack's time in whole seconds since the Unix epoch, if a connection is up: the Date header of
  // apps.connections.open plus the time since. The local wall clock has no influence.
  [[nodiscard]] std::optional<std::chrono::seconds> slack_time() const;

  [[nodiscard]] SocketState state() const;
  [[nodiscard]] std::uint64_t connections_made() const { return connections_made_; }

 private:
  using Uptime = std::chrono::milliseconds;

  enum class Stage {
    kOpening,  // Awaits hello.
    kLive,
    kExpiring,  // Slack has asked for a successor.
    kRetiring,  // Closes when its envelopes are settled.
  };

  struct Connection {
    std::shared_ptr<WebSocket> socket;
    Uptime dialled_at;
    Stage stage = Stage::kOpening;
    std::size_t unsettled = 0;
  };

  SocketConnector(boost::asio::io_context& io, const SocketOptions& options, Callbacks callbacks);

  [[nodiscard]] bool has(Stage stage) const;
  void connect_if_due();
  void on_offer(const ApiAnswer& answer, std::string_view why_lost);
  void on_message(ConnectionId id, const std::string& text);
  void on_hello(Connection& connection, const slack::SocketHello& hello);
  void on_disconnect(Connection& connection, slack::SocketDisconnect reason);
  void on_closed(ConnectionId id, const std::string& reason);
  void fail(SocketState state, const std::string& why, Uptime wait_min = {});
  static void retire(Connection& connection);

  boost::asio::io_context& io_;
  SocketOptions options_;
  const Callbacks callbacks_;
  crdt::Rng rng_;
  TlsTrust trust_;
  std::unique_ptr<SlackClient> api_;
  std::map<ConnectionId, Connection> connections_;
  ConnectionId last_id_ = 0;
  std::uint64_t connections_made_ = 0;
  bool wanted_ = false;
  bool stopped_ = false;
  std::function<void()> on_stopped_;
  Uptime next_attempt_{0};
  crdt::Backoff<Uptime> backoff_;
  SocketState failure_ = SocketState::kConnecting;  // The state to report while not connected.
  std::string logged_failure_;
  std::optional<Uptime> slack_time_at_boot_;  // Since the Unix epoch.
};

}  // namespace node
