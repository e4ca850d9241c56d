// Serves Slack over Socket Mode: submits each envelope to the replica, and turns its reply into the
// acknowledgement. Replies are effects, so an acknowledgement follows the durable commit.
//
// Like a load balancer, the client polls the replica's readiness. It holds a connection only while
// the peer is ready. node/core/socket_request.h describes the requests.
//
// Use it only on the loop's thread. The loop must not run after it is destroyed.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>

#include "node/core/intake.h"
#include "node/socket/connector.h"

namespace node {

class SocketModeClient {
 public:
  // Starts to poll when the loop runs. `intake` must outlive the client.
  [[nodiscard]] static crdt::Result<std::unique_ptr<SocketModeClient>> open(
      boost::asio::io_context& io, const SocketOptions& options, Intake& intake);

  // Returns false if the exchange is not this client's.
  bool reply(const HttpReply& reply);
  // See Performer::drop_exchanges.
  void drop_exchanges(ExchangeId first_kept);

  // See SocketConnector::reconfigure().
  void reconfigure(const std::string& app_token, std::size_t message_bytes_max) {
    connector_->reconfigure(app_token, message_bytes_max);
  }

  // Answers the pending envelopes and disconnects for good. A second call replaces `on_closed`.
  void stop(std::function<void()> on_closed) { connector_->stop(std::move(on_closed)); }

  [[nodiscard]] std::string metrics() const;

 private:
  struct Pending {
    SocketConnector::ConnectionId connection;
    slack::SocketEnvelope envelope;  // Without its payload.
  };

  SocketModeClient(boost::asio::io_context& io, const SocketOptions& options, Intake& intake);

  void schedule_tick(std::chrono::milliseconds delay);
  void probe();
  [[nodiscard]] HttpRequest make_request(std::string method, std::string target);
  void submit(SocketConnector::ConnectionId connection, slack::SocketEnvelope envelope);
  void acknowledge(const Pending& pending, std::string_view response);
  // Gives `text` to the user of a command. Other envelopes stay unacknowledged, so that Slack
  // retries an event and shows an error for an interaction.
  void decline(const Pending& pending, std::string_view text);

  Intake& intake_;
  const std::chrono::milliseconds tick_;
  const std::size_t pending_max_;
  Timer timer_;
  std::unique_ptr<SocketConnector> connector_;
  std::map<ExchangeId, Pending> pending_;
  std::optional<ExchangeId> probe_;  // The unanswered readiness check.
  SocketCounters counters_;
};

}  // namespace node
