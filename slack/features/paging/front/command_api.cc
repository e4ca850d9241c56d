#include "slack/features/paging/front/command_api.h"

#include <nlohmann/json.hpp>

#include "slack/base/markup/markup.h"
#include "slack/domain/alert/after_answer.h"
#include "slack/domain/incident/change/answer_changes.h"
#include "slack/domain/incident/settings/store.h"
#include "slack/domain/people/people.h"
#include "slack/features/paging/front/contact_api.h"

namespace slack::paging {

crdt::Result<std::string> command_text_in(const RouteRequest& request) {
  return parse_input(request.body, [](const ValueReader& body) {
    body.expect_keys({"text"});
    return markup_from_plain(body["text"].text(1, kAlertCommandCharsMax));
  });
}

Settings settings_for(FeatureContext& context, const Caller& caller) {
  Settings settings = settings_of(context);
  if (caller.role == Role::kOperator) settings.declare = settings.resolve = Permission();
  return settings;
}

crdt::RequestId command_id_in(const OnCallRequest& call) {
  const RouteRequest& request = call.request;
  if (request.idempotency_key.empty()) return call.context.unique_id();
  return crdt::request_id_of(
      {call.caller.actor(), request.idempotency_key, request.parts.at(0), request.body});
}

alerts::AlertRequest request_of(const OnCallScope& call, const Settings& settings,
                                const crdt::RequestId& id) {
  const Caller& caller = call.caller;
  Tenant tenant{caller.team, caller.enterprise};
  tenant.organization_wide =
      !caller.user.empty() && call.context.installation_of(tenant) != caller.team;
  return {call.context, settings, caller.actor(), id, std::move(tenant)};
}

std::string named_reply(FeatureContext& context, const alerts::AlertReply& reply) {
  users::NameCache names(context);
  return to_plain_reply(reply.text, [&names](std::string_view user) { return names(user); });
}

RouteResponse reply_response(FeatureContext& context, const alerts::AlertReply& reply) {
  const std::string text = named_reply(context, reply);
  nlohmann::json body{{reply.is_refused ? "error" : "reply", text}};
  if (!reply.offers.empty()) body["buttons"] = buttons_json(reply.offers);
  if (reply.is_refused)
    return json_response(body, reply.text == alerts::kAlertNotStored ? 503 : 422);
  body["changed"] = reply.changed;
  if (reply.incident) body["incident"] = reply.incident->name();
  return json_response(body);
}

RouteResponse post_own_command(const OnCallRequest& call) {
  const auto user = own_user_in(call);
  if (!user) return user.error();
  const auto text = command_text_in(call.request);
  if (!text) return error_response(400, text.error().message);
  const Settings settings = settings_for(call.context, call.caller);
  const alerts::AlertRequest request = request_of(call, settings, command_id_in(call));
  const Command command = alerts::parse_answer(request, *text);
  const auto* snooze = std::get_if<Snooze>(&command);
  if (snooze != nullptr && snooze->subject == Snooze::Subject::kReminders)
    return error_response(422, "reminders belong to an incident; send this to its commands");
  if (!is_answer(command)) {
    return error_response(
        422,
        "expected ack, unack, snooze 30m, escalate, escalate to NAME, reassign "
        "NAME or cancel page, with the NAME of a person, policy, schedule or service");
  }
  const alerts::PageFilter is_own = alerts::pages_of(call.context, *user);
  const auto is_for_self = [&](const Home&, const Page&) { return request.actor == *user; };
  const std::set<Home> homes = homes_to_answer(call.directory, *user, command);
  const auto done = answer_pages_in(request, homes, is_own, command, is_for_self);
  if (!done) note_idle_answer(request, homes, is_own, command);
  alerts::AlertReply reply = done.value_or(alerts::AlertReply{std::string(alerts::kNoOwnPage)});
  add_still_ringing(reply, call.context, call.directory, request.actor);
  return reply_response(call.context, reply);
}

}  // namespace slack::paging
