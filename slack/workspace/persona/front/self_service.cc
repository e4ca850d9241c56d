#include "slack/workspace/persona/front/self_service.h"

#include <nlohmann/json.hpp>

#include "slack/base/json/json_reader.h"
#include "slack/base/markup/mrkdwn.h"
#include "slack/base/markup/reply_phrases.h"
#include "slack/base/text/ascii.h"
#include "slack/runtime/feature/decisions.h"
#include "slack/runtime/feature/documents.h"
#include "slack/workspace/outbound/arguments.h"
#include "slack/workspace/outbound/reply.h"
#include "slack/workspace/persona/front/admin_check.h"
#include "slack/workspace/persona/front/pair_form.h"
#include "slack/workspace/persona/front/views.h"
#include "slack/workspace/persona/input/emoji.h"

namespace slack::persona {
namespace {

constexpr std::string_view kPersonaHelp =
    "A pair is a name and a picture that your profile shows while your status has a certain "
    "emoji.\n"
    "`/persona` lists your pairs.\n"
    "`/persona add` adds a pair.\n"
    "`/persona edit :palm_tree:` and `/persona remove :palm_tree:` change one.\n"
    "`/persona pause` shows your own name and photo until `/persona resume`.\n"
    "`/persona connect` lets Muster change your profile.\n"
    "`/persona disconnect` restores your profile and deletes your pairs, pictures and token.\n"
    "`/persona token` gives workspace admins a token for onboarding other users.";

// The request was already acknowledged, and the bot need not be in its channel.
void report_modal_failure(FeatureContext& context, const Account& account,
                          const ApiOutcome& outcome) {
  const std::string reason = outcome.error + (outcome.scope.empty() ? "" : ": " + outcome.scope);
  context.warn("cannot show a modal to " + account.name() + ": " + reason);
  const std::string text = "Slack did not show Muster's form (" + escape(reason) +
                           "). Please try again, and tell your Muster operator if this continues.";
  context.slack().call({account.installation, kPostMessage},
                       json_text({{"channel", account.user}, {"text", text}}), {});
}

// One request. A button runs the same verbs as the command, but answers in a modal.
class Dialogue {
 public:
  Dialogue(FeatureContext& context, const Account& account, const Request& request, User& user)
      : context_(context),
        account_(account),
        request_(request),
        press_(std::get_if<ButtonPress>(&request)),
        user_(user) {}

  Outcome run() {
    if (const auto* submission = std::get_if<ViewSubmission>(&request_)) return submit(*submission);
    const std::string text = press_ != nullptr ? press_->action_id.substr(kActionPrefix.size())
                                               : plain_text(command_in(request_)->text);
    const std::string_view line = trim(text);
    const std::size_t end = std::min(line.find(' '), line.size());
    return run_verb(to_lower(line.substr(0, end)), std::string(trim(line.substr(end))));
  }

  // Writes what the user has said, whether or not it has changed anything here.
  void write_decision_to(crdt::Edit& edit) {
    if (chooses_mode_) write_chosen_mode(edit, user_.mode, context_.slack_time());
    if (decision_.text.empty() || user_.mode == Mode::kAbsent) return;
    decision_.at = context_.slack_time();
    write_decision(edit, decision_);
  }

 private:
  Outcome run_verb(const std::string& verb, const std::string& argument) {
    if (verb.empty() || verb == "list" || verb == "ls" || verb == "more") return list(argument);
    if (verb == "add" || verb == "new") return edit(argument);
    const bool removes = verb == "remove" || verb == "delete" || verb == "rm";
    if ((removes || verb == "edit") && argument.empty()) return list("");
    if (removes) return remove(argument);
    if (verb == "edit") return edit(argument);
    if (verb == "help") return say(kPersonaHelp);
    if (verb == "disconnect" && to_lower(argument) == "anyway") return disconnect(true);
    // `/persona disconnect @ann` must not disconnect its sender.
    if (argument.empty()) {
      if (verb.starts_with(':')) return edit(verb);
      if (verb == "pause" || verb == "resume") return set_paused(verb == "pause");
      if (verb == "connect") return connect();
      if (verb == "disconnect") return disconnect(false);
      if (verb == "token") return say(describe_admin_ticket(context_, *command_in(request_)));
    }
    return say("I don't recognize that command, so nothing was changed.\n" +
               std::string(kPersonaHelp));
  }

