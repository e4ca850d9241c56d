#include <algorithm>
#include <array>

#include "slack/base/ids/person_id.h"
#include "slack/base/markup/markup.h"
#include "slack/base/markup/mrkdwn.h"
#include "slack/domain/incident/grammar/message.h"

namespace slack::incident::grammar {
namespace {

constexpr std::size_t kLabelCharsMax = 75;    // Slack's limit for a button.
constexpr std::size_t kExcerptCharsMax = 24;  // Slack shows about 30 characters of a button.

std::string cut_plain(std::string_view plain, std::size_t chars_max) {
  return unescape(shorten(escape(plain), chars_max, kMarkupBytesMax));
}

std::string excerpt(std::string_view markup) {
  return "“" + cut_plain(plain_text(markup), kExcerptCharsMax) + "”";
}

std::string numbers_of(const std::vector<TaskRef>& tasks) {
  std::string out;
  for (const TaskRef& task : tasks) out.append(out.empty() ? "#" : ", #").append(to_text(task));
  return out;
}

struct Labeler {
  std::string_view input;

  std::string names_of(const std::vector<std::string>& users) const {
    std::string out;
    for (const std::string& user : users) {
      const std::size_t at = input.find(user + '|');
      const std::size_t open = at == input.npos ? at : input.rfind('<', at);
      if (!out.empty()) out += ", ";
      if (user == kMe || PersonId(user).is_token()) {
        out += user;
      } else if (open != input.npos) {
        out += plain_text(input.substr(open, input.find('>', open) + 1 - open));
      } else {
        out += PersonId(user).is_slack_group() ? "that group" : "that person";
      }
    }
    return out;
  }

  std::string operator()(const Add& add) const {
    return "Add as task" + (add.status ? " with !" + *add.status : "");
  }

  std::string operator()(const Update& update) const {
    const std::string tasks = numbers_of(update.tasks);
    const std::string status = update.status ? " and set !" + *update.status : "";
    if (update.text) return "Change " + tasks + " to " + excerpt(*update.text) + status;
    if (!update.assign.empty())
      return "Assign " + tasks + " to " + names_of(update.assign) + status;
    if (update.reassign) return "Unassign everyone from " + tasks + status;
    if (!update.unassign.empty())
      return "Unassign " + names_of(update.unassign) + " from " + tasks + status;
    return "Set " + tasks + " to !" + update.status.value_or("");
  }

  std::string operator()(const TaskAction& action) const {
    constexpr std::string_view kActionLabels[] = {"Finish ",  "Reopen ",           "Cancel ",
                                                  "Take ",    "Unassign me from ", "Remove ",
                                                  "Restore ", "Move up "};
    return std::string(kActionLabels[static_cast<std::size_t>(action.action)]) +
           numbers_of(action.tasks);
  }

  std::string operator()(const SetIncident& set) const {
    if (set.phase)
      return set.phase == kResolved ? "Resolve the incident" : "Set the phase to " + *set.phase;
    if (set.severity) return "Set severity " + *set.severity;
    if (set.lead)
      return set.lead->empty() ? "Remove the lead" : "Make " + names_of({*set.lead}) + " the lead";
    return set.title ? "Set the title" : "Post a status update";
  }

  std::string operator()(const Declare& declare) const {
    return declare.severity ? "Declare with severity " + *declare.severity : "Declare an incident";
  }

  std::string operator()(const AddToPostmortem& add) const {
    return "Add to the postmortem's " + add.section;
  }

  std::string operator()(const Note& note) const {
    return note.task ? "Add as note to " + numbers_of({*note.task}) : "Add as note";
  }

  std::string operator()(const ChangeNote& change) const {
    return change.text ? "Edit the note" : "Remove the note";
  }
  std::string operator()(const SetTime& set) const { return "Record: " + to_text(set); }
  std::string operator()(const SetMark& mark) const {
    return "Mark as " + std::string(kMarkNames[static_cast<std::size_t>(mark.kind)]);
  }

  std::string operator()(const List& list) const {
    if (list == List{}) return "Show tasks";
    if (list == List{Scope::kMine}) return "Show my tasks";
    return "List" + to_text(Command(List{list.scope, {}, list.statuses})).substr(4) + " tasks";
  }

  std::string operator()(const ShowTimeline& show) const {
    return show.task ? "Show the history of " + numbers_of({*show.task}) : "Show the timeline";
  }

