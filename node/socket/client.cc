#include "node/socket/client.h"

#include <algorithm>
#include <utility>

#include "slack/base/json/json_writer.h"
#include "slack/base/markup/reply_phrases.h"

namespace node {
namespace {

constexpr std::string_view kSocketUnconfirmedText =
    "Muster could not confirm that command. Please check whether it took effect before you repeat "
    "it.";

bool forbids_retry(const HttpReply& reply) {
  return std::ranges::any_of(reply.headers,
                             [](const auto& header) { return header.first == "X-Slack-No-Retry"; });
}

}  // namespace

SocketModeClient::SocketModeClient(boost::asio::io_context& io, const SocketOptions& options,
                                   Intake& intake)
    : intake_(intake),
      tick_(options.tick),
      pending_max_(options.pending_max),
      timer_(io.get_executor()) {}

crdt::Result<std::unique_ptr<SocketModeClient>> SocketModeClient::open(boost::asio::io_context& io,
                                                                       const SocketOptions& options,
                                                                       Intake& intake) {
  std::unique_ptr<SocketModeClient> client(new SocketModeClient(io, options, intake));
  auto connector = SocketConnector::open(
      io, options,
      {[self = client.get()](SocketConnector::ConnectionId id, slack::SocketEnvelope envelope) {
         self->submit(id, std::move(envelope));
       },
       [&intake](Level level, std::string text) { intake.note({level, {}, std::move(text)}); }});
  if (!connector) return connector.error();
  client->connector_ = std::move(*connector);
  client->schedule_tick({});
  return client;
}

bool SocketModeClient::reply(const HttpReply& reply) {
  if (reply.exchange == probe_) {
    probe_.reset();
    connector_->set_wanted(reply.status == 200);
    return true;
  }
  const auto entry = pending_.extract(reply.exchange);
  if (entry.empty()) return false;
  if (reply.status >= 500 && !forbids_retry(reply)) {
    decline(entry.mapped(), slack::phrase::kBusy);
  } else {
    // A malformed request is acknowledged too, because a retry would be just as malformed.
    const bool has_response = reply.status == 200 && reply.content_type == kJson;
    acknowledge(entry.mapped(), has_response ? std::string_view(reply.body) : "");
  }
  return true;
}

void SocketModeClient::drop_exchanges(ExchangeId first_kept) {
  if (probe_ && *probe_ < first_kept) probe_.reset();
  while (!pending_.empty() && pending_.begin()->first < first_kept) {
    decline(pending_.extract(pending_.begin()).mapped(), kSocketUnconfirmedText);
  }
}

std::string SocketModeClient::metrics() const {
  SocketCounters counters = counters_;
  counters.connections = connector_->connections_made();
  return socket_metrics(connector_->state(), counters);
}

void SocketModeClient::schedule_tick(std::chrono::milliseconds delay) {
  timer_.expires_after(delay);
  timer_.async_wait([this](boost::system::error_code error) {
    if (error) return;
    probe();
    connector_->tick();
    schedule_tick(tick_);
  });
}

void SocketModeClient::probe() {
  if (probe_) return;
  HttpRequest request = make_request("GET", "/readyz");
  const ExchangeId exchange = request.exchange;
  if (intake_.submit(std::move(request))) probe_ = exchange;
}

HttpRequest SocketModeClient::make_request(std::string method, std::string target) {
  HttpRequest request{intake_.next_exchange(), intake_.next_uuid(), Listener::kSocket,
                      std::move(method), std::move(target)};
  if (const auto time = connector_->slack_time()) {
    request.timestamps.push_back(std::to_string(time->count()));
  }
  return request;
}

void SocketModeClient::submit(SocketConnector::ConnectionId connection,
                              slack::SocketEnvelope envelope) {
  ++counters_.envelopes;
  HttpRequest request = make_request("POST", envelope.type);
  request.body = std::exchange(envelope.payload, {});
  request.retry = envelope.retry;
  const ExchangeId exchange = request.exchange;
  Pending pending{connection, std::move(envelope)};
  if (pending_.size() >= pending_max_ || !intake_.submit(std::move(request))) {
    return decline(pending, slack::phrase::kBusy);
  }
  pending_.emplace(exchange, std::move(pending));
}

void SocketModeClient::acknowledge(const Pending& pending, std::string_view response) {
  if (!connector_->settle(pending.connection, slack::envelope_ack(pending.envelope, response))) {
    ++counters_.unacknowledged;
  }
}

void SocketModeClient::decline(const Pending& pending, std::string_view text) {
  if (pending.envelope.type == slack::kCommandEnvelope &&
      pending.envelope.accepts_response_payload) {
    std::string response;
    slack::JsonWriter(response).begin_object().field("text", text).end_object();
    return acknowledge(pending, response);
  }
  connector_->settle(pending.connection, "");
  ++counters_.unacknowledged;
}

}  // namespace node
