#include "slack/workspace/inbound/socket_mode.h"

#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "slack/base/text/form.h"
#include "slack/workspace/inbound/http.h"
#include "tests/support/property.h"

namespace {

using slack::parse_socket_message;
using slack::SocketDisconnect;

constexpr crdt::WallTime kEnvelopeTime{std::chrono::seconds(1'790'000'000)};

slack::Request enveloped(std::string_view type, const nlohmann::json& payload) {
  const nlohmann::json message = {{"envelope_id", "e"}, {"type", type}, {"payload", payload}};
  const auto envelope = std::get<slack::SocketEnvelope>(parse_socket_message(message.dump()));
  return slack::parse_envelope_payload(envelope.type, envelope.payload, kEnvelopeTime);
}

TEST(SocketMessages, ReadsControlMessages) {
  const auto hello = parse_socket_message(R"({"type":"hello","num_connections":3})");
  EXPECT_EQ(std::get<slack::SocketHello>(hello).connections, 3);
  for (const auto& [reason, expected] : {std::pair("warning", SocketDisconnect::kRefresh),
                                         {"refresh_requested", SocketDisconnect::kRefresh},
                                         {"something_new", SocketDisconnect::kRefresh},
                                         {"link_disabled", SocketDisconnect::kDisabled},
                                         {"too_many_websockets", SocketDisconnect::kTooMany}}) {
    const nlohmann::json message = {{"type", "disconnect"}, {"reason", reason}};
    EXPECT_EQ(std::get<SocketDisconnect>(parse_socket_message(message.dump())), expected);
  }
}

TEST(SocketMessages, IgnoresWhatCannotBeAcknowledged) {
  const std::string long_id = nlohmann::json{{"envelope_id", std::string(257, 'x')}}.dump();
  for (const char* text :
       {"", "[]", "{", R"({"type":"events_api"})", R"({"envelope_id":1})", long_id.c_str()}) {
    EXPECT_TRUE(std::holds_alternative<std::monostate>(parse_socket_message(text))) << text;
  }
}

TEST(SocketMessages, ReadsEachKindOfPayload) {
  const auto event = enveloped(
      "events_api", {{"type", "event_callback"}, {"event", {{"type", "app_home_opened"}}}});
  EXPECT_EQ(std::get<slack::EventCallback>(event).signed_at, kEnvelopeTime);
  const auto shortcut = enveloped(
      "interactive", {{"type", "shortcut"}, {"team", {{"id", "T1"}}}, {"user", {{"id", "U1"}}}});
  EXPECT_TRUE(std::holds_alternative<slack::Shortcut>(shortcut));
  EXPECT_TRUE(std::holds_alternative<slack::UnknownEvent>(enveloped("something_new", {})));
  EXPECT_TRUE(std::holds_alternative<slack::Rejection>(enveloped("slash_commands", "text")));
}

TEST(SocketMessages, AnAckHasAPayloadOnlyIfOneIsAccepted) {
  slack::SocketEnvelope envelope{.id = "e"};
  EXPECT_EQ(slack::envelope_ack(envelope, R"({"a":1})"), R"({"envelope_id":"e"})");
  envelope.accepts_response_payload = true;
  EXPECT_EQ(slack::envelope_ack(envelope, ""), R"({"envelope_id":"e"})");
  EXPECT_EQ(slack::envelope_ack(envelope, R"({"a":1})"),
            R"({"envelope_id":"e","payload":{"a":1}})");
}

TEST(SocketMessages, ACommandIsTheSameAsOverHttp) {
  const auto same = [](unsigned trigger, bool organization, bool as_boolean) {
    const auto text = *rc::gen::container<std::string>(rc::gen::inRange<char>(1, 127));
    const std::map<std::string, std::string> fields = {
        {"api_app_id", "A1"},
        {"team_id", "T1"},
        {"enterprise_id", "E1"},
        {"channel_id", "C1"},
        {"user_id", "U1"},
        {"command", "/ir"},
        {"text", text},
        {"trigger_id", std::to_string(trigger)},
        {"is_enterprise_install", organization ? "true" : "false"}};
    std::string form;
    for (const auto& [name, value] : fields) {
      form.append(form.empty() ? "" : "&").append(slack::form_encode(name, value));
    }
    slack::Verifier verifier("secret");
    const std::string signature = verifier.sign("1790000000", form);
    const auto expected =
        std::get<slack::SlashCommand>(slack::read_http_request({"POST",
                                                                slack::kCommandsPath,
                                                                "application/x-www-form-urlencoded",
                                                                {"1790000000", 1},
                                                                {signature, 1},
                                                                form},
                                                               verifier, kEnvelopeTime));

    nlohmann::json payload = fields;
    if (as_boolean) payload["is_enterprise_install"] = organization;
    const auto command = std::get<slack::SlashCommand>(enveloped("slash_commands", payload));
    RC_ASSERT(command.text == expected.text);
    RC_ASSERT(command.installation() == expected.installation());
    RC_ASSERT((command.id == expected.id && command.signed_at == expected.signed_at));
  };
  EXPECT_EQ(tests::counterexample(200, same), "");
}

}  // namespace
