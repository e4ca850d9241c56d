// Writes a command as input. Text goes into the ordinary form if it reads back correctly, and
// into an exact form otherwise.
#include <algorithm>

#include "crdt/base/check.h"
#include "slack/base/ids/person_id.h"
#include "slack/base/markup/mrkdwn.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/calendar.h"
#include "slack/base/text/english_date.h"
#include "slack/base/text/shown_time.h"
#include "slack/domain/incident/english/words.h"
#include "slack/domain/incident/grammar/message.h"
#include "slack/domain/incident/grammar/readers.h"
#include "slack/domain/incident/grammar/verbs.h"

namespace slack::incident {
namespace grammar {
namespace {

std::string written_user(const std::string& user) {
  if (user.empty()) return "none";
  if (user == kMe) return "@me";  // Unlike "me", this is never part of a sentence.
  if (PersonId(user).is_token()) return user;
  return PersonId(user).mention();
}

std::string written_users(const std::vector<std::string>& users, std::string_view sign = {}) {
  std::string out;
  for (const std::string& user : users) out.append(" ").append(sign).append(written_user(user));
  return out;
}

std::string written_tasks(const std::vector<TaskRef>& tasks) {
  std::string out;
  for (const TaskRef& task : tasks) out.append(" ").append(to_text(task));
  return out;
}

std::string written_status(const std::optional<std::string>& status) {
  return status ? " !" + *status : "";
}

std::string written_page(std::uint32_t page) {
  return page == 1 ? "" : " page " + std::to_string(page);
}

std::string written_day(const DueDay& day) {
  if (day.date) return date_text(*day.date);
  if (day.weekday)
    return crdt::concat(day.ahead.count() > 0 ? "next " : "", weekday_text(*day.weekday));
  if (!day.in_year)
    return day.ahead.count() == 0 ? "today" : "in " + std::to_string(day.ahead.count()) + 'd';
  return crdt::concat(month_name(day.in_year->month()), " ",
                      std::to_string(static_cast<unsigned>(day.in_year->day())));
}

std::string written_time_away(const TimeAway& time) {
  const auto written = [](const DueDay& day, std::optional<std::chrono::minutes> clock) {
    return (day == DueDay{std::chrono::days(1)} ? "tomorrow" : written_day(day)) +
           (clock ? ' ' + clock_text(*clock).substr(0, 5) : "");
  };
  std::string start = written(time.first, time.from);
  if (time.day_count.count() > 0)
    return start + " for " + std::to_string(time.day_count.count()) + 'd';
  if (time.length.count() > 0) return start + " for " + std::to_string(time.length.count()) + 'm';
  if (time == TimeAway{time.first, time.first}) return start;
  return start + " to " + written(time.last, time.until);
}

std::string exact_text(std::string_view text) {
  return std::string(" ").append(kTextFlag).append(text);
}

bool reads_as(const std::string& input, const Command& command) {
  const Commands commands = read_message(input, {}).commands;
  return commands.size() == 1 && commands.front() == command;
}

// Whether `text` means the same under every Vocabulary. Further lines may be commands, and any
// "!word" may be a status.
bool is_portable(std::string_view text) {
  if (text.contains('\n')) return false;
  const std::vector<Token> tokens = tokenize(text);
  return std::none_of(tokens.begin(), tokens.end(), [](const Token& token) {
    return token.kind == Kind::kStatus && !token.literal;
  });
}

bool is_simple_name(std::string_view name) {
  return std::all_of(name.begin(), name.end(),
                     [](char c) { return is_lower(c) || is_digit(c) || c == '-'; });
}

struct CommandWriter {
  std::string operator()(const Add& add) const {
    const std::string marks = written_users(add.users) + written_status(add.status);
    // The status is left out of the check, because the standard set may not have it.
    const std::string plain = "add " + add.text + written_users(add.users);
    const bool ordinary =
        is_portable(add.text) && !may_ask_for_people(add.text) &&
        reads_as(plain, Add{add.text, add.users}) &&
        (!add.status || reads_as(plain + " !done", Add{add.text, add.users, "done"}));
    return ordinary ? "add " + add.text + marks : "add" + marks + exact_text(add.text);
  }