  Outcome list(const std::string& first) {
    if (press_ != nullptr) return show(list_modal(overview(), first, ""));
    return {.body = json_text(list_message(overview()))};
  }

  Outcome edit(const std::string& argument) {
    if (argument.empty()) return show(pair_form(user_, ""));
    const auto emoji = parse_pair_key(argument);
    return emoji ? show(pair_form(user_, *emoji)) : refuse(emoji.error());
  }

  Outcome remove(const std::string& argument) {
    const auto emoji = parse_pair_key(argument);
    if (!emoji) return refuse(emoji.error());
    const bool removed = user_.pairs.erase(*emoji) > 0;
    decision_ = {
        .text = "removed the pair for " + *emoji, .subjects = {*emoji}, .is_idle = !removed};
    return say((removed ? kPairRemovedText : "You have no pair for ") + *emoji);
  }

  Outcome set_paused(bool paused) {
    if (user_.mode != Mode::kActive && user_.mode != Mode::kPaused)
      return say("You have no pairs. Type /persona add to create one.");
    user_.mode = paused ? Mode::kPaused : Mode::kActive;
    user_.refusals.clear();
    chooses_mode_ = true;
    return say(paused ? kPersonaPausedText : kPersonaResumedText);
  }

  Outcome connect() {
    const std::string link = escape(overview().consent_link);
    if (link.empty() || press_ != nullptr) return list("");
    const std::string text =
        '<' + link + "|Connect your profile> so that Muster can change your name and picture.";
    return {.reply = Message{text, {{BlockKind::kSection, text}}}};
  }

  Outcome disconnect(bool anyway) {
    const bool connected = overview().connected;
    if (!connected && user_.mode == Mode::kAbsent)
      return say("Muster has no persona data about you.");
    if (!connected && !anyway && shows_persona(user_.history)) {
      return say(
          "Your profile still shows a pair, and Muster has no access to it. To get your own name "
          "and photo back, type /persona connect and then disconnect. To delete the saved copies "
          "instead, type /persona disconnect anyway");
    }
    user_.disconnect({overview().now, anyway});
    decision_ = {.text = "disconnected"};
    return say(connected ? kDisconnectingText : kDeletingPairsText);
  }

  Outcome submit(const ViewSubmission& submission) {
    const FormErrors errors = submit_pair_form(submission, user_);
    if (errors.empty()) decision_ = decision_in(submission);
    if (!errors.empty())
      return {.body = json_text({{"response_action", "errors"}, {"errors", errors}})};
    return {.body = json_text({{"response_action", "update"},
                               {"view", list_modal(overview(), "", kPairSavedText)}})};
  }

  Outcome refuse(const crdt::Error& error) {
    return say(std::string(phrase::kNothingChanged) + ": " + error.message + '.');
  }

  Outcome say(std::string_view text) {
    if (press_ != nullptr) return show(list_modal(overview(), "", text));
    return {.reply = plain_message(text)};
  }

  Outcome show(const nlohmann::json& view) {
    if (!context_.settings().oauth()) {
      // Slack ignores the response to a press.
      if (press_ != nullptr) return {.reply = plain_message(kNeedsOAuthText)};
      return {.body = json_text(list_message(overview()))};
    }
    const bool updates = press_ != nullptr && !press_->view_id.empty();
    context_.slack().call_soon(
        {account_.installation, updates ? kUpdateView : kOpenView},
        view_arguments(updates ? "view_id" : "trigger_id",
                       updates ? press_->view_id : command_in(request_)->trigger_id, view),
        [&context = context_, account = account_](const ApiOutcome& outcome) {
          if (outcome.verdict != ApiVerdict::kDone) report_modal_failure(context, account, outcome);
        });
    return {};
  }

  [[nodiscard]] Overview overview() const { return {context_, account_, user_}; }

  FeatureContext& context_;
  const Account& account_;
  const Request& request_;
  const ButtonPress* press_;
  User& user_;
  Decision decision_;
  bool chooses_mode_ = false;
};

}  // namespace

Outcome serve_user(FeatureContext& context, const Account& account, const Request& request) {
  crdt::Edit edit =
      context.edit(account.key(documents::kPersonas.prefix), request_origin(request)).value();
  const User before = read_user(edit.document());
  User user = before;
  Dialogue dialogue(context, account, request, user);
  Outcome outcome = dialogue.run();
  write_changes(before, user, edit);
  dialogue.write_decision_to(edit);
  outcome.edit.emplace(std::move(edit));
  return outcome;
}

}  // namespace slack::persona
