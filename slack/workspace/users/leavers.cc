#include "slack/workspace/users/leavers.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "slack/base/ids/slack_id.h"
#include "slack/base/json/json_reader.h"
#include "slack/domain/oncall/setup.h"
#include "slack/runtime/feature/sign_in.h"
#include "slack/workspace/outbound/reply.h"
#include "slack/workspace/users/lookup.h"

namespace slack {
namespace {

constexpr std::string_view kLeaverRefusal =
    "Your Muster account is deactivated, so nothing was done. If that is a mistake, ask a Muster "
    "operator.";

struct ActingUser {
  ReplyTarget at;
  bool expects_reply = true;
};

std::optional<ActingUser> acting_user_of(const Request& request) {
  if (const SlashCommand* command = command_in(request))
    return ActingUser{{command->installation(), command->channel_id, command->user_id}};
  const auto* callback = std::get_if<EventCallback>(&request);
  if (callback == nullptr) return std::nullopt;
  const std::string& type = callback->event_type;
  const bool is_text = type == "app_mention" || type == "message";
  if (!is_text && type != "app_home_opened" && !type.starts_with("reaction_") &&
      !type.starts_with("pin_"))
    return std::nullopt;
  const nlohmann::json event = parse_json(callback->event_json).value_or(nullptr);
  if (type == "message" && string_at(event, "channel_type") != "im") return std::nullopt;
  return ActingUser{{callback->tenant().installation(), string_at(event, "channel"),
                     string_at(event, "user"), string_at(event, "thread_ts")},
                    is_text && !event.contains("edited")};
}

}  // namespace

bool end_sign_ins_of_leaver(FeatureContext& context, const nlohmann::json& user) {
  const bool deactivated = true_at(user, "deleted");
  const std::string id = string_at(user, "id");
  if (!is_slack_id(id) || !(deactivated || true_at(user, "is_restricted"))) return true;
  const std::string key = sign_in_key_of(id);
  const auto document = context.copy_of(key);
  if (!document) return false;
  const auto has_member = [&](SignInKind kind) {
    return std::ranges::any_of(list_sessions(*document, context.slack_time(), kind),
                               [](const SignIn& one) { return !one.caller.guest; });
  };
  const bool affected = deactivated
                            ? !document->empty()
                            : has_member(SignInKind::kSession) || has_member(SignInKind::kLink);
  return !affected || context.update(key, context.slack_time(), revoke_sign_ins);
}

std::optional<Outcome> refuse_leaver(FeatureContext& context, const Request& request) {
  const auto actor = acting_user_of(request);
  if (!actor || !oncall::OnCallSetup(context).is_deactivated(actor->at.user)) return std::nullopt;
  if (!actor->expects_reply) return Outcome();
  // The event about a reactivation in Slack may have been lost.
  if (context.slack().calls_slack())
    users::lookup(context, {actor->at.installation, actor->at.user},
                  [](const users::LookupResult&) {});
  Outcome outcome{.reply = plain_message(kLeaverRefusal)};
  if (command_in(request) == nullptr || actor->at.channel.empty()) outcome.reply_to = actor->at;
  return outcome;
}

}  // namespace slack