  std::string operator()(const Update& update) const {
    const std::string verb = update.reassign ? "reassign" : "";
    const std::string head = std::string(trim(verb + written_tasks(update.tasks))) +
                             written_users(update.assign) + written_users(update.unassign, "-") +
                             written_status(update.status);
    if (!update.text) {
      // "to nobody" unassigns everyone who is not named as an assignee.
      return update.reassign && (update.assign.empty() || !update.unassign.empty())
                 ? head + " to nobody"
                 : head;
    }
    // One word could be the name of a configured status.
    const std::vector<Token> tokens = tokenize(*update.text);
    const auto words = std::count_if(tokens.begin(), tokens.end(), [](const Token& token) {
      return token.kind == Kind::kWord && !is(token, kFillers);
    });
    const bool ordinary = words > 1 && !update.reassign && is_portable(*update.text) &&
                          reads_as("1: " + *update.text, Update{{{1}}, update.text});
    return head + (ordinary ? ": " + *update.text : exact_text(*update.text));
  }

  std::string operator()(const TaskAction& action) const {
    return std::string(name_of(action.action)) + written_tasks(action.tasks);
  }

  std::string operator()(const Note& note) const {
    std::string head = note.task ? "note " + to_text(*note.task) : "note";
    if (!note.unsplit.empty()) return head + ' ' + note.unsplit;
    if (note.at) return head.append(" at ").append(to_text(*note.at)).append(": ") + note.text;
    const std::string plain = head + ": " + note.text;
    return is_portable(note.text) && reads_as(plain, note) ? plain : head + exact_text(note.text);
  }

  std::string operator()(const ChangeNote& change) const {
    const std::string note = change.note.empty() ? "note" : "note " + change.note;
    return change.text ? "edit " + note + ": " + *change.text : "remove " + note;
  }

  std::string operator()(const AddToPostmortem& add) const { return add.section + ": " + add.text; }

  std::string operator()(const SetTime& set) const {
    return std::string(kKeyTimeNames[static_cast<std::size_t>(set.which)]) + ' ' +
           to_text(set.time);
  }

  std::string operator()(const SetMark& mark) const {
    std::string out = "mark as " + std::string(kMarkNames[static_cast<std::size_t>(mark.kind)]);
    if (mark.original.empty()) return out;
    const bool channel = mark.original != kPreviousWord && !mark.original.contains('/');
    return out + " of " + (channel ? "<#" + mark.original + '>' : mark.original);
  }

  std::string operator()(const Declare& declare) const {
    std::string head = "declare";
    if (declare.place != Place::kHere)
      head += declare.place == Place::kNewChannel ? " --new" : " --private";
    std::string options = declare.severity ? " sev " + *declare.severity : "";
    if (declare.lead) options += ' ' + written_user(*declare.lead);
    if (declare.title.empty()) return declare == Declare{} ? "declare --here" : head + options;
    const std::vector<Token> tokens = tokenize(declare.title);
    // A word such as "P1" may be a configured severity.
    const bool portable = is_portable(declare.title) &&
                          std::none_of(tokens.begin(), tokens.end(), [](const Token& token) {
                            return is_code_word(token) || token.key.starts_with("sev");
                          });
    const std::string plain = head + ' ' + declare.title + options;
    return portable && reads_as(plain, declare) ? plain
                                                : head + options + exact_text(declare.title);
  }

