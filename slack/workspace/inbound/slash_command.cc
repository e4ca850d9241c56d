#include "slack/workspace/inbound/slash_command.h"

#include <utility>

#include "crdt/base/injected_bugs.h"
#include "slack/base/ids/slack_id.h"

namespace slack {

std::optional<Rejection> validate_ids(const SlashCommand& command) {
  if (!is_slack_id(command.installation())) return Rejection{400, "the form has no valid team_id"};
  if (!is_slack_id(command.channel_id)) return Rejection{400, "the form has no valid channel_id"};
  if (!is_slack_id(command.user_id)) return Rejection{400, "the form has no valid user_id"};
  return std::nullopt;
}

Request parse_slash_command(const FieldReader& field, crdt::WallTime signed_at,
                            std::string_view delivery_id) {
  const auto text = [&](std::string_view name) { return std::string(field(name)); };
  SlashCommand command{
      text("team_id"),     text("enterprise_id"), field("is_enterprise_install") == "true",
      text("channel_id"),  text("user_id"),       text("user_name"),
      text("command"),     text("text"),          signed_at,
      crdt::RequestId{},   text("trigger_id"),    text("response_url"),
      text("channel_name")};
  if (!command.command.starts_with('/')) return Rejection{400, "the form has no valid command"};
  if (auto rejection = validate_ids(command)) return *std::move(rejection);
  const bool unnamed = crdt::injected(crdt::Bug::kNamedBySignature);
  const std::string_view trigger = unnamed ? std::string_view() : field("trigger_id");
  command.id = crdt::request_id_of(
      {field("api_app_id"), command.installation(), trigger.empty() ? delivery_id : trigger});
  return command;
}

}  // namespace slack
