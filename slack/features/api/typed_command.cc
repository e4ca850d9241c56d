#include "slack/features/api/typed_command.h"

#include <algorithm>

#include "slack/domain/incident/answer.h"
#include "slack/domain/incident/change/apply.h"
#include "slack/domain/incident/grammar/grammar.h"
#include "slack/domain/incident/on_call_command.h"
#include "slack/domain/incident/shown_names.h"
#include "slack/domain/people/local_time.h"
#include "slack/domain/people/people.h"
#include "slack/features/api/inputs.h"
#include "slack/features/api/render.h"
#include "slack/features/api/transaction.h"

namespace slack::api {
namespace {

constexpr std::string_view kApiCommandName = "/ir";  // For the hints in replies.

template <class T>
concept SlackOnlyCommand = T::kNeedsSlack;

// Returns why the API cannot run the command, or "".
std::string why_not_runnable(const Command& command) {
  if (const auto* ask = std::get_if<Ask>(&command)) return with_choices(*ask);
  if (std::holds_alternative<Publish>(command)) {
    return "Nothing was published. To publish, use Status in the console, `/ir publish` in Slack, "
           "or POST /api/v1/status/incidents.";
  }
  const auto* declare = std::get_if<Declare>(&command);
  const auto* show = std::get_if<Show>(&command);
  const bool elsewhere = (declare != nullptr && declare->place != Place::kHere) ||
                         (show != nullptr && (show->report >= Report::kHealth)) ||
                         std::holds_alternative<PagerCommand>(command) ||
                         std::visit([]<class T>(const T&) { return SlackOnlyCommand<T>; }, command);
  return elsewhere ? "This command works only in Slack." : "";
}

// A guest who is paged can still acknowledge and snooze.
bool concerns_on_call(const Command& command) {
  return std::holds_alternative<OnCall>(command) || std::holds_alternative<StartPage>(command) ||
         std::holds_alternative<SteerPage>(command);
}

std::string plain_reply(const ApiRequest& call, const Reply& reply) {
  return Renderer(call.context, call.settings).reply(reply.text());
}

// A token has no time zone, so its times are in UTC.
OffsetAt caller_offset(const ApiRequest& call) {
  const Caller& caller = call.request.caller;
  if (caller.user.empty()) return [](crdt::WallTime) { return std::chrono::seconds(0); };
  return users::zone_offset(call.context, users::zone_of(call.context, caller.user));
}

}  // namespace

RouteResponse post_command(const ApiRequest& call) {
  const auto incident = open_incident(call);
  if (!incident) return incident.error();
  const Inputs in(call, {"text", "confirm"});
  const bool is_confirmed = in.is_true("confirm");
  const std::string text =
      markup_from_plain(Inputs::text(in.required("text"), kMarkupBytesMax).value_or(""));
  if (auto refusal = in.refusal()) return *refusal;
  if (after_previous(text))
    return error_response(422,
                          "`previous` works only in Slack; put that incident's id in the path");
  const std::string actor = call.request.caller.actor();
  Vocabulary vocabulary = vocabulary_of(kApiCommandName, call.settings, incident->document);
  vocabulary.source = Source::kProgram;
  vocabulary.label_choices = label_choices_for(call.context);
  const bool is_guest = call.request.caller.guest;
  if (!is_guest) vocabulary.on_call_names = on_call_names_for(call.context, actor);
  if (!is_guest) vocabulary.shown_names = shown_names_for(call.context, actor);
  const std::vector<Command> commands = parse(text, vocabulary);
  if (is_guest && std::ranges::any_of(commands, concerns_on_call))
    return error_response(403, "on-call is only for members of the team; nobody was paged");
  std::optional<Reply> answer;
  ApiTransaction transaction(call);
  transaction.confirm_if(is_confirmed);
  if (const auto* on_call = std::get_if<OnCall>(&commands.front())) {
    const OnCallAnswer done = run_on_call(call.context, *on_call, actor, transaction.request());
    if (done.refused) return error_response(422, plain_reply(call, done.reply));
    return json_response({{"reply", plain_reply(call, done.reply)}, {"changed", done.changed}});
  }
  const auto write = [&](Draft& draft) {
    if (std::string why = why_not_runnable(commands.front()); !why.empty())
      draft.refuse({std::move(why)});
    ReplyBuilder out;
    if (!draft.refusal() && write_answer(out, draft, commands.front(), kApiCommandName))
      answer = out.finish();
    for (std::size_t i = 0; i < commands.size() && !draft.refusal(); ++i) {
      apply_command(draft, commands[i], i);
    }
    return std::nullopt;
  };
  if (auto failure = transaction.run(*incident, write, caller_offset(call))) return *failure;
  const std::string reply = plain_reply(call, answer.value_or(transaction.reply()));
  nlohmann::json body{{"reply", reply.empty() ? "That has already been done." : reply},
                      {"changed", transaction.changed()}};
  if (!transaction.offers().empty()) body["buttons"] = buttons_json(transaction.offers());
  return transaction.finish(json_response(body));
}

}  // namespace slack::api