  std::string operator()(const SetIncident& set) const {
    std::string fields = set.severity ? " sev " + *set.severity : "";
    if (set.lead) fields += " lead " + written_user(*set.lead);
    if (set.phase) fields += " status " + *set.phase;
    if (set.severity && set == SetIncident{.severity = set.severity}) return fields.substr(1);
    std::string plain = set.title ? "title" : fields.empty() ? "update" : fields.substr(1);
    if (set.phase == kResolved) plain = "resolve";
    const std::optional<std::string>& text = set.title ? set.title : set.update;
    if (text) plain += ": " + *text;
    if (!set.severity && is_portable(text.value_or("")) && reads_as(plain, set)) return plain;
    if (set.title) fields.append(" ").append(kTitleFlag).append(*set.title);
    if (set.update) fields.append(set.title ? "\n" : " ").append(kTextFlag).append(*set.update);
    return "incident" + fields;
  }

  std::string operator()(const SetRole& role) const {
    const std::string plain = "role " + role.role + ' ' + written_user(role.user);
    if (is_simple_name(role.role) && reads_as(plain, role)) return plain;
    return "role " + escape(role.role) + ": " + written_user(role.user);
  }

  std::string operator()(const SetCall& call) const {
    return call.url.empty() ? "call none" : "call <" + escape(call.url) + '>';
  }

  std::string operator()(const SetService& service) const {
    return "service " + (service.name.empty() ? "none" : service.name);
  }

  std::string operator()(const SetLabels& set) const {
    // A value can itself have a word with "=".
    if (set.labels.size() == 1)
      return crdt::concat("label ", set.labels.begin()->first, ": ",
                          escape(set.labels.begin()->second));
    std::string out;
    for (const auto& [name, value] : set.labels)
      out += crdt::concat(out.empty() ? "label " : ", ", name, "=", escape(value));
    return out;
  }

  std::string operator()(const SetDue& due) const {
    return written_tasks(due.tasks).substr(1) + " due " +
           (due.day ? written_day(*due.day) : "none");
  }

  std::string operator()(const CreateTickets& tickets) const {
    return "ticket" + (tickets.tasks.empty() ? " all" : written_tasks(tickets.tasks)) +
           (tickets.is_confirmed ? " --confirm" : "");
  }

  std::string operator()(const Publish& publish) const {
    if (publish.kind == Publish::Kind::kWithdraw)
      return publish.update.empty() ? "unpublish" : "unpublish id=" + publish.update;
    std::string out = publish.kind == Publish::Kind::kForm ? "publish --form" : "publish";
    if (!publish.update.empty()) out += " --after" + publish.update;
    if (!publish.phase.empty()) out += ' ' + publish.phase;
    for (const auto& [name, state] : publish.components) out += crdt::concat(" ", name, "=", state);
    if (!publish.title.empty()) out += " “" + publish.title + "”";
    if (publish.text.empty()) return out;
    // After `publish:`, the text's own start could be read as a phase.
    return (out == "publish" ? "publish update" : out) + ": " + publish.text;
  }

  std::string operator()(const RunPlaybook& playbook) const {
    const bool ordinary =
        is_simple_name(playbook.name) && reads_as("playbook " + playbook.name, playbook);
    return (ordinary ? "playbook " : "playbook: ") + escape(playbook.name);
  }

  std::string operator()(const Snooze& snooze) const {
    const auto seconds = snooze.duration.count();
    std::string verb = "snooze ";
    if (snooze.subject == Snooze::Subject::kPages) verb += "page ";
    if (snooze.subject == Snooze::Subject::kReminders) verb += "reminders ";
    if (seconds == 0) return verb + "off";
    if (seconds % 3600 == 0) return verb + std::to_string(seconds / 3600) + 'h';
    return verb +
           (seconds % 60 == 0 ? std::to_string(seconds / 60) + 'm' : std::to_string(seconds) + 's');
  }

  std::string operator()(const StartPage& page) const {
    return "page" + (page.name.empty() ? "" : ' ' + page.name) + written_users(page.users) +
           (page.text.empty() ? "" : ": " + page.text);
  }

