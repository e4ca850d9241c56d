// A Socket Mode message, down to its request and its acknowledgement, and a message's text.
#include <nlohmann/json.hpp>

#include "slack/base/json/json_reader.h"
#include "slack/workspace/inbound/message_text.h"
#include "slack/workspace/inbound/socket_mode.h"
#include "tests/support/fuzz_target.h"

FUZZ_TARGET(envelope) {
  if (const auto json = slack::parse_json(bytes)) {
    CHECK(slack::message_text(*json).size() <= 5 * bytes.size());
  }
  const slack::SocketMessage message = slack::parse_socket_message(bytes);
  const auto* envelope = std::get_if<slack::SocketEnvelope>(&message);
  if (envelope == nullptr) return;
  const crdt::WallTime sent_at(std::chrono::seconds(1'790'000'000));
  const slack::Request request =
      slack::parse_envelope_payload(envelope->type, envelope->payload, sent_at);
  if (const auto* command = slack::command_in(request)) CHECK(command->signed_at == sent_at);
  const auto ack = slack::parse_json(slack::envelope_ack(*envelope, "{}"));
  CHECK(ack && slack::string_at(*ack, "envelope_id") == envelope->id);
  CHECK(ack->contains("payload") == envelope->accepts_response_payload);
}
