#include "slack/workspace/inbound/interaction.h"

#include <nlohmann/json.hpp>
#include <string>
#include <utility>

#include "slack/base/ids/slack_id.h"
#include "slack/base/json/json_reader.h"
#include "slack/workspace/inbound/events.h"
#include "slack/workspace/inbound/slash_command.h"

namespace slack {
namespace {

using nlohmann::json;

std::string id_in(const json& payload, std::string_view name) {
  return string_at(child(payload, name), "id");
}

SlashCommand sender_of(const json& payload, std::string_view text, crdt::WallTime signed_at) {
  SlashCommand command;
  command.team_id = id_in(payload, "team");
  command.enterprise_id = id_in(payload, "enterprise");
  command.is_enterprise_install =
      true_at(payload, "is_enterprise_install") && !command.enterprise_id.empty();
  command.channel_id = id_in(payload, "channel");
  command.user_id = id_in(payload, "user");
  command.user_name = string_at(child(payload, "user"), "username");
  command.command = kCommandName;
  command.signed_at = signed_at;
  command.trigger_id = string_at(payload, "trigger_id");
  command.response_url = string_at(payload, "response_url");
  command.channel_name = string_at(child(payload, "channel"), "name");
  // An organization-wide app gets no team. In a channel, the user's can be an outsider's.
  const bool own_user = string_at(payload, "type") == "shortcut" ||
                        string_at(child(payload, "view"), "type") == "home";
  if (command.team_id.empty() && own_user)
    command.team_id = string_at(child(payload, "user"), "team_id");
  // A retry repeats all of the payload.
  command.id = crdt::request_id_of(
      {string_at(payload, "api_app_id"), command.installation(),
       command.trigger_id.empty() ? text : std::string_view(command.trigger_id)});
  return command;
}

Surface surface_of(const json& payload) {
  if (const json& view = child(payload, "view"); view.is_object()) {
    return string_at(view, "type") == "home" ? Surface::kHome : Surface::kModal;
  }
  return true_at(child(payload, "container"), "is_ephemeral") ? Surface::kEphemeral
                                                              : Surface::kMessage;
}

Request parse_shortcut(const json& payload, SlashCommand command) {
  const bool has_channel = !command.channel_id.empty();
  if (!is_slack_id(command.installation()) || !is_slack_id(command.user_id) ||
      (has_channel && !is_slack_id(command.channel_id))) {
    return UnknownEvent{string_at(payload, "type")};
  }
  return Shortcut{std::move(command), string_at(payload, "callback_id"),
                  read_message(child(payload, "message"))};
}

}  // namespace

Request parse_interaction(std::string_view text, crdt::WallTime signed_at) {
  const auto payload = parse_json(text);
  if (!payload || !payload->is_object()) {
    return Rejection{400,
                     "the payload " + json_limit_exceeded(text).value_or("is not a JSON object")};
  }
  std::string type = string_at(*payload, "type");
  SlashCommand command = sender_of(*payload, text, signed_at);
  if (type == "shortcut" || type == "message_action") {
    return parse_shortcut(*payload, std::move(command));
  }
  const json& view = child(*payload, "view");
  const bool in_view =
      view.is_object() && is_slack_id(command.installation()) && is_slack_id(command.user_id);
  if (in_view) command.channel_id.clear();
  if (type == "view_submission" && in_view) {
    return ViewSubmission{std::move(command), string_at(view, "callback_id"),
                          string_at(view, "private_metadata"),
                          child(child(view, "state"), "values").dump()};
  }
  const json& actions = child(*payload, "actions");
  if (type != "block_actions" || !actions.is_array() || actions.empty()) {
    return UnknownEvent{std::move(type)};
  }
  command.text = string_at(actions.front(), "value");
  ButtonPress press{std::move(command), string_at(actions.front(), "block_id"),
                    string_at(actions.front(), "action_id"), string_at(view, "id"),
                    surface_of(*payload)};
  if (press.block_id.empty()) return UnknownEvent{std::move(type)};
  if (auto rejection = in_view ? std::nullopt : validate_ids(press.command)) {
    if (press.command.text.empty()) return UnknownEvent{std::move(type)};
    return *std::move(rejection);
  }
  return press;
}

}  // namespace slack
