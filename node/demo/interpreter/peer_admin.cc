#include "node/demo/interpreter/peer_admin.h"

#include <utility>

#include "slack/base/json/json_reader.h"

namespace node::cli {
namespace {

crdt::Result<nlohmann::json> successful_body(const crdt::Result<HttpReply>& reply) {
  if (!reply) return reply.error();
  nlohmann::json body = nlohmann::json::parse(reply->body, nullptr, false);
  if (reply->status / 100 == 2) return body;
  const std::string message =
      slack::string_at(body, "error") + slack::string_at(slack::child(body, "error"), "message");
  return crdt::Error(message.empty() ? "the peer answered " + std::to_string(reply->status)
                                     : message);
}

}  // namespace

crdt::Result<HttpReply> PeerAdmin::call(std::string_view method, std::string_view target,
                                        std::string body, std::string_view media_type) const {
  return backend.send(peer, {.listener = Listener::kAdmin,
                             .method = std::string(method),
                             .target = std::string(target),
                             .content_type = std::string(media_type),
                             .authorization = token.empty() ? "" : "Bearer " + token,
                             .body = std::move(body)});
}

crdt::Result<nlohmann::json> PeerAdmin::ask(std::string_view method, std::string_view target,
                                            const nlohmann::json& body) const {
  return successful_body(call(method, target, body.is_null() ? "" : slack::json_text(body)));
}

crdt::Result<nlohmann::json> PeerAdmin::upload(std::string_view target, std::string_view media_type,
                                               std::string bytes) const {
  return successful_body(call("POST", target, std::move(bytes), media_type));
}

crdt::Result<PeerStatus> PeerAdmin::status() const {
  const auto reply = call("GET", "/status");
  if (!reply || reply->status / 100 != 2) return successful_body(reply).error();
  return parse_peer_status(reply->body);
}

crdt::Result<std::string> PeerAdmin::grant(const nlohmann::json& request) const {
  const auto granted = ask("POST", "/api/v1/tokens?wait=local", request);
  if (!granted) return granted.error();
  return slack::string_at(*granted, "token");
}

}  // namespace node::cli
