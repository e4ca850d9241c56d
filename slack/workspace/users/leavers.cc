#include "slack/workspace/users/leavers.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <utility>

#include "crdt/base/lookup_table.h"
#include "slack/base/ids/slack_id.h"
#include "slack/base/json/json_reader.h"
#include "slack/domain/oncall/setup.h"
#include "slack/runtime/derived/derived.h"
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

// Every request asks this, so the answer is kept until a person or a setting changes.
bool has_user_left(FeatureContext& context, const std::string& user) {
  struct Departures {
    std::uint64_t generation = 0;
    crdt::LookupTable<std::string, std::optional<crdt::WallTime>> by_user;
  };
  auto& kept = context.decoded_values().lasting<Departures>();
  const std::uint64_t generation =
      users::generation_of_people(context) + generation_of<documents::kResponder.prefix>(context);
  if (std::exchange(kept.generation, generation) != generation) kept.by_user.clear();
  if (const auto* left = kept.by_user.find(user)) return *left && **left <= context.cluster_time();
  oncall::OnCallSetup setup(context);
  const bool has_left = setup.is_deactivated(user);
  if (!has_left && !setup.incomplete()) kept.by_user.insert(user, setup.deactivation_of(user));
  return has_left;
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
  if (!actor || !has_user_left(context, actor->at.user)) return std::nullopt;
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
