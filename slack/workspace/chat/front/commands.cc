#include "slack/workspace/chat/front/commands.h"
#include <algorithm>
#include "slack/base/text/ascii.h"
#include "slack/domain/incident/change/answer_changes.h"
#include "slack/domain/incident/change/page_changes.h"
#include "slack/domain/incident/links/series.h"
#include "slack/domain/incident/on_call_command.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/domain/incident/render/settings_report.h"
#include "slack/domain/incident/render/task_lines.h"
#include "slack/domain/incident/shown_names.h"
#include "slack/domain/oncall/setup.h"
#include "slack/domain/people/people_list.h"
#include "slack/workspace/chat/front/earlier_tasks.h"
#include "slack/workspace/chat/front/look_back.h"
#include "slack/workspace/chat/front/modals.h"
#include "slack/workspace/chat/front/new_channel.h"
#include "slack/workspace/chat/front/own_answers.h"
#include "slack/workspace/chat/front/publish.h"
#include "slack/workspace/chat/front/session.h"
#include "slack/workspace/chat/front/undo_question.h"
#include "slack/workspace/chat/front/web_link.h"
#include "slack/workspace/view/message.h"
#include "slack/workspace/view/respond.h"

namespace slack::chat {
namespace {

constexpr std::size_t kFollowUpIncidentsMax = 200;  // Each is one document to read.

// Lists the open tasks of a channel's resolved incidents.
Outcome list_follow_ups(Session& session) {
  const Settings& settings = session.situation().settings;
  std::vector<ChannelId> series = series_of(session.context(), session.situation().id);
  ReplyBuilder out;
  std::size_t shown = 0;
  std::size_t hidden = 0;
  for (std::size_t read = 0; read < kFollowUpIncidentsMax && !series.empty(); ++read) {
    const ChannelId id = std::move(series.back());
    series.pop_back();
    const auto document = session.context().copy_of(id.incident_key());
    if (!document) continue;
    const Incident incident = read_incident(*document, id);
    const TaskList list = incident.resolved() || is_superseded(session.context(), id)
                              ? read_tasks(*document)
                              : TaskList();
    std::string heading =
        incident_headline(incident, settings) + " · " + local_time(incident.started_at) + '\n';
    for (const Task& task : list.tasks) {
      if (!task.open(settings.statuses)) continue;
      const std::string line =
          task_line(task, settings) + due_suffix(task, session.context().slack_time());
      if (hidden > 0 || !out.line(std::exchange(heading, "") + line)) {
        ++hidden;
        continue;
      }
      ++shown;
      const FieldId status{FieldKind::kStatus, std::string(task.id)};
      const SetField done = set_if_unchanged(*document, status, kDone);
      std::vector<Offer> offers{{"Done", {done, {}, id.number()}},
                                {"Show", {RunText{"show " + task.label()}, {}, id.number()}}};
      if (may_get_ticket(task, settings))
        offers.push_back({"Create ticket", {RunText{"ticket " + task.label()}, {}, id.number()}});
      out.offer(offers);
    }
  }
  if (shown == 0) {
    out.line("No resolved incident in this channel has open tasks.");
    out.offer({offer_command("Show the current tasks", "list")});
  }
  if (hidden > 0) out.last_line("… and " + std::to_string(hidden) + " more in the console.");
  if (shown > 0 && session.situation().id.number() > 1)
    out.footer("Use these buttons. A number that you type means a task of the current incident.");
  if (!series.empty()) {
    out.footer("This covers the last " + count_of(kFollowUpIncidentsMax, "incident") + '.');
  }
  return {.reply = to_message(out.finish()), .verb = "follow-ups"};
}

Outcome start_export(Session& session, const Export& command) {
  const SlashCommand& sender = session.sender();
  if (session.document().empty()) return reply_with("This channel has nothing to export yet.");
  const bool started =
      session.services().exporter.start({session.situation().id, sender.installation(),
                                         sender.user_id, command.format, session.late_reply()});
  return reply_with(started ? "I'm preparing the postmortem and will send it to you in a DM."
                            : "Too many exports are running. Please try again in a minute.");
}

// A mention has no trigger for a modal, but a button's press has.
Outcome offer_form(const OpenForm& form, std::string_view command_name) {
  ReplyBuilder out;
  out.line(form_alternative(form, command_name));
  out.offer({offer_command("Open the form", to_text(form))}, true);
  return {.reply = to_message(out.finish())};
}

// A DM has no incident, so a question there is about all of them. The answer follows later.
bool answers_across_channels(Session& session, const Command& command, std::string_view text) {
  const SlashCommand& sender = session.sender();
  HomePublisher& home = session.services().home;
  const bool is_direct = sender.channel_id.starts_with('D');
  if (is_direct && command == Command(List{Scope::kMine})) {
    home.list_tasks(sender.tenant(), sender.user_id, session.situation().id,
                    session.late_message());
    return true;
  }
  const bool wants_summary =
      is_direct && command == Command(Show{}) && !is_greeting(text) && session.document().empty();
  if (!wants_summary && command != Command(Show{Report::kIncidents})) return false;
  home.list_incidents(sender.tenant(), sender.user_id, session.late_message());
  return true;
}

// Returns nothing for a command that only reads.
std::optional<oncall::LatestChange::Kind> kind_of_change(const PagerCommand& command) {
  using Change = oncall::LatestChange::Kind;
  switch (command.kind) {
    case PagerCommand::Kind::kAnswer:
      return Change::kAnswer;
    case PagerCommand::Kind::kMaintenance:
      return Change::kMaintenance;
    case PagerCommand::Kind::kEndMaintenance:
      return Change::kEndOfMaintenance;
    case PagerCommand::Kind::kAway:
      return Change::kAbsence;
    case PagerCommand::Kind::kEndAway:
      return Change::kEndOfAbsence;
    case PagerCommand::Kind::kAlerts:
    case PagerCommand::Kind::kWhy:
    case PagerCommand::Kind::kShifts:
      break;
  }
  return std::nullopt;
}

// While Slack cannot say who is asking, an entry in `people` vouches for them.
Outcome ask_pager(Session& session, const PagerCommand& command) {
  if (auto late = refuse_late_answer(session, command)) return *std::move(late);
  std::optional<Caller> caller = sender_as_caller(session);
  if (!caller) return defer_reply();
  if (!session.look_up_sender()->membership)
    caller->guest = !users::PeopleList(session.context()).profile(caller->user).is_listed;
  const std::uint64_t head = session.context().log_head();
  const Reply reply = session.services().shared.pages->run(*caller, command, session.sender().id);
  if (const auto kind = kind_of_change(command); kind && session.context().log_head() != head)
    note_change_elsewhere(session, *kind);
  return {.reply = to_message(reply), .verb = verb_of(command)};
}

Outcome ask_on_call(Session& session, const OnCall& command, std::string choice) {
  using Change = oncall::LatestChange::Kind;
  const SlashCommand& sender = session.sender();
  if (!session.situation().is_member(sender.user_id))
    return reply_with("There is no on-call schedule that you may see.");
  const OnCallAnswer answer = run_on_call(session.context(), command, sender.user_id, sender.id,
                                          {.has_buttons = true, .choice = std::move(choice)});
  if (answer.changed) {
    note_change_elsewhere(session, command.swap == OnCall::Swap::kAsk ? Change::kRequestForCover
                                   : command.swap == OnCall::Swap::kWithdraw
                                       ? Change::kWithdrawnRequest
                                       : Change::kOverride);
  }
  return {.reply = to_message(answer.reply), .verb = "oncall"};
}

// A guest is not told the names of policies, so their `page NAME` reads as a task.
std::optional<Outcome> refuse_page_of_guest(Session& session, std::string_view text,
                                            const Command& command) {
  if (!std::holds_alternative<Add>(command) || to_lower(trim(text).substr(0, 5)) != "page " ||
      oncall::OnCallSetup(session.context()).admits(session.sender().user_id))
    return std::nullopt;
  ReplyBuilder out;
  out.line(std::string(kGuestPagesNobody));
  out.offer({offer_command("Add as task", to_text(command))});
  return Outcome{.reply = to_message(out.finish())};
}

// Asks if the command would act on something that the person may not mean.
std::optional<Outcome> ask_what_is_meant(Session& session, std::string_view text,
                                         const Command& command, const Vocabulary& vocabulary) {
  if (auto refusal = refuse_page_of_guest(session, text, command)) return refusal;
  return std::holds_alternative<Undo>(command)
             ? ask_before_undo(session)
             : offer_earlier_task(session, text, command, vocabulary);
}

Vocabulary vocabulary_for(Session& session, Source source) {
  const SlashCommand& sender = session.sender();
  Vocabulary vocabulary =
      vocabulary_of(sender.command, session.situation().settings, session.document());
  vocabulary.on_call_names = on_call_names_for(session.context(), sender.user_id);
  vocabulary.shown_names = shown_names_for(session.context(), sender.user_id);
  vocabulary.source = source;
  vocabulary.label_choices = label_choices_for(session.context());
  return vocabulary;
}

// Returns a line for the reply if the text has become a task only because it is no command.
std::string_view remark_on_bare_task(const std::vector<Command>& commands, std::string_view text) {
  const std::string start = to_lower(trim(text).substr(0, 4));
  const bool has_verb =
      start.starts_with('+') || start == "add " || start == "add:" || start == "add\n";
  if (has_verb || commands.size() > 1 || !std::holds_alternative<Add>(commands.front())) return "";
  return "That is not a command, so I added it as a task and did nothing else.";
}

bool needs_time_zone(const Command& command) {
  const TypedTime* time = typed_time_in(command);
  return (time != nullptr && time->needs_zone()) || std::holds_alternative<SetDue>(command);
}

// Where a declaration will be refused, nobody should have to fill in its form first.
std::vector<Command> read_commands(const Session& session, std::string_view text,
                                   const Vocabulary& vocabulary) {
  std::vector<Command> commands = parse(text, vocabulary);
  if (session.situation().lacks_incident)
    std::ranges::replace(commands, Command(OpenForm{FormKind::kDeclare}), Command(Declare{}));
  return commands;
}

Outcome read_and_run(Session& session, std::string_view text, Source source, bool quiet) {
  const SlashCommand& sender = session.sender();
  const Situation& situation = session.situation();
  const Vocabulary vocabulary = vocabulary_for(session, source);
  std::string choice = take_on_call_choice(text);
  // IncidentRouter has chosen the previous incident, if there is one.
  const auto earlier = after_previous(text);
  if (earlier && source == Source::kProgram)
    return reply_with("A workflow can change only the channel's current incident.");
  if (earlier && series_of(session.context(), situation.id).back() == situation.id)
    return reply_with("This channel has no earlier incident.");
  if (earlier && after_previous(*earlier)) {
    return reply_with("To go further back, type " + typed(sender.command, kPreviousWord) +
                      " and press *Previous incident*.");
  }
  const std::vector<Command> commands =
      read_commands(session, earlier ? *earlier : text, vocabulary);
  const Command& first = commands.front();
  if (source == Source::kProgram && !is_change(first)) {
    if (const auto* ask = std::get_if<Ask>(&first)) return reply_with(with_choices(*ask));
    // Everyone in the channel could read the answer to a query.
    return reply_with("A workflow can only run commands that change the incident.");
  }
  if (source != Source::kProgram && commands.size() == 1) {
    if (auto question = ask_what_is_meant(session, earlier ? *earlier : text, first, vocabulary))
      return *std::move(question);
  }
  if (source != Source::kProgram && std::ranges::any_of(commands, needs_time_zone) &&
      !session.look_up_time_zone()) {
    return defer_reply();
  }
  const bool calls_slack = session.services().shared.calls_slack;
  if (const auto* declare = std::get_if<Declare>(&first);
      declare && declare->place != Place::kHere) {
    return declare_in_new_channel(session, *declare);
  }
  if (first == Command(Show{Report::kFollowUps})) return list_follow_ups(session);
  if (first == Command(Show{Report::kHealth})) {
    ReplyBuilder out;
    write_health(out, session.context().cluster(), calls_slack);
    return {.reply = to_message(out.finish())};
  }
  if (first == Command(Show{Report::kWebLink})) return offer_web_link(session);
  if (calls_slack && answers_across_channels(session, first, text)) return {.verb = verb_of(first)};
  if (const auto* publish = std::get_if<Publish>(&first))
    return run_publish(session, *publish, quiet);
  if (const auto* form = std::get_if<OpenForm>(&first); form && calls_slack) {
    return sender.trigger_id.empty() ? offer_form(*form, sender.command)
                                     : open_form(session, *form, quiet);
  }
  if (const auto* command = std::get_if<Export>(&first); command && calls_slack) {
    return start_export(session, *command);
  }
  if (const auto* pager = std::get_if<PagerCommand>(&first)) return ask_pager(session, *pager);
  if (const auto* on_call = std::get_if<OnCall>(&first))
    return ask_on_call(session, *on_call, std::move(choice));
  if (source != Source::kProgram && commands.size() == 1 && is_answer(first)) {
    const std::uint64_t head = session.context().log_head();
    if (auto outcome = answer_own_pages(session, first)) {
      if (session.context().log_head() != head)
        note_change_elsewhere(session, oncall::LatestChange::Kind::kAnswer);
      return *std::move(outcome);
    }
  }
  if (const auto* past = std::get_if<ShowPast>(&first)) return show_past(session, *past);
  if (const auto* stats = std::get_if<ShowStats>(&first)) return show_stats(session, *stats);
  return command_outcome(sender, situation, session.edit(), commands,
                         source != Source::kProgram && !situation.is_confirmed,
                         remark_on_bare_task(commands, earlier ? *earlier : text));
}

}  // namespace

Outcome run_text(Session& session, std::string_view text, Source source, bool quiet) {
  return session.defer_if_waiting(read_and_run(session, text, source, quiet));
}

}  // namespace slack::chat
