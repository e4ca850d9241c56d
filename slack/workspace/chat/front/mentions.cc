#include "slack/workspace/chat/front/mentions.h"

#include <nlohmann/json.hpp>

#include "slack/base/ids/slack_id.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/workspace/chat/front/commands.h"
#include "slack/workspace/chat/front/new_channel.h"
#include "slack/workspace/feature/slack_services.h"
#include "slack/workspace/inbound/events.h"
#include "slack/workspace/view/respond.h"

namespace slack::chat {
namespace {

// Returns what follows the app's name, if at most a greeting precedes that.
std::optional<std::string_view> text_after_name(std::string_view text, std::string_view app) {
  const std::size_t begin = text.find("<@");
  const std::size_t end = text.find('>', begin);
  if (end == std::string_view::npos) return std::nullopt;
  const std::string_view name = text.substr(begin + 2, text.find_first_of("|>", begin) - begin - 2);
  const std::string_view rest = text.substr(end + 1);
  const bool greets = !rest.empty() && is_greeting(text.substr(0, begin));
  if ((begin > 0 && !greets) || (!app.empty() && name != app)) return std::nullopt;
  return rest.substr(rest.starts_with(':') || rest.starts_with(',') ? 1 : 0);
}

// A workflow cannot be shown a private reply, so only a failure is answered, in a thread.
Outcome run_for_workflow(Session& session, std::string_view text, const UserMessage& message) {
  Outcome outcome = run_text(session, text, Source::kProgram);
  const auto reply = std::exchange(outcome.reply, std::nullopt);
  if (!reply || outcome.changes() || outcome.verb == kDeclaredElsewhereVerb ||
      !session.services().shared.calls_slack)
    return outcome;
  const SlashCommand& sender = session.sender();
  const std::string thread = message.thread_ts.empty() ? message.ts : message.thread_ts;
  session.context().slack().call_soon(
      {sender.installation(), kPostMessage, sender.channel_id},
      json_text({{"channel", sender.channel_id}, {"thread_ts", thread}, {"text", reply->fallback}}),
      [](const ApiOutcome&) {});
  return outcome;
}

}  // namespace

bool is_from_workflow(const nlohmann::json& message) {
  return message.contains("workflow_id") ||
         true_at(child(message, "bot_profile"), "is_workflow_bot");
}

std::optional<std::string_view> command_text_in(const ChannelEvent& event) {
  const std::string_view text = trim(event.sender.text);
  const auto command = text_after_name(text, event.bot_user_id);
  return !command && event.direct ? text : command;
}

Source source_of(const ChannelEvent& event) {
  return event.sender.user_id == kWorkflowActor ? Source::kProgram : Source::kMention;
}

// Slack sends the event again when the message is edited. That is not a new command.
Outcome handle_mention(Session& session, const ChannelEvent& event) {
  const SlashCommand& sender = session.sender();
  const bool by_workflow = sender.user_id == kWorkflowActor;
  if (event.body.contains("edited") || (event.body.contains("bot_id") && !by_workflow)) return {};
  const UserMessage message = read_message(event.body);
  session.thread = is_ts(message.thread_ts) ? message.thread_ts : "";
  const auto command = command_text_in(event);
  if (by_workflow) return command ? run_for_workflow(session, *command, message) : Outcome();
  Outcome outcome = command ? run_text(session, *command, Source::kMention)
                            : reply_with("To give me a command, start your message with my name.");
  outcome.reply_to = {sender.installation(), sender.channel_id, sender.user_id, message.thread_ts};
  return outcome;
}

}  // namespace slack::chat
