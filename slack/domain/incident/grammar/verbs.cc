#include "slack/domain/incident/grammar/verbs.h"

#include <algorithm>
#include <map>

#include "crdt/base/check.h"
#include "slack/domain/incident/english/words.h"
#include "slack/domain/incident/grammar/task_phrase.h"

namespace slack::incident::grammar {
namespace {

Match without_arguments(const Call& call, std::string_view fillers, Command command) {
  if (!skip(call.arguments, fillers).empty()) return std::nullopt;
  return Reading{std::move(command)};
}

Match read_undo(const Call& call) {
  if (Match match = without_arguments(call, "that this it my the last change", Undo{}))
    return match;
  const Phrase phrase = scan_phrase(call.arguments, call.input.vocabulary.statuses);
  if (!phrase.rest.empty() || phrase.tasks.empty() || !call.input.has_task(phrase.tasks[0]))
    return std::nullopt;
  return ask_or_add(call.input, {Undo{}, TaskAction{Action::kReopen, phrase.tasks}},
                    "`undo` reverts your latest change, whichever task it was about.");
}

Match read_reopening(const Call& call) {
  return without_arguments(call, "the this incident", ReopenIncident{});
}

Match read_list_call(const Call& call) {
  return read_filter(call.input, call.arguments, /*has_verb=*/true);
}

constexpr Verb kVerbTable[] = {
    {Section::kTasks, Shape::kDescription, "add +", "", "add TEXT [@user] [!status]",
     "Add a task. The word `add` is optional if the text reads as one.",
     "With `add`, the text becomes a task even if it looks like a command. Each line is "
     "one task. `add` alone opens a form."},
    {Section::kTasks, read_list_call, "list ls", "show view board", "list [FILTER] [page N]",
     "List unfinished tasks, or those that match a filter.",
     "The filters are `all`, `open`, `finished`, `mine`, `unassigned`, `removed`, users and "
     "statuses. The word `list` is optional: `mine !red`."},
    {Section::kTasks, Shape::kShow, "show", "view list ls info details", "3;show 3",
     "Show one task in full."},
    {Section::kTasks, Shape::kChange, "set", "mark make move change status", "3 !red @ann -@bob",
     "Set a task's status, assign Ann and unassign Bob.",
     "Any one part is enough. Several tasks can change at once: `1-3 !green`."},
    {Section::kTasks, Shape::kEdit, "edit", "update rename reword", "3: TEXT;edit 3",
     "Replace a task's text, or edit the task in a form."},
    {Section::kTasks, Shape::kAction, "done close resolve",
     "closed resolved finish finished complete completed fixed did", "done 3", "Finish tasks.",
     "One command can name several tasks: `done 1 2 5-7`.", Action::kDone},
    {Section::kTasks, Shape::kAction, "cancel", "canceled cancelled skip wontfix", "cancel 3",
     "Finish tasks that are no longer needed.", "", Action::kCancel},
    {Section::kTasks, Shape::kAction, "reopen", "re-open reopened open undone", "reopen 3",
     "Reopen finished tasks.", "", Action::kReopen},
    {Section::kTasks, Shape::kAction, "take", "takes taking took claim grab own owns working",
     "take 3", "Assign tasks to yourself.", "", Action::kTake},
    {Section::kTasks, Shape::kAction, "drop", "unclaim untake", "drop 3",
     "Unassign yourself from tasks.", "", Action::kDrop},
    {Section::kTasks, Shape::kAssign, "assign", "assigned give", "assign 3 @ann", "Add assignees."},
    {Section::kTasks, Shape::kUnassign, "unassign", "unassigned", "unassign 3 @bob",
     "Remove assignees."},
    {Section::kTasks, Shape::kReassign, "reassign", "re-assign transfer hand handover handoff",
     "reassign 3 @ann", "Replace all assignees.",
     "`reassign 3 to nobody` leaves the task unassigned."},
    {Section::kTasks, Shape::kAction, "remove delete", "rm del", "remove 3",
     "Remove tasks from all lists.",
     "`list removed` shows removed tasks, and `restore` brings them back.", Action::kRemove},
    {Section::kTasks, Shape::kAction, "restore", "undelete", "restore 3",
     "Bring back removed tasks.", "", Action::kRestore},
    {Section::kTasks, Shape::kAction, "top", "prioritize", "top 3",
     "Move tasks to the top of the list.", "", Action::kTop},
    {Section::kTasks, Shape::kFollowUp, "due", "", "due 3 friday", "Set a task's due date.",
     "Also `tomorrow`, `in 2 weeks`, `march 3`, `2026-03-01` and `none`. The day is in your time "
     "zone."},
    {Section::kTasks, Shape::kFollowUp, "ticket", "", "ticket 3;ticket all",
     "Create tickets in your tracker.",
     "The task keeps the link, and is finished when its ticket is closed. For a private incident, "
     "Muster asks first."},

    {Section::kIncident, read_declaration, "declare", "", "declare [--new] TITLE [sev N] [@lead]",
     "Declare an incident here, or in a new channel.",
     "After a resolution, it starts the channel's next incident. `--new` creates a public channel "
     "and `--private` a private one. You can also end with \"in a "
     "new channel\". `declare` alone opens a form."},
    {Section::kIncident, read_phase, "status", "phase", "status;status PHASE [TEXT]",
     "Show the incident and its open tasks, or set its phase.",
     "The phases are `investigating`, `identified`, `monitoring` and `resolved`. The text is "
     "posted as a status update."},
    {Section::kIncident, read_status_update, "update", "", "update: TEXT", "Post a status update.",
     "The colon is required, because \"update the runbook\" is a task. `status: TEXT` does the "
     "same, and `update` alone opens a form."},
    {Section::kIncident, read_publication, "publish unpublish", "",
     "publish;publish [PHASE] [api=major_outage] [\"TITLE\"]: TEXT;unpublish",
     "Tell customers on the status page, or withdraw the latest update.",
     "You see a preview first. `publish` alone opens a form. Nothing of the incident is copied."},
    {Section::kIncident, read_severity, "sev severity", "", "sev N", "Set the severity."},
    {Section::kIncident, read_title, "title", "rename", "title: TEXT", "Set the title.",
     "Without the colon, Muster asks whether you meant a title or a task."},
    {Section::kIncident, Shape::kLead, "lead", "commander ic", "lead [@user]",
     "Set the lead. The default is you.", "`lead none` leaves the incident without a lead."},
    {Section::kIncident, read_role, "role", "", "role NAME [@user]",
     "Give someone a role. The default is you.",
     "`role comms none` clears the role. A name of several words needs a colon: `role customer "
     "liaison: @ann`."},
    {Section::kIncident, read_call_link, "call", "", "call LINK",
     "Set the link to the incident's call.",
     "The board and later pages show it. `call none` removes it."},
    {Section::kIncident, Shape::kLabel, "service", "", "service NAME",
     "Set the incident's service.",
     "That does not page the service, but can start a playbook. `service none` removes it."},
    {Section::kIncident, Shape::kLabel, "label unlabel", "", "label region=eu;unlabel region",
     "Set or remove a label.",
     "One command can set several. For the choice of a field, `label security` is enough."},
    {Section::kIncident, read_note, "note", "comment", "note [3] TEXT",
     "Add a note to the timeline, or to a task.",
     "All further lines of the message belong to the note."},
    {Section::kIncident, read_history, "timeline history", "", "timeline [page N];history 3",
     "Show the timeline, or the history of a task.", "`timeline TEXT` adds a note."},
    {Section::kIncident, read_moment, "at", "", "at 14:05", "Show the board as it was then.",
     "The time is in your time zone. Also `at 2:05pm`, `at yesterday 23:30`, `at 2026-03-01 14:05 "
     "UTC` and `at 20m ago`."},
    {Section::kIncident, read_playbook_command, "playbook playbooks", "", "playbook NAME;playbooks",
     "Run a playbook, or list the playbooks."},
    {Section::kIncident, read_duration, "snooze", "unsnooze", "snooze [2h];snooze off",
     "Pause or resume your pages, or if you have none, the reminders.",
     "The default is one hour. Durations look like `30m`, `2h` or `1d`, up to `7d`. In an "
     "incident, `snooze reminders` never pauses a page. `snooze page` also pauses a page that "
     "went to someone else."},
    {Section::kIncident, read_resolution, "resolve", "", "resolve;resolve: TEXT",
     "Resolve the incident.",
     "A closing update needs the colon, because \"resolve DNS issue\" may be a task."},
    {Section::kIncident, read_reopening, "reopen", "re-open unresolve", "reopen",
     "Reopen the resolved incident."},
    {Section::kIncident, Shape::kCorrection, "impact cause", "", "impact: TEXT;cause: TEXT",
     "Add a paragraph to the postmortem.",
     "The colon is required. `summary:` and `lessons:` work too. To edit the text, use the "
     "console."},
    {Section::kIncident, read_format, "export", "postmortem post-mortem", "export [json]",
     "Export the postmortem as Markdown or JSON."},
    {Section::kIncident, Shows{Report::kFollowUps}, "follow-ups followups", "", "follow-ups",
     "List the open tasks of this channel's resolved incidents."},
    {Section::kIncident, Shape::kPrevious, "previous", "", "previous [COMMAND]",
     "Show the channel's previous incident, or run a command on it.",
     "For example, `previous done 3` or `previous export`."},

    {Section::kCorrections, Shape::kCorrection, "started detected", "",
     "started 13:50;detected 2pm;resolved 20m ago",
     "Set when the incident started, was detected or was resolved.",
     "Times are in your time zone, and have the same forms as for `at`. The last command also "
     "resolves an open incident."},
    {Section::kCorrections, Shows{Report::kNotes}, "notes", "",
     "notes;note at 13:50: TEXT;edit note 2: TEXT;remove note 2",
     "List the notes, add one at a past time, or change one.",
     "Without a number, `edit note` and `remove note` mean your latest note."},
    {Section::kCorrections, Shape::kCorrection, "drill duplicate", "",
     "drill;false alarm;duplicate of #channel;mark as real",
     "Keep the incident out of statistics, or count it again.",
     "A false alarm or a duplicate is also resolved. A duplicate names a channel, an incident's "
     "id, or `previous`."},

    {Section::kPaging, read_page, "page", "", "page @ann [TEXT];page POLICY[: TEXT]",
     "Page people, or start an escalation policy.",
     "A schedule's name pages whoever is on call, and a service's name starts its policy."},
    {Section::kPaging, read_acknowledgement, "ack acknowledge", "acked acknowledged",
     "ack;ack all;ack for NAME", "Acknowledge your pages, which stops them.",
     "`ack all` includes your pages outside this incident. `for NAME` selects the page of a policy "
     "or a person, also after the other answers."},
    {Section::kPaging, Shape::kSteering, "unack unacknowledge", "", "unack",
     "Take back an acknowledgement or a snooze.", "The policy begins again."},
    {Section::kPaging, Shape::kSteering, "escalate", "", "escalate;escalate to NAME",
     "Page the next step now, or someone else.",
     "Name a person, a policy, a schedule or a service. If they do not answer, the policy goes on "
     "with its next step."},
    {Section::kPaging, Shape::kSteering, "reassign", "", "reassign NAME",
     "Page someone else instead.",
     "Name a person, a policy, a schedule or a service. If they do not answer, the policy begins "
     "again."},
    {Section::kPaging, Shape::kSteering, "cancel unpage", "", "cancel page;stop paging;unpage",
     "End a page that a person started.",
     "An alert that still fires is only muted for `safeguards.mute_after_resolve`."},
    {Section::kPaging, read_on_call, "oncall on-call", "",
     "oncall [NAME];oncall take [NAME] [2h];oncall give [NAME] @ann [2h];"
     "oncall swap [NAME];oncall accept [NAME];oncall withdraw [NAME]",
     "Show who is on call, take or give a shift, or ask for cover.",
     "The change lasts for the rest of the current shift, unless you give a duration. The name is "
     "optional if there is only one schedule. For a policy or a service, `oncall NAME` shows whom "
     "its first step would page. `oncall swap` asks your colleagues to take your current or next "
     "shift."},

    {Section::kPaging, Shape::kPager, "alerts", "", "alerts [NAME]",
     "List the firing alerts, with buttons.",
     "Name a service to list only its alerts. `alert ID COMMAND` answers one, closes it or adds a "
     "note."},
    {Section::kPaging, Shape::kPager, "why", "", "why", "Show why you were last paged.",
     "With an alert's id, it shows that alert's history."},
    {Section::kPaging, Shape::kPager, "shifts", "", "shifts", "List your next duties."},
    {Section::kPaging, Shape::kPager, "away", "", "away 2 aug to 16 aug;away end",
     "Say when you are away, and ask for cover.",
     "Both days are included. You are paged then only if nobody else can be. `away` alone "
     "lists your absences."},
    {Section::kPaging, Shape::kPager, "maintenance", "", "maintenance;maintenance NAME 1h",
     "List the maintenance windows, or hold a service's pages."},
    {Section::kOther, read_undo, "undo", "", "undo", "Revert your latest change.",
     "After a page, it cancels that page."},
    {Section::kOther, Shows{Report::kIncidents, "open"}, "incidents", "", "incidents",
     "List the open incidents."},
    {Section::kOther, read_period, "stats", "statistics", "stats [30d]",
     "Show statistics of this workspace's incidents.",
     "The period is 30 days, or one such as `7d`, `12w`, `6mo`, `1y` or `all`."},
    {Section::kOther, Shows{Report::kSettings}, "settings config", "", "settings",
     "Show the settings."},
    {Section::kOther, Shows{Report::kHealth}, "health", "", "health",
     "Show the state of the Muster cluster."},
    {Section::kOther, Shows{Report::kWebLink}, "web", "", "web",
     "Get a personal link to the web console.", "The console keeps working while Slack is down."},
    {Section::kOther, read_topic, "help ?", "usage commands man info", "help [VERB]",
     "Show help."}};

// Decides most comparisons without reading the words.
struct ShorterFirst {
  bool operator()(std::string_view a, std::string_view b) const {
    if (a.size() != b.size()) return a.size() < b.size();
    return !a.empty() && (a[0] != b[0] ? a[0] < b[0] : a < b);
  }
};

using VerbIndex = std::map<std::string_view, std::vector<const Verb*>, ShorterFirst>;

VerbIndex make_verb_index() {
  VerbIndex index;
  for (const auto list : {&Verb::names, &Verb::synonyms}) {
    for (const Verb& verb : verbs()) {
      for (const std::string_view word : split(verb.*list, ' ')) index[word].push_back(&verb);
    }
  }
  return index;
}

}  // namespace

Match Verb::read(const Call& call) const {
  if (const auto* reader = std::get_if<CallReader>(&syntax)) return (*reader)(call);
  const auto* shows = std::get_if<Shows>(&syntax);
  if (shows == nullptr) return std::nullopt;
  return without_arguments(call, shows->fillers, Show{shows->report});
}

std::span<const Verb> verbs() { return kVerbTable; }

std::span<const Verb* const> verbs_called(std::string_view word) {
  static const VerbIndex kIndex = make_verb_index();
  const auto found = kIndex.find(word);
  if (found == kIndex.end()) return {};
  return found->second;
}

std::vector<std::string_view> names_near(std::string_view word) {
  static const std::vector<std::string_view> kNames = [] {
    std::vector<std::string_view> names;
    for (const Verb& verb : verbs()) {
      for (const std::string_view name : split(verb.names, ' ')) {
        if (name.size() > 1 && std::count(names.begin(), names.end(), name) == 0)
          names.push_back(name);
      }
    }
    return names;
  }();
  std::vector<std::string_view> near;
  for (const std::string_view name : kNames) {
    if (one_edit_apart(word, name)) near.push_back(name);
  }
  return near;
}

std::string_view name_of(Action action) {
  for (const Verb& verb : verbs()) {
    if (verb.shape() == Shape::kAction && verb.action == action) return verb.name();
  }
  CHECK(false);
}

std::string_view name_of(Report report) {
  for (const Verb& verb : verbs()) {
    const auto* shows = std::get_if<Shows>(&verb.syntax);
    if (shows != nullptr && shows->report == report) return verb.name();
  }
  return report == Report::kPlaybooks ? "playbooks" : "board";
}

std::vector<std::string_view> split(std::string_view list, char separator) {
  std::vector<std::string_view> parts;
  while (!list.empty()) {
    parts.push_back(list.substr(0, list.find(separator)));
    list.remove_prefix(std::min(parts.back().size() + 1, list.size()));
  }
  return parts;
}

}  // namespace slack::incident::grammar
