#include "slack/fake/workspace.h"

#include <array>
#include <nlohmann/json.hpp>
#include <utility>

#include "slack/base/json/json_reader.h"
#include "slack/base/text/form.h"
#include "slack/runtime/feature/documents.h"
#include "slack/workspace/inbound/request.h"

namespace slack::fake {
namespace {

constexpr std::string_view kApp = "A1";
constexpr std::string_view kTeam = "T1";

}  // namespace

std::chrono::seconds pause_before(std::size_t attempt) {
  static constexpr std::array<std::chrono::seconds, kAttemptsMax> kPauses{
      std::chrono::seconds(0), std::chrono::seconds(0), std::chrono::minutes(1),
      std::chrono::minutes(5)};
  return kPauses.at(attempt);
}

std::string SlackWorkspace::typed_body(const Typed& typed) {
  using Field = std::pair<std::string_view, std::string>;
  std::string body;
  for (const auto& [name, value] : {Field{"api_app_id", std::string(kApp)},
                                    {"team_id", std::string(kTeam)},
                                    {"channel_id", typed.channel},
                                    {"user_id", typed.user},
                                    {"user_name", "name-of-" + typed.user},
                                    {"command", "/ir"},
                                    {"text", typed.text},
                                    {"trigger_id", std::to_string(typed.trigger)}}) {
    body += (body.empty() ? "" : "&") + slack::form_encode(name, value);
  }
  return body;
}

std::string SlackWorkspace::pressed_body(const Typed& typed) {
  const nlohmann::json payload = {
      {"type", "block_actions"},
      {"api_app_id", kApp},
      {"team", {{"id", kTeam}}},
      {"channel", {{"id", typed.channel}}},
      {"user", {{"id", typed.user}, {"username", "name-of-" + typed.user}}},
      {"trigger_id", std::to_string(typed.trigger)},
      {"actions", {{{"type", "button"}, {"block_id", typed.block_id}, {"value", typed.text}}}}};
  return slack::form_encode("payload", payload.dump());
}

SignedRequest SlackWorkspace::sign(const Typed& typed, crdt::WallTime now) {
  return sign_body(typed.block_id.empty() ? typed_body(typed) : pressed_body(typed), now);
}

SignedRequest SlackWorkspace::sign_body(std::string body, crdt::WallTime now) {
  const auto second = std::chrono::floor<std::chrono::seconds>(now.time_since_epoch());
  const std::string timestamp = std::to_string(second.count());
  std::string signature = signer_.sign(timestamp, body);
  return {std::move(body), timestamp, std::move(signature)};
}

std::string SignedRequest::path() const {
  if (body.starts_with('{')) return std::string(kEventsPath);
  return std::string(body.starts_with("payload=") ? kInteractionsPath : kCommandsPath);
}

std::string SignedRequest::content_type() const {
  return body.starts_with('{') ? "application/json" : "application/x-www-form-urlencoded";
}

crdt::RequestId SlackWorkspace::request_id(std::uint64_t trigger) {
  return crdt::request_id_of({kApp, kTeam, std::to_string(trigger)});
}

std::string SlackWorkspace::document_key(std::string_view channel) {
  return documents::kIncident.key(crdt::concat(kTeam, "/", channel));
}

ReplyKind SlackWorkspace::classify_reply(int status, std::string_view body) {
  return status == 200 ? read_reply(body).kind : ReplyKind::kRefused;
}

std::optional<std::string> SlackWorkspace::added_label(std::string_view body) {
  return read_reply(body).added_label;
}

std::vector<std::string> SlackWorkspace::offered_commands(std::string_view body) {
  std::vector<std::string> commands;
  const nlohmann::json reply = parse_json(body).value_or(nullptr);
  for (const nlohmann::json& block : child(reply, "blocks")) {
    for (const nlohmann::json& element : child(block, "elements")) {
      const nlohmann::json value = parse_json(string_at(element, "value")).value_or(nullptr);
      if (member(value, "run") != nullptr) commands.push_back(string_at(value, "run"));
    }
  }
  return commands;
}

}  // namespace slack::fake
