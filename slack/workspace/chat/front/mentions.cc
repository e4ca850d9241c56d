#include "slack/workspace/chat/front/mentions.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <utility>

#include "slack/base/ids/slack_id.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/markup/markup.h"
#include "slack/base/text/ascii.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/workspace/chat/front/commands.h"
#include "slack/workspace/chat/front/new_channel.h"
#include "slack/workspace/feature/slack_services.h"
#include "slack/workspace/inbound/events.h"
#include "slack/workspace/inbound/message_text.h"
#include "slack/workspace/view/message.h"
#include "slack/workspace/view/respond.h"

namespace slack::chat {
namespace {

constexpr std::string_view kBlockQuote = "&gt;";
// What begins a quotation, and what ends it.
constexpr std::pair<std::string_view, std::string_view> kQuotationMarks[] = {
    {kBlockQuote, "\n"}, {"`", "`"}, {"~", "~"}, {"\"", "\""}, {"'", "'"}, {"“", "”"},
    {"‘", "’"},          {"„", "“"}, {"”", "”"}, {"«", "»"},   {"»", "«"}, {"「", "」"}};

struct AddressedText {
  std::string_view text;
  bool is_quoted = false;
};

// Returns what follows the app's name, if at most a greeting or a quotation mark precedes that.
std::optional<AddressedText> text_after_name(std::string_view text, std::string_view app) {
  const std::size_t begin = text.find("<@");
  const std::size_t end = text.find('>', begin);
  if (end == std::string_view::npos) return std::nullopt;
  const std::string_view name = text.substr(begin + 2, text.find_first_of("|>", begin) - begin - 2);
  std::string before(text.substr(0, begin));
  std::string_view rest = text.substr(end + 1);
  bool is_quoted = false;
  for (const auto& [opening, closing] : kQuotationMarks) {
    std::size_t at = before.find(opening);
    if (at == std::string::npos) continue;
    is_quoted = true;
    rest = rest.substr(0, rest.find(closing));
    for (; at != std::string::npos; at = before.find(opening, at))
      before.replace(at, opening.size(), opening.size(), ' ');
  }
  const bool greets = !rest.empty() && is_greeting(before);
  if ((begin > 0 && !greets) || (!app.empty() && name != app)) return std::nullopt;
  return AddressedText{rest.substr(rest.starts_with(':') || rest.starts_with(',') ? 1 : 0),
                       is_quoted};
}

// The author's own command counts before one that they quote above it.
std::optional<AddressedText> addressed_text_in(const ChannelEvent& event) {
  const std::string_view text = trim(event.sender.text);
  std::string_view own = text;
  // Three marks quote all further lines.
  while (own.starts_with(kBlockQuote) && !own.starts_with("&gt;&gt;&gt;"))
    own = trim(own.substr(std::min(own.find('\n'), own.size())));
  auto found = text_after_name(own, event.bot_user_id);
  if (!found) found = text_after_name(text, event.bot_user_id);
  return !found && event.direct ? AddressedText{text} : found;
}

std::vector<Command> parse_mention(Session& session, std::string_view text) {
  Vocabulary vocabulary =
      vocabulary_of(session.sender().command, session.situation().settings, session.document());
  vocabulary.source = Source::kMention;
  return parse(text, vocabulary);
}

// Adds what is attached to the message if it continues the command's text, as that of a note. It
// becomes a code block, whose words are never commands or assignees.
std::string with_attachments(Session& session, std::string_view text, const ChannelEvent& event) {
  constexpr std::string_view kCodeFence = "```";
  std::string attached = attached_text(event.body);
  std::ranges::replace(attached, '`', '\'');
  const std::size_t used = text.size() + 2 * kCodeFence.size() + 1;
  if (attached.empty() || used >= kTextCharsMax) return std::string(text);
  std::string whole =
      crdt::concat(text, "\n", kCodeFence,
                   shorten(to_markup(attached), kTextCharsMax - used, kTextCharsMax), kCodeFence);
  const std::vector<Command> commands = parse_mention(session, whole);
  const bool continues = std::ranges::all_of(commands, is_change) &&
                         commands.size() == parse_mention(session, text).size();
  return continues ? whole : std::string(text);
}

// Its author may not mean an edited or a quoted command to run now, so they get a button.
Outcome offer_to_run(Session& session, std::string text, const ChannelEvent& event) {
  const std::string edited = string_at(child(event.body, "edited"), "ts");
  ReplyBuilder out;
  out.line(crdt::concat("I have not run ", in_quotes(to_markup(text)), ", because it is ",
                        edited.empty() ? "a quotation." : "an edit."));
  // A button may begin the channel's next incident only with the plain verb.
  if (const std::vector<Command> commands = parse_mention(session, text);
      commands.size() == 1 && std::holds_alternative<Declare>(commands.front()))
    text = to_text(commands.front());
  const crdt::RequestId once =
      crdt::request_id_of({"run", event.sender.channel_id, string_at(event.body, "ts"), edited});
  const Offer offer{"Run it", {RunText{std::move(text), once}}};
  fits_into_reply(offer) ? out.offer({offer}, true) : out.footer("Send it as a new message.");
  return {.reply = to_message(out.finish())};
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
  const auto found = addressed_text_in(event);
  return found ? std::optional(found->text) : std::nullopt;
}

Source source_of(const ChannelEvent& event) {
  return event.sender.user_id == kWorkflowActor ? Source::kProgram : Source::kMention;
}

// Slack sends the event again when the message is edited. It has the same request id, so it does
// not get here if the message has changed the incident.
Outcome handle_mention(Session& session, const ChannelEvent& event) {
  const SlashCommand& sender = event.sender;
  const bool by_workflow = sender.user_id == kWorkflowActor;
  if (event.body.contains("bot_id") && !by_workflow) return {};
  const UserMessage message = read_message(event.body);
  session.thread = is_ts(message.thread_ts) ? message.thread_ts : "";
  const auto command = addressed_text_in(event);
  const bool asks = event.body.contains("edited") || (command && command->is_quoted);
  if (asks && (by_workflow || !command || trim(command->text).empty())) return {};
  if (by_workflow) return command ? run_for_workflow(session, command->text, message) : Outcome();
  const std::string text = command ? with_attachments(session, trim(command->text), event) : "";
  Outcome outcome = asks ? offer_to_run(session, text, event)
                    : command
                        ? run_text(session, text, Source::kMention)
                        : reply_with("To give me a command, start your message with my name.");
  outcome.reply_to = {sender.installation(), sender.channel_id, sender.user_id, message.thread_ts};
  return outcome;
}

}  // namespace slack::chat
