#include "node/socket/connector.h"

#include <algorithm>
#include <utility>

#include "node/os/entropy.h"
#include "node/os/uptime.h"
#include "node/socket/offer.h"

namespace node {

SocketConnector::SocketConnector(boost::asio::io_context& io, const SocketOptions& options,
                                 Callbacks callbacks)
    : io_(io),
      options_(options),
      callbacks_(std::move(callbacks)),
      rng_(seed_from_system()),
      backoff_(options.tick, options.backoff_max) {}

crdt::Result<std::unique_ptr<SocketConnector>> SocketConnector::open(boost::asio::io_context& io,
                                                                     const SocketOptions& options,
                                                                     Callbacks callbacks) {
  std::unique_ptr<SocketConnector> connector(
      new SocketConnector(io, options, std::move(callbacks)));
  auto api = SlackClient::open(
      io, {.api = options.api, .ca_file = options.ca_file},
      [self = connector.get()](const ApiAnswer& answer, std::string_view why_lost) {
        self->on_offer(answer, why_lost);
      });
  if (!api) return api.error();
  connector->api_ = std::move(*api);
  const auto trust = TlsTrust::load(options.ca_file, options.api.extra_ca_file);
  if (!trust) return trust.error();
  connector->trust_ = *trust;
  return connector;
}

void SocketConnector::reconfigure(const std::string& app_token, std::size_t message_bytes_max) {
  if (app_token == options_.api.app_token &&
      message_bytes_max == options_.socket.message_bytes_max) {
    return;
  }
  options_.api.app_token = app_token;
  options_.socket.message_bytes_max = message_bytes_max;
  for (auto& [id, connection] : connections_) {
    if (connection.stage == Stage::kOpening) retire(connection);
    if (connection.stage == Stage::kLive) connection.stage = Stage::kExpiring;
  }
  next_attempt_ = {};  // The new token need not wait out a refusal of the old one.
  if (app_token.empty()) set_wanted(false);
}

void SocketConnector::set_wanted(bool wanted) {
  wanted_ = wanted && !stopped_ && !options_.api.app_token.empty();
  if (wanted_) return connect_if_due();
  if (has(Stage::kLive)) {
    callbacks_.log(Level::kInfo, "Socket Mode: disconnecting, because this peer is not ready");
  }
  for (auto& [id, connection] : connections_) retire(connection);
}

void SocketConnector::tick() {
  for (auto& [id, connection] : connections_) {
    const Uptime age = time_since_boot() - connection.dialled_at;
    if (connection.stage == Stage::kOpening && age > options_.hello_timeout) {
      retire(connection);
      fail(SocketState::kUnreachable, "Slack did not say hello in time");
    }
    // A connection that fails sooner must not reset the backoff.
    if (connection.stage == Stage::kLive && age > options_.hello_timeout) backoff_.reset();
  }
  connect_if_due();
}

void SocketConnector::stop(std::function<void()> on_closed) {
  stopped_ = true;
  set_wanted(false);
  if (connections_.empty()) return on_closed();
  on_stopped_ = std::move(on_closed);
}

bool SocketConnector::settle(ConnectionId id, std::string ack) {
  const auto found = connections_.find(id);
  if (found == connections_.end()) return false;
  Connection& connection = found->second;
  const bool acknowledged = !ack.empty();
  if (acknowledged) connection.socket->send(std::move(ack));
  --connection.unsettled;
  if (connection.stage == Stage::kRetiring) retire(connection);
  return acknowledged;
}

std::optional<std::chrono::seconds> SocketConnector::slack_time() const {
  if (!slack_time_at_boot_ || connections_.empty()) return std::nullopt;
  return std::chrono::floor<std::chrono::seconds>(*slack_time_at_boot_ + time_since_boot());
}

SocketState SocketConnector::state() const {
  if (!wanted_) return SocketState::kStandby;
  return has(Stage::kLive) || has(Stage::kExpiring) ? SocketState::kConnected : failure_;
}

bool SocketConnector::has(Stage stage) const {
  return std::ranges::any_of(connections_,
                             [stage](const auto& entry) { return entry.second.stage == stage; });
}

void SocketConnector::connect_if_due() {
  const bool busy = api_->under_way() > 0 || has(Stage::kOpening) || has(Stage::kLive);
  if (!wanted_ || busy || time_since_boot() < next_attempt_) return;
  next_attempt_ = time_since_boot() + options_.tick;
  api_->call(socket_offer_call(options_.api));
}

void SocketConnector::on_offer(const ApiAnswer& answer, std::string_view why_lost) {
  if (!wanted_) return;
  const SocketOffer offer = read_socket_offer(answer, why_lost, options_.api);
  if (!offer.url) return fail(offer.state, offer.why, answer.retry_after);
  if (answer.date != crdt::WallTime{}) {
    slack_time_at_boot_ =
        std::chrono::floor<Uptime>(answer.date.time_since_epoch()) - time_since_boot();
  }
  const ConnectionId id = ++last_id_;
  auto socket = WebSocket::dial(io_, *offer.url, options_.api.proxy, trust_, options_.socket,
                                {[this, id](const std::string& text) { on_message(id, text); },
                                 [this, id](const std::string& why) { on_closed(id, why); }});
  connections_.emplace(id, Connection{std::move(socket), time_since_boot()});
}

void SocketConnector::on_message(ConnectionId id, const std::string& text) {
  Connection& connection = connections_.at(id);
  slack::SocketMessage message = slack::parse_socket_message(text);
  if (auto* envelope = std::get_if<slack::SocketEnvelope>(&message)) {
    ++connection.unsettled;
    callbacks_.on_envelope(id, std::move(*envelope));
  } else if (const auto* hello = std::get_if<slack::SocketHello>(&message)) {
    on_hello(connection, *hello);
  } else if (const auto* reason = std::get_if<slack::SocketDisconnect>(&message)) {
    on_disconnect(connection, *reason);
  }
}

void SocketConnector::on_hello(Connection& connection, const slack::SocketHello& hello) {
  if (connection.stage != Stage::kOpening) return;
  if (hello.connections > slack::kSocketConnectionsMax) {
    return on_disconnect(connection, slack::SocketDisconnect::kTooMany);
  }
  callbacks_.log(Level::kInfo, has(Stage::kExpiring) ? "Socket Mode: replaced the connection"
                                                     : "Socket Mode: connected to Slack");
  for (auto& [id, other] : connections_) {
    if (&other != &connection) retire(other);
  }
  connection.stage = Stage::kLive;
  ++connections_made_;
  failure_ = SocketState::kConnecting;
  logged_failure_.clear();
}

void SocketConnector::on_disconnect(Connection& connection, slack::SocketDisconnect reason) {
  if (connection.stage == Stage::kRetiring) return;
  if (reason == slack::SocketDisconnect::kRefresh) {
    if (connection.stage == Stage::kOpening) return;  // The close or the timeout follows.
    connection.stage = Stage::kExpiring;
    return connect_if_due();
  }
  retire(connection);
  if (reason == slack::SocketDisconnect::kDisabled) {
    return fail(SocketState::kDisabled, "it is turned off in the app's settings");
  }
  fail(SocketState::kTooMany, "the app has reached Slack's limit of 10 connections");
}

void SocketConnector::on_closed(ConnectionId id, const std::string& reason) {
  const Stage stage = connections_.extract(id).mapped().stage;
  if (stage == Stage::kOpening) fail(SocketState::kUnreachable, "cannot connect: " + reason);
  if (stage == Stage::kLive) fail(SocketState::kUnreachable, "lost the connection: " + reason);
  if (on_stopped_ && connections_.empty()) std::exchange(on_stopped_, nullptr)();
}

void SocketConnector::fail(SocketState state, const std::string& why, Uptime wait_min) {
  const Uptime wait = state == SocketState::kUnreachable ? backoff_.delay() : options_.refusal_wait;
  const Uptime jitter(rng_.below(static_cast<std::uint64_t>(wait.count()) / 2 + 1));
  next_attempt_ = std::max(next_attempt_, time_since_boot() + std::max(wait - jitter, wait_min));
  backoff_.increase();
  failure_ = state;
  if (std::exchange(logged_failure_, why) == why) return;
  callbacks_.log(Level::kWarning, "Socket Mode: " + why + "; retrying");
}

void SocketConnector::retire(Connection& connection) {
  connection.stage = Stage::kRetiring;
  if (connection.unsettled == 0) connection.socket->close();
}

}  // namespace node