  std::string operator()(const OnCall& command) const {
    std::string out = "oncall";
    if (command.swap != OnCall::Swap::kNone) {
      out += command.swap == OnCall::Swap::kAsk      ? " swap"
             : command.swap == OnCall::Swap::kAccept ? " accept"
                                                     : " withdraw";
      if (!command.schedule.empty()) out += ' ' + command.schedule;
      return command.user ? out + ' ' + written_user(*command.user) : out;
    }
    if (command.user) out += command.user == kMe ? " take" : " give " + written_user(*command.user);
    if (!command.schedule.empty()) out += ' ' + command.schedule;
    const auto minutes = command.duration.count();
    return minutes == 0 ? out : out + ' ' + std::to_string(minutes) + 'm';
  }

  std::string operator()(const Acknowledge& ack) const {
    return ack.everywhere ? "ack all" : "ack";
  }

  std::string operator()(const SteerPage& steer) const {
    if (steer.kind == SteerPage::Kind::kCancel) return steer.is_for_own ? "unpage" : "cancel page";
    const std::string whom = steer.user.empty() ? steer.name : written_user(steer.user);
    return std::string(verb_of(steer)) + (whom.empty() ? "" : " to " + whom);
  }

  std::string operator()(const List& list) const {
    constexpr std::string_view kScopeNames[] = {"",      " all",        " finished",
                                                " mine", " unassigned", " removed"};
    std::string out = "list" + std::string(kScopeNames[static_cast<std::size_t>(list.scope)]) +
                      written_users(list.users);
    for (const std::string& status : list.statuses) out += written_status(status);
    return out + written_page(list.page);
  }

  std::string operator()(const OpenForm& form) const {
    if (form.kind == FormKind::kEditTask) return "edit " + to_text(form.task.value_or(TaskRef{}));
    if (form.kind == FormKind::kAddTask) return "add";
    return form.kind == FormKind::kDeclare ? "declare" : "update";
  }

  std::string operator()(const Show& show) const {
    return show.report == Report::kOverview ? "status" : std::string(verb_of(show));
  }
  std::string operator()(const ShowTimeline& show) const {
    return (show.task ? "history " + to_text(*show.task) : "timeline") + written_page(show.page);
  }
  std::string operator()(const PagerCommand& command) const {
    std::string out(verb_of(command));
    if (command.kind == PagerCommand::Kind::kEndMaintenance ||
        command.kind == PagerCommand::Kind::kEndAway)
      out += " end";
    for (const TimeAway& time : command.away)
      out.append(&time == command.away.data() ? " " : " and ").append(written_time_away(time));
    if (!command.name.empty()) out += ' ' + command.name;
    if (!command.text.empty()) out += ' ' + command.text;
    return command.duration.count() == 0
               ? out
               : out + ' ' + std::to_string(command.duration.count()) + 'm';
  }
  std::string operator()(const QueryCommand auto& query) const {
    const std::string arguments = query.arguments();
    return crdt::concat(verb_of(query), arguments.empty() ? "" : " ", arguments);
  }
  std::string operator()(const Undo&) const { return "undo"; }
  std::string operator()(const ReopenIncident&) const { return "reopen"; }
  std::string operator()(const Ask&) const { CHECK(false); }
};

}  // namespace
}  // namespace grammar

std::string to_text(const TypedTime& time) {
  if (time.ago) return std::to_string(time.ago->count()) + "m ago";
  std::string out = time.date ? date_text(*time.date) + ' ' : "";
  if (time.in_year) out = grammar::written_day({.in_year = time.in_year}) + ' ';
  if (time.date && !time.zone.empty()) out = shown_day(*time.date) + ' ';
  if (time.days_back) out += *time.days_back == 0 ? "today " : "yesterday ";
  out += clock_text(time.clock.value_or(std::chrono::seconds(0)));
  if (time.zone.empty()) return out + (time.utc ? " UTC" : "");
  return out + (time.zone.starts_with("UTC") ? ' ' + time.zone : " (" + time.zone + ')');
}

std::string to_text(const Command& command) {
  std::string text = std::visit(grammar::CommandWriter{}, command);
  const std::string name = page_named_in(command);
  if (name.empty()) return text;
  return text + " for " + (PersonId(name).is_person() ? PersonId(name).mention() : name);
}

}  // namespace slack::incident
