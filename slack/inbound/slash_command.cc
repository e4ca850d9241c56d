#include "slack/inbound/slash_command.h"

#include <algorithm>
#include <utility>

#include "crdt/base/injected_bugs.h"
#include "slack/text/ascii.h"
#include "slack/text/typed_text.h"

namespace slack {

bool is_slack_id(std::string_view id) {
  return !id.empty() && id.size() <= kSlackIdCharsMax &&
         std::all_of(id.begin(), id.end(), [](char c) {
           return is_letter(c) || is_digit(c) || c == '-' || c == '_' || c == '.';
         });
}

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

crdt::Result<std::string> parse_id(std::string_view text, std::string_view kinds) {
  text = trim_typed(text);
  std::string id(text);
  for (char& c : id) c = is_lower(c) ? static_cast<char>(c - 'a' + 'A') : c;
  const bool is_word = id != text && std::none_of(id.begin(), id.end(), is_digit);
  if (id.size() >= 2 && id.size() <= kSlackIdCharsMax && !is_word &&
      kinds.find(id.front()) != std::string_view::npos &&
      std::all_of(id.begin(), id.end(), [](char c) { return is_upper(c) || is_digit(c); })) {
    return {boost::system::in_place_value, std::move(id)};
  }
  return crdt::Error(quote_typed(text) + " is not a Slack id such as " +
                     std::string(kinds.substr(0, 1)) + "012AB3CD");
}

}  // namespace slack
