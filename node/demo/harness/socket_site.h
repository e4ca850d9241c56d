// The Socket Mode server of the fake Slack, as docs.slack.dev, "Using Socket Mode", describes it:
//
//   /api/apps.connections.open   Takes the app-level token and returns a URL for one connection.
//   /link/?ticket=N              The WebSocket. It says hello, unless the app already has ten.
//
// Use it only on the loop's thread. The loop must not run after the site is destroyed.
#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <memory>
#include <nlohmann/json.hpp>
#include <set>
#include <string>
#include <vector>

#include "node/demo/harness/http_responder.h"
#include "node/socket/web_socket.h"

namespace node::cli {

class SocketSite {
 public:
  // `fallback` answers all other URLs, usually through a SlackSite.
  SocketSite(boost::asio::io_context& io, std::string app_token, HttpResponder::Handler fallback);

  // Returns "127.0.0.1:port". Port 0 selects a free one.
  [[nodiscard]] crdt::Result<std::string> listen(std::uint16_t port = 0);
  [[nodiscard]] HttpResponder& responder() { return responder_; }

  // Sends an envelope over the next connection in turn, and returns its id. `retry_attempt` applies
  // to events. Returns "" if there is no connection.
  std::string deliver(std::string_view type, nlohmann::json payload, int retry_attempt = 0);
  // Like deliver(), for the body of the HTTP request that Slack would otherwise send.
  std::string deliver_body(const std::string& body);
  // Sends a message over every connection.
  void broadcast(const std::string& text);
  // Announces the end of every connection, which stays open until its client or drop() closes it.
  void disconnect(std::string_view reason);
  void drop();

  // Makes apps.connections.open fail with this error code. An empty code ends that.
  void refuse(std::string error) { refusal_ = std::move(error); }
  // Counts connections of other clients toward the limit.
  void set_other_connections(std::int64_t count) { other_connections_ = count; }

  [[nodiscard]] std::size_t connections() const { return sockets_.size(); }
  // "open N" and "close N" for each connection, counted from 1, in order.
  [[nodiscard]] const std::vector<std::string>& history() const { return history_; }
  // The acknowledgements by envelope id.
  [[nodiscard]] const std::map<std::string, nlohmann::json>& acks() const { return acks_; }
  // Messages that acknowledge no open envelope, or have a payload that was not accepted.
  [[nodiscard]] const std::vector<std::string>& violations() const { return violations_; }

 private:
  [[nodiscard]] HttpAnswer open_connection(const HttpRequest& request);
  void upgrade(TcpSocket socket, const std::string& head);
  void receive(const std::string& text);

  const std::string app_token_;
  HttpResponder responder_;
  std::string address_;
  std::string refusal_;
  std::int64_t other_connections_ = 0;
  std::set<std::string> unused_targets_;
  std::map<std::uint64_t, std::shared_ptr<WebSocket>> sockets_;
  std::map<std::string, bool> accepts_payload_;  // By the id of an unacknowledged envelope.
  std::uint64_t tickets_ = 0;
  std::uint64_t opened_ = 0;
  std::uint64_t envelopes_ = 0;
  std::vector<std::string> history_;
  std::map<std::string, nlohmann::json> acks_;
  std::vector<std::string> violations_;
};

}  // namespace node::cli
