#include "slack/workspace/inbound/socket_mode.h"

#include <nlohmann/json.hpp>
#include <utility>

#include "slack/base/json/json_reader.h"
#include "slack/base/json/json_writer.h"
#include "slack/workspace/inbound/events.h"
#include "slack/workspace/inbound/interaction.h"
#include "slack/workspace/inbound/slash_command.h"

namespace slack {
namespace {

constexpr std::size_t kEnvelopeIdBytesMax = 256;  // Slack uses UUIDs.

SocketDisconnect disconnect_of(std::string_view reason) {
  if (reason == "link_disabled") return SocketDisconnect::kDisabled;
  if (reason == "too_many_websockets") return SocketDisconnect::kTooMany;
  return SocketDisconnect::kRefresh;
}

// The payload has the fields of the HTTP form.
Request parse_command_payload(std::string_view text, crdt::WallTime sent_at) {
  const auto payload = parse_json(text);
  if (!payload || !payload->is_object()) {
    return Rejection{400,
                     "the payload " + json_limit_exceeded(text).value_or("is not a JSON object")};
  }
  const auto field = [&](std::string_view name) -> std::string_view {
    const nlohmann::json& value = child(*payload, name);
    if (value.is_string()) return value.get_ref<const std::string&>();
    return true_at(*payload, name) ? "true" : "";
  };
  return parse_slash_command(field, sent_at, text);
}

}  // namespace

SocketMessage parse_socket_message(std::string_view text) {
  const auto message = parse_json(text);
  if (!message) return {};
  std::string type = string_at(*message, "type");
  if (type == "hello") return SocketHello{number_at(*message, "num_connections").value_or(1)};
  if (type == "disconnect") return disconnect_of(string_at(*message, "reason"));
  std::string id = string_at(*message, "envelope_id");
  if (id.empty() || id.size() > kEnvelopeIdBytesMax) return {};
  return SocketEnvelope{std::move(id), std::move(type), json_text(child(*message, "payload")),
                        true_at(*message, "accepts_response_payload"),
                        number_at(*message, "retry_attempt").value_or(0) > 0};
}

Request parse_envelope_payload(std::string_view type, std::string_view payload,
                               crdt::WallTime sent_at) {
  if (type == kCommandEnvelope) return parse_command_payload(payload, sent_at);
  if (type == kInteractionEnvelope) return parse_interaction(payload, sent_at);
  if (type != kEventEnvelope) return UnknownEvent{std::string(type)};
  Request request = parse_event(payload, sent_at);
  if (std::holds_alternative<UrlVerification>(request)) return UnknownEvent{"url_verification"};
  return request;
}

std::string envelope_ack(const SocketEnvelope& envelope, std::string_view response) {
  std::string out;
  JsonWriter json(out);
  json.begin_object().field("envelope_id", envelope.id);
  if (envelope.accepts_response_payload && !response.empty()) json.key("payload").raw(response);
  json.end_object();
  return out;
}

}  // namespace slack
