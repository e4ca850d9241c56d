#include "slack/workspace/selftest/arrivals.h"

#include <nlohmann/json.hpp>

#include "slack/base/ids/person_id.h"
#include "slack/base/json/json_reader.h"
#include "slack/domain/incident/settings/store.h"
#include "slack/runtime/feature/refusal.h"
#include "slack/workspace/inbound/socket_mode.h"
#include "slack/workspace/outbound/arguments.h"
#include "slack/workspace/outbound/block_kit.h"
#include "slack/workspace/outbound/reply.h"
#include "slack/workspace/selftest/scratch_incident.h"
#include "slack/workspace/selftest/step.h"
#include "slack/workspace/view/menus.h"

namespace slack::selftest {
namespace {

std::string action_of_run(const Run& run) { return std::string(kActionPrefix) + run.plan.id; }

// Returns the note that has the channel's id, or "".
std::string_view place_of_channel(const Run& run, const std::string& channel) {
  for (const char* place : {kPublicNote, kPrivateNote, kDirectNote}) {
    if (!channel.empty() && run.note(place) == channel) return place;
  }
  return {};
}

// Returns the subscription that has delivered the event, or "" if it is not about the run. What the
// person writes to the app directly is not.
std::string subscription_of(const EventCallback& callback, const Run& run) {
  const nlohmann::json event = parse_json(callback.event_json).value_or(nullptr);
  const std::string_view place = place_of_channel(
      run, string_at(event.contains("item") ? child(event, "item") : event, "channel"));
  const bool is_message = callback.event_type == "message";
  if (place == kDirectNote) return is_message && event.contains("bot_id") ? "message.im" : "";
  if (place.empty()) return "";
  if (!is_message) return callback.event_type;
  return place == kPublicNote ? "message.channels" : "message.groups";
}

void record_arrival(FeatureContext& context, const Run& run, std::string_view step) {
  if (run.state_of(step) == StepState::kPending) store_result(context, run.plan.id, step, passed());
}

OnCallResult recorder_of_call(FeatureContext& context, const Run& run, std::string_view method) {
  return [&context, id = run.plan.id, method](const ApiOutcome& outcome) {
    store_result(context, id, method, result_of_call(method, outcome));
  };
}

// The production form for declaring an incident. Its submission comes back here instead.
nlohmann::json test_form_of(FeatureContext& context, const Run& run, const std::string& user,
                            std::string_view advice) {
  const incident::FormChoices choices =
      incident::read_form_choices(context, user, oncall::OnCallSetup(context).admits(user));
  nlohmann::json view =
      incident::draw_form({.kind = incident::FormKind::kDeclare},
                          declaration_inputs(choices, {{"title", "Self-test"}, {"place", "new"}}),
                          incident::settings_of(context), choices);
  view["blocks"].insert(view["blocks"].begin(), kit::section(advice));
  view["callback_id"] = action_of_run(run);
  view["title"] = kit::text("Self-test");
  view["submit"] = kit::text("Submit");
  return view;
}

void open_test_form(FeatureContext& context, const Run& run, const SlashCommand& sender) {
  const auto update = [&context, run, sender](const ApiOutcome& opened) {
    recorder_of_call(context, run, kOpenView)(opened);
    if (opened.verdict != ApiVerdict::kDone) return;
    context.slack().call_soon(
        {sender.installation(), kUpdateView},
        view_arguments("view_id", string_at(child(opened.json(), "view"), "id"),
                       test_form_of(context, run, sender.user_id,
                                    "Press Submit. It declares no incident and pages nobody.")),
        recorder_of_call(context, run, kUpdateView));
  };
  context.slack().call_soon(
      {sender.installation(), kOpenView},
      view_arguments("trigger_id", sender.trigger_id,
                     test_form_of(context, run, sender.user_id, "This form declares no incident.")),
      update);
}

StepResult result_of_rejection(const std::string& peer, std::string_view target,
                               const Rejection& rejection) {
  const std::string reason = "Slack's request to " +
                             reason_in(target.substr(0, target.find('?')), {}) +
                             " has reached the peer " + peer +
                             ", which refused it: " + reason_in(rejection.reason, {}) + '.';
  if (rejection.verdict == Verdict::kForged) {
    return failed(reason,
                  "The signing secret is wrong. Copy it from Basic Information at "
                  "api.slack.com/apps, and run `muster settings set slack "
                  "signing_secret_file=-`. If a peer's file names a secret, replace that one.");
  }
  if (rejection.verdict == Verdict::kStale || rejection.verdict == Verdict::kFuture)
    return failed(reason, "Correct the clock of that peer.");
  if (rejection.verdict)
    return failed(reason, "Make the proxy pass on the headers that begin with X-Slack, unchanged.");
  return failed(
      reason,
      "The request address is wrong. At api.slack.com/apps, each Request URL must lead to "
      "a peer's Slack listener and end in /slack/events, /slack/commands or "
      "/slack/interactions. With Socket Mode, turn that on there instead.");
}

}  // namespace

bool concerns(const Request& request, const Run& run) {
  if (const auto* event = std::get_if<EventCallback>(&request))
    return !subscription_of(*event, run).empty();
  if (const auto* view = std::get_if<ViewSubmission>(&request))
    return view->callback_id == action_of_run(run);
  const SlashCommand* command = command_in(request);
  const std::string_view place =
      command == nullptr ? "" : place_of_channel(run, command->channel_id);
  // The test may tell the person to connect their profile.
  return !place.empty() && place != kDirectNote && command->command != "/persona";
}

Outcome take_request(FeatureContext& context, const Request& request, const Run& run) {
  if (const auto* event = std::get_if<EventCallback>(&request)) {
    record_arrival(context, run, std::string(kEventStepPrefix) + subscription_of(*event, run));
    return {};
  }
  if (std::holds_alternative<ViewSubmission>(request)) {
    record_arrival(context, run, kFormStep);
    return {};
  }
  if (const auto* press = std::get_if<ButtonPress>(&request)) {
    record_arrival(context, run, kButtonStep);
    if (press->action_id != action_of_run(run))
      return {.reply = plain_message("This is only a test, so the button does nothing.")};
    open_test_form(context, run, press->command);
    return {};
  }
  if (std::holds_alternative<Shortcut>(request)) {
    record_arrival(context, run, kShortcutStep);
    return {.reply = plain_message("The shortcut has arrived.")};
  }
  const auto& command = std::get<SlashCommand>(request);
  record_arrival(context, run, kCommandStep);
  if (!command.response_url.empty()) {
    context.slack().call_soon(
        {.installation = command.installation(), .method = kRespond, .url = command.response_url},
        response_arguments(to_ephemeral_json(plain_message("A later reply works too.")), false),
        recorder_of_call(context, run, kRespond));
  }
  return {.reply =
              plain_message("The command has arrived. In this channel, it does nothing else.")};
}

// Anyone can send a request that is refused, so one counts only if it knows a channel of the run.
void take_arrival(FeatureContext& context, const Arrival& arrival, const Run& run) {
  const auto names = [&](const char* place) {
    return !run.note(place).empty() && arrival.body.contains(run.note(place));
  };
  if (!names(kPublicNote) && !names(kPrivateNote)) return;
  if (arrival.is_envelope) record_arrival(context, run, kOpenConnection);
  if (arrival.rejection == nullptr || run.state_of(kRequestsStep) == StepState::kFailed) return;
  store_result(
      context, run.plan.id, kRequestsStep,
      result_of_rejection(context.peer_names().front(), arrival.target, *arrival.rejection));
}

MessageText instructions_for(const Run& run) {
  const std::string heading = PersonId(run.plan.user).mention() + ", please do three things here:";
  nlohmann::json blocks = kit::message_blocks(
      {{BlockKind::kSection,
        heading + "\n1. Type `/ir help`, or your own name for that command."
                  "\n2. Press *Open the form* below, and then *Submit*."
                  "\n3. Open this message's menu, and choose the shortcut *Add to timeline*."}});
  blocks.push_back(
      kit::actions(nlohmann::json::array({kit::button("Open the form", action_of_run(run))})));
  blocks.back()["elements"][0]["value"] = run.plan.id;
  return {heading, json_text(blocks)};
}

}  // namespace slack::selftest
