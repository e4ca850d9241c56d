#include "slack/workspace/chat/notify/message_fetcher.h"

#include <nlohmann/json.hpp>

#include "slack/base/json/json_reader.h"
#include "slack/base/markup/mrkdwn.h"
#include "slack/domain/incident/change/apply.h"
#include "slack/domain/incident/change/task_commands.h"
#include "slack/domain/incident/model/messages.h"
#include "slack/domain/incident/render/moments.h"
#include "slack/domain/incident/settings/store.h"
#include "slack/workspace/feature/slack_services.h"
#include "slack/workspace/inbound/events.h"
#include "slack/workspace/outbound/arguments.h"
#include "slack/workspace/view/message_content.h"

namespace slack::chat {
namespace {

// If Slack refuses, `message` has no text, and the task or the timeline gets only a link.
void use_message(const Handle& handle, const ChannelId& channel, const TrackedMessage& tracked,
                 const UserMessage& message, bool deleted) {
  FeatureContext& context = handle.context;
  if (!tracked.task_for.empty() && !deleted) {
    const Situation situation = situation_of(context, handle.id, settings_of(context));
    const RequestOrigin origin{crdt::request_id_of({"reaction", channel.channel, message.ts}),
                               tracked.task_for, context.slack_time()};
    const auto refusal = commit_draft(context, situation, origin, [&](Draft& draft) {
      add_message_task(draft, channel.channel, message);
    });
    if (refusal) context.warn("a reaction added no task to " + handle.id.name());
    if (!refusal) set_reaction(context, channel, message.ts, kTaskAddedEmoji, true);
  }
  MessageContent content = content_of(message);
  content.deleted = deleted;
  context.update(handle.id.incident_key(), context.slack_time(), [&](crdt::Edit& edit) {
    if (!tracked.task_for.empty()) edit.remove(task_request_path(message.ts));
    if (tracked.pinned) store_content(edit, message.ts, content);
  });
}

}  // namespace

void set_reaction(FeatureContext& context, const ChannelId& channel, const std::string& ts,
                  const char* emoji, bool present) {
  context.slack().call_soon({channel.installation, present ? kAddReaction : kRemoveReaction},
                            reaction_arguments(channel.channel, ts, emoji),
                            [](const ApiOutcome&) {});
}

std::string message_task_id(std::string_view channel, std::string_view ts) {
  return task_id(message_request_id(channel, ts));
}

void add_message_task(Draft& draft, const std::string& channel, const UserMessage& message) {
  const MessageContent content = content_of(message);
  const std::string url = escape(permalink(kSlackUrl, channel, message.ts, content.thread_ts));
  const std::string text = content.text.empty() ? "Follow up on <" + url + "|this message>"
                                                : content.text + " (<" + url + "|message>)";
  add_task(draft, {text}, message_task_id(channel, message.ts));
}

void plan_fetches(Turn& turn) {
  if (!turn.incident.channel) return;
  for (const TrackedMessage& tracked : read_messages(turn.document)) {
    if (tracked.task_for.empty() && (!tracked.pinned || tracked.content)) continue;
    const ChannelId channel = turn.address();
    const auto on_result = [handle = turn.handle, channel, tracked](const ApiOutcome& outcome) {
      if (outcome.transient() || outcome.verdict == ApiVerdict::kNoAccess) return;
      UserMessage message = read_message(child(outcome.json(), "message"));
      message.ts = tracked.ts;
      use_message(handle, channel, tracked, message, outcome.verdict == ApiVerdict::kNoMessage);
    };
    turn.propose("fetch", kGetReactions, {pin_arguments(channel.channel, tracked.ts), on_result});
  }
}

}  // namespace slack::chat
