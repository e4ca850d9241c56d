#include "slack/workspace/direct_pages/provider.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <utility>

#include "slack/base/ids/person_id.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/markup/mrkdwn.h"
#include "slack/domain/incident/model/audience.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/domain/incident/vocabulary/channel_key.h"
#include "slack/domain/oncall/maintenance.h"
#include "slack/runtime/feature/packed.h"
#include "slack/workspace/feature/slack_services.h"
#include "slack/workspace/outbound/arguments.h"
#include "slack/workspace/outbound/block_kit.h"
#include "slack/workspace/users/lookup.h"
#include "slack/workspace/view/message.h"

namespace slack::direct_pages {
namespace {

using oncall::Notification;

// Where a direct message is. It is stored as the message's external id.
struct DirectMessage {
  std::string installation;
  std::string channel;
  std::string ts;

  static auto fields(auto& self) { return std::tie(self.installation, self.channel, self.ts); }
};

std::string read_no_address(const ValueReader& value) {
  if (value.json() != true) value.fail("expected true");
  return {};
}

MessageText direct_text_of(const Notification& notification) {
  incident::ReplyBuilder out;
  for (const std::string& line : notification.markup) {
    const bool is_title = !notification.is_notice() && &line == &notification.markup.front();
    out.line(is_title ? "📟 " + line : line);
  }
  const auto is_of_first = [&](const Notification::Subject& subject) {
    return subject.incident == notification.subjects.front().incident;
  };
  if (!notification.channel.empty() && std::ranges::all_of(notification.subjects, is_of_first))
    out.last_line("The incident is in " + incident::channel_mention(notification.channel) + '.');
  if (notification.is_notice() && !notification.incident_url.empty())
    out.last_line('<' + escape(notification.incident_url) + "|Open the console>");
  for (const std::string& ending : notification.endings) out.line(ending);
  const Message message = incident::to_message(out.finish());
  if (!notification.can_acknowledge() || !notification.endings.empty())
    return {message.fallback, to_json(message.blocks)};
  nlohmann::json buttons = nlohmann::json::array();
  const auto add_button = [&](std::string_view label, const std::string& command) {
    const std::string verb = command.substr(0, command.find(' '));
    buttons.push_back(kit::button(label, std::string(kAcknowledgeAction) + verb));
    buttons.back()["value"] = (command.empty() ? "" : command + ':') + notification.token;
  };
  add_button(notification.action_label(), "");
  buttons.back()["style"] = "primary";
  if (!notification.subjects.empty()) {
    add_button("Snooze 30 min", "snooze 30m");
    add_button("Escalate", "escalate");
  }
  if (notification.is_back)
    add_button("Hold for " + incident::duration_text(oncall::kReturnedAlertHold), "hold");
  nlohmann::json blocks = kit::message_blocks(message.blocks);
  blocks.push_back(kit::actions(std::move(buttons)));
  return {message.fallback, json_text(blocks)};
}

// Prefers the workspace of the incident's channel.
CallTarget direct_target_of(FeatureContext& context, const Notification& notification) {
  return {notification.channel.empty() ? users::installation_for(context, notification.user)
                                       : notification.installation,
          kPostMessage, notification.user};
}

oncall::SendResult read_slack_result(const ApiOutcome& outcome) {
  if (outcome.verdict == ApiVerdict::kDone) return {};
  if (outcome.transient()) return {"Slack is not answering"};
  return {"Slack answered " + outcome.error, outcome.verdict == ApiVerdict::kRefused};
}

// A notice can be for a channel of which the app is not yet a member.
void post_or_join(FeatureContext& context, const CallTarget& target, const std::string& channel,
                  const std::string& arguments,
                  const std::function<void(const ApiOutcome&)>& on_outcome) {
  context.slack().call_soon(target, arguments, [=, &context](const ApiOutcome& outcome) {
    if (outcome.error != "not_in_channel") return on_outcome(outcome);
    const auto on_joined = [=, &context](const ApiOutcome& joined) {
      if (joined.verdict != ApiVerdict::kDone) return on_outcome(joined);
      context.slack().call_soon(target, arguments, on_outcome);
    };
    context.slack().call_soon({target.installation, kJoinChannel}, channel_arguments(channel),
                              on_joined);
  });
}

void send_direct_message(FeatureContext& context, const Notification& notification,
                         oncall::OnSendResult on_result) {
  const std::string cause = (notification.is_notice() ? notification.notice : "page") + '-' +
                            to_string(context.unique_id());
  const CallTarget target = direct_target_of(context, notification);
  if (!notification.subjects.empty() && context.must_probe(kSlackServer)) {
    return context.slack().call_soon(
        {target.installation, kTestAuth}, "{}", [on_result](const ApiOutcome& outcome) {
          on_result(outcome.transient() ? read_slack_result(outcome)
                                        : oncall::SendResult{std::string(kAwaitsOtherPeers)});
        });
  }
  const auto on_outcome = [installation = target.installation,
                           is_channel = !PersonId(notification.user).is_person(),
                           is_only_workspace = incident::serves_one_workspace(context.settings()),
                           on_result = std::move(on_result)](const ApiOutcome& outcome) {
    oncall::SendResult result = read_slack_result(outcome);
    // Retries for a channel that the app cannot use would slow down pages.
    result.permanent |= is_channel && !result.error.empty() && !outcome.transient();
    // With several workspaces, another peer may know the user's.
    result.is_final = is_only_workspace && outcome.error == "channel_not_found";
    const DirectMessage sent{installation, string_at(outcome.json(), "channel"),
                             posted_ts(outcome.body)};
    if (!sent.channel.empty() && !sent.ts.empty()) result.external_id = pack(sent);
    on_result(result);
  };
  post_or_join(context, target, notification.user,
               post_arguments(notification.user, direct_text_of(notification), cause), on_outcome);
}

bool revise_direct_message(FeatureContext& context, const Notification& notification,
                           const std::string& external_id, oncall::OnSendResult on_result) {
  const auto sent = unpack<DirectMessage>(external_id);
  return context.slack().call({sent.installation, kUpdateMessage},
                              update_arguments(sent.channel, sent.ts, direct_text_of(notification)),
                              [on_result = std::move(on_result)](const ApiOutcome& outcome) {
                                oncall::SendResult result = read_slack_result(outcome);
                                result.permanent |= outcome.verdict == ApiVerdict::kNoMessage ||
                                                    outcome.verdict == ApiVerdict::kImmutable;
                                on_result(result);
                              });
}

}  // namespace

oncall::Provider provider() {
  return {.name = oncall::kDirectMessages,
          .read_address = read_no_address,
          .is_available = [](FeatureContext& context) { return context.slack().calls_slack(); },
          .send = send_direct_message,
          .failure_grace = std::chrono::seconds(5),  // Slack's outages are rarely brief.
          .revise = revise_direct_message};
}

SlackSample sample_of_page() {
  return {
      "page", [](FeatureContext&) {
        constexpr std::size_t kTokenChars = 1'000;  // That of a bundle of many pages.
        return kit::message(direct_text_of({.subjects = {{}},
                                            .token = std::string(kTokenChars, 'a'),
                                            .markup = std::vector(40, escape(sample_text(400)))}));
      }};
}

}  // namespace slack::direct_pages
