#include "slack/inbound/interaction.h"

#include <nlohmann/json.hpp>
#include <string>
#include <utility>

#include "slack/inbound/slash_command.h"
#include "slack/text/json_reader.h"

namespace slack {
namespace {

using nlohmann::json;

std::string id_in(const json& payload, std::string_view name) {
  const json* found = member(payload, name);
  return found == nullptr ? std::string() : string_at(*found, "id");
}

}  // namespace

Request parse_interaction(std::string_view text, crdt::WallTime signed_at) {
  const auto payload = parse_json(text);
  if (!payload || !payload->is_object()) return Rejection{400, "the payload is no JSON object"};
  std::string type = string_at(*payload, "type");
  const json* actions = member(*payload, "actions");
  const bool pressed =
      type == "block_actions" && actions != nullptr && actions->is_array() && !actions->empty();
  if (!pressed) return UnknownEvent{std::move(type)};

  ButtonPress press;
  press.block_id = string_at(actions->front(), "block_id");
  press.action_id = string_at(actions->front(), "action_id");
  SlashCommand& command = press.command;
  command.text = string_at(actions->front(), "value");
  command.team_id = id_in(*payload, "team");
  command.enterprise_id = id_in(*payload, "enterprise");
  command.is_enterprise_install =
      true_at(*payload, "is_enterprise_install") && !command.enterprise_id.empty();
  command.channel_id = id_in(*payload, "channel");
  command.user_id = id_in(*payload, "user");
  if (const json* user = member(*payload, "user")) command.user_name = string_at(*user, "username");
  command.command = kCommandName;
  command.signed_at = signed_at;
  if (press.block_id.empty()) return UnknownEvent{std::move(type)};
  if (auto rejection = validate_ids(command)) {
    // An action outside a channel, such as a menu in a modal, is acknowledged.
    if (command.text.empty()) return UnknownEvent{std::move(type)};
    return *std::move(rejection);
  }
  // A retry repeats all of the payload.
  const std::string trigger = string_at(*payload, "trigger_id");
  command.id = crdt::request_id_of({string_at(*payload, "api_app_id"), command.installation(),
                                    trigger.empty() ? text : std::string_view(trigger)});
  return press;
}

}  // namespace slack
