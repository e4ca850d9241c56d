#include "node/demo/harness/socket_site.h"

#include <iterator>
#include <utility>

#include "slack/base/json/json_reader.h"
#include "slack/base/text/form.h"
#include "slack/base/text/utf8.h"
#include "slack/fake/core/wire.h"
#include "slack/workspace/inbound/socket_mode.h"

namespace node::cli {
namespace {

std::string disconnect_message(std::string_view reason) {
  return nlohmann::json{
      {"type", "disconnect"}, {"reason", reason}, {"debug_info", {{"host", "fake"}}}}
      .dump();
}

}  // namespace

SocketSite::SocketSite(boost::asio::io_context& io, std::string app_token,
                       HttpResponder::Handler fallback)
    : app_token_(std::move(app_token)),
      responder_(io, [this, fallback = std::move(fallback)](const HttpRequest& request) {
        if (request.target != "/api/apps.connections.open") return fallback(request);
        return std::optional(open_connection(request));
      }) {
  responder_.hand_over("GET /link/", [this](TcpSocket socket, const std::string& head) {
    upgrade(std::move(socket), head);
  });
}

crdt::Result<std::string> SocketSite::listen(std::uint16_t port) {
  auto address = responder_.listen(port);
  if (address) address_ = *address;
  return address;
}

HttpAnswer SocketSite::open_connection(const HttpRequest& request) {
  std::string error = refusal_;
  if (request.authorization.empty()) {
    error = "not_authed";
  } else if (request.authorization.starts_with("Bearer xox")) {
    error = "not_allowed_token_type";
  } else if (request.authorization != "Bearer " + app_token_) {
    error = "invalid_auth";
  }
  nlohmann::json body = slack::fake::refusal(error);
  if (error.empty()) {
    const std::string target = "/link/?ticket=" + std::to_string(++tickets_) + "&app_id=A1";
    unused_targets_.insert(target);
    body = {{"ok", true}, {"url", "ws://" + address_ + target}};
  }
  return {200, {{"content-type", "application/json; charset=utf-8"}}, body.dump()};
}

void SocketSite::upgrade(TcpSocket socket, const std::string& head) {
  const std::size_t start = head.find('/');
  if (unused_targets_.erase(head.substr(start, head.find(' ', start) - start)) == 0) return;
  const std::uint64_t number = ++opened_;
  history_.push_back("open " + std::to_string(number));
  const auto on_closed = [this, number](const std::string&) {
    sockets_.erase(number);
    history_.push_back("close " + std::to_string(number));
  };
  const auto accepted = WebSocket::accept(
      std::move(socket), head, {}, {[this](const std::string& text) { receive(text); }, on_closed});
  const std::int64_t count = other_connections_ + std::ssize(sockets_) + 1;
  if (count > slack::kSocketConnectionsMax) {
    return accepted->send(disconnect_message("too_many_websockets"));
  }
  sockets_.emplace(number, accepted);
  accepted->send(
      nlohmann::json{{"type", "hello"},
                     {"num_connections", count},
                     {"connection_info", {{"app_id", "A1"}}},
                     {"debug_info", {{"host", "fake"}, {"approximate_connection_time", 3600}}}}
          .dump());
}

std::string SocketSite::deliver(std::string_view type, nlohmann::json payload, int retry_attempt) {
  if (sockets_.empty()) return "";
  std::string id = "envelope-" + std::to_string(++envelopes_);
  const std::string kind = slack::string_at(payload, "type");
  const bool accepts =
      type == "slash_commands" || kind == "view_submission" || kind == "block_suggestion";
  nlohmann::json envelope = {{"envelope_id", id},
                             {"type", type},
                             {"payload", std::move(payload)},
                             {"accepts_response_payload", accepts}};
  if (type == "events_api") {
    envelope["retry_attempt"] = retry_attempt;
    envelope["retry_reason"] = retry_attempt > 0 ? "timeout" : "";
  }
  accepts_payload_.emplace(id, accepts);
  const auto turn = static_cast<std::ptrdiff_t>(envelopes_ % sockets_.size());
  std::next(sockets_.begin(), turn)->second->send(envelope.dump());
  return id;
}

std::string SocketSite::deliver_body(const std::string& body) {
  if (body.starts_with('{')) return deliver("events_api", nlohmann::json::parse(body));
  const auto form = slack::Form::parse(body);
  if (!form) return "";
  if (form->has("payload")) {
    return deliver("interactive", nlohmann::json::parse(form->at("payload")));
  }
  nlohmann::json command = nlohmann::json::object();
  for (const std::string& field : slack::fake::split_list(body, "&")) {
    const std::string name = field.substr(0, field.find('='));
    command[name] = slack::to_valid_utf8(form->at(name));
  }
  return deliver("slash_commands", std::move(command));
}

void SocketSite::broadcast(const std::string& text) {
  for (const auto& [number, socket] : sockets_) socket->send(text);
}

void SocketSite::disconnect(std::string_view reason) { broadcast(disconnect_message(reason)); }

void SocketSite::drop() {
  for (const auto& [number, socket] : sockets_) socket->close();
}

void SocketSite::receive(const std::string& text) {
  const nlohmann::json ack = slack::parse_json(text).value_or(nullptr);
  const auto open = accepts_payload_.extract(slack::string_at(ack, "envelope_id"));
  // Slack's own client sends an empty object when it has no response.
  if (open.empty() || (!open.mapped() && !slack::child(ack, "payload").empty())) {
    return violations_.push_back(text);
  }
  acks_.emplace(open.key(), ack);
}

}  // namespace node::cli
