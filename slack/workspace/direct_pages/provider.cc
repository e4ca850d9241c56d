#include "slack/workspace/direct_pages/provider.h"

#include <nlohmann/json.hpp>
#include <utility>

#include "slack/base/json/json_reader.h"
#include "slack/domain/incident/model/audience.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/domain/incident/vocabulary/channel_key.h"
#include "slack/domain/people/people.h"
#include "slack/workspace/feature/slack_services.h"
#include "slack/workspace/outbound/block_kit.h"
#include "slack/workspace/view/message.h"

namespace slack::direct_pages {
namespace {

using oncall::Notification;

std::string read_no_address(const ValueReader& value) {
  if (value.json() != true) value.fail("expected true");
  return {};
}

MessageText direct_text_of(const Notification& notification) {
  incident::ReplyBuilder out;
  for (const std::string& line : notification.markup) {
    const bool is_title = !notification.is_handoff && &line == &notification.markup.front();
    out.line(is_title ? "📟 " + line : line);
  }
  if (notification.subjects.size() == 1 && !notification.channel.empty())
    out.last_line("The incident is in " + incident::channel_mention(notification.channel) + '.');
  const Message message = incident::to_message(out.finish());
  if (notification.is_handoff) return {message.fallback, to_json(message.blocks)};
  nlohmann::json buttons = nlohmann::json::array();
  const auto add_button = [&](std::string_view label, const std::string& command) {
    const std::string verb = command.substr(0, command.find(' '));
    buttons.push_back(kit::button(label, std::string(kAcknowledgeAction) + verb));
    buttons.back()["value"] = (command.empty() ? "" : command + ':') + notification.token;
  };
  add_button("Acknowledge", "");
  buttons.back()["style"] = "primary";
  if (!notification.subjects.empty()) {
    add_button("Snooze 30 min", "snooze 30m");
    add_button("Escalate", "escalate");
  }
  nlohmann::json blocks = kit::message_blocks(message.blocks);
  blocks.push_back(kit::actions(std::move(buttons)));
  return {message.fallback, json_text(blocks)};
}

// Prefers the workspace of the incident's channel.
CallTarget direct_target_of(FeatureContext& context, const Notification& notification) {
  CallTarget target{std::string(incident::kDefaultWorkspace), kPostMessage, notification.user};
  const AppSettings& settings = context.settings();
  if (!notification.channel.empty()) {
    target.installation = notification.installation;
  } else if (const auto known = users::find_person_entries(context, notification.user);
             !known.empty()) {
    target.installation = known.begin()->second.installation;
  } else if (incident::serves_one_workspace(settings) && !settings.workspaces.empty()) {
    target.installation = *settings.workspaces.begin();
  }
  return target;
}

oncall::SendResult read_slack_result(const ApiOutcome& outcome) {
  if (outcome.verdict == ApiVerdict::kDone) return {};
  if (outcome.transient()) return {"Slack is not answering"};
  return {"Slack answered " + outcome.error, outcome.verdict == ApiVerdict::kRefused};
}

void send_direct_message(FeatureContext& context, const Notification& notification,
                         oncall::OnSendResult on_result) {
  const std::string cause =
      (notification.is_handoff ? "handoff-" : "page-") + to_string(context.unique_id());
  context.slack().call_soon(direct_target_of(context, notification),
                            post_arguments(notification.user, direct_text_of(notification), cause),
                            [on_result = std::move(on_result)](const ApiOutcome& outcome) {
                              on_result(read_slack_result(outcome));
                            });
}

}  // namespace

oncall::Provider provider() {
  return {.name = oncall::kDirectMessages,
          .read_address = read_no_address,
          .is_available = [](FeatureContext& context) { return context.slack().calls_slack(); },
          .send = send_direct_message,
          .failure_grace = std::chrono::seconds(5)};  // Slack's outages are rarely brief.
}

}  // namespace slack::direct_pages