  std::string operator()(const Show& show) const {
    return "Show " + std::string(show.report == Report::kOverview ? "the incident" : verb_of(show));
  }

  std::string operator()(const Snooze& snooze) const {
    return "S" + to_text(Command(snooze)).substr(1);
  }
  std::string operator()(const ShowPast& show) const { return "Show the board " + to_text(show); }
  std::string operator()(const PagerCommand& command) const {
    if (!command.away.empty() || command.kind == PagerCommand::Kind::kEndAway)
      return "Run " + to_text(command);
    return command.name.empty() ? "Show " + to_text(command)
                                : "Run " + std::string(verb_of(command));
  }
  std::string operator()(const QueryCommand auto& show) const { return "Show " + to_text(show); }
  std::string operator()(const ShowTask& show) const { return "Show " + numbers_of({show.task}); }
  std::string operator()(const SetRole& role) const { return "Set the role “" + role.role + "”"; }
  std::string operator()(const RunPlaybook& playbook) const {
    return "Run playbook " + playbook.name;
  }
  std::string operator()(const StartPage& page) const {
    const bool both = !page.name.empty() && !page.users.empty();
    return "Page " + page.name + (both ? " and " : "") + names_of(page.users);
  }
  std::string operator()(const Acknowledge& ack) const {
    return ack.everywhere ? "Acknowledge all my pages" : "Acknowledge";
  }
  std::string operator()(const SteerPage& steer) const {
    constexpr std::string_view kSteeringLabels[] = {"Escalate", "Reassign the page",
                                                    "Unacknowledge", "Cancel the page"};
    const std::string whom = steer.user.empty() ? steer.name : names_of({steer.user});
    return std::string(kSteeringLabels[static_cast<std::size_t>(steer.kind)]) +
           (whom.empty() ? "" : " to " + whom);
  }
  std::string operator()(const OnCall& command) const {
    constexpr std::array<const char*, 4> kLabels{"Show who is on call", "Ask for cover",
                                                 "Cover that shift", "Withdraw my request"};
    const bool gives = command.user && command.swap == OnCall::Swap::kNone;
    return (gives ? "Put " + names_of({*command.user}) + " on call"
                  : kLabels.at(static_cast<std::size_t>(command.swap))) +
           (command.schedule.empty() ? "" : " for " + command.schedule);
  }
  std::string operator()(const SetCall& call) const {
    return call.url.empty() ? "Remove the call" : "Set the call's link";
  }
  std::string operator()(const SetService& service) const {
    return service.name.empty() ? "Remove the service" : "Set the service to " + service.name;
  }
  std::string operator()(const SetLabels&) const { return "Set the label"; }
  std::string operator()(const SetDue& due) const {
    return "Set the due date of " + numbers_of(due.tasks);
  }
  std::string operator()(const CreateTickets& tickets) const {
    return tickets.tasks.empty() ? "Create tickets for all open tasks"
                                 : "Create a ticket for " + numbers_of(tickets.tasks);
  }
  std::string operator()(const Publish& publish) const {
    return publish.kind == Publish::Kind::kWithdraw ? "Withdraw the public update"
                                                    : "Preview for the status page";
  }
  std::string operator()(const Undo&) const { return "Undo my last change"; }
  std::string operator()(const ReopenIncident&) const { return "Reopen the incident"; }
  std::string operator()(const OpenForm& form) const {
    return form.task ? "Edit " + numbers_of({*form.task}) : "Open the form";
  }
  std::string operator()(const Export& command) const {
    return command.format == ExportFormat::kJson ? "Export JSON" : "Export Markdown";
  }
  std::string operator()(const Help& help) const {
    return help.topic.empty() ? "Help" : "Help on " + help.topic;
  }
  std::string operator()(const Ask&) const { return {}; }
};

}  // namespace

std::string label_of(const Commands& commands, std::string_view input) {
  const bool all_add = std::all_of(commands.begin(), commands.end(), [](const Command& command) {
    return std::holds_alternative<Add>(command);
  });
  if (all_add && commands.size() > 1) return "Add " + std::to_string(commands.size()) + " tasks";
  std::string label;
  for (const Command& command : commands)
    label.append(label.empty() ? "" : " + ").append(std::visit(Labeler{input}, command));
  return cut_plain(label, kLabelCharsMax);
}

}  // namespace slack::incident::grammar
