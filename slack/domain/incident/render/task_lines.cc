#include "slack/domain/incident/render/task_lines.h"

#include <algorithm>
#include <utility>

#include "slack/base/markup/mrkdwn.h"
#include "slack/base/markup/reply_phrases.h"
#include "slack/base/text/calendar.h"
#include "slack/base/text/typed_text.h"
#include "slack/base/text/utf8.h"
#include "slack/domain/incident/model/playbook_runs.h"
#include "slack/domain/incident/render/phrases.h"

namespace slack::incident {
namespace {

constexpr std::size_t kPeopleShownMax = 10;
constexpr std::size_t kRivalsShownMax = 3;     // More than a partition usually has sides.
constexpr std::size_t kConflictsShownMax = 4;  // Per task.
constexpr std::size_t kRolesShownMax = 8;
constexpr std::size_t kTicketUrlCharsMax = 300;  // A task's line must fit into a section.

// `value_of` returns the value of one of the field's leaves.
template <class ValueOf>
std::string conflict_line(const FieldId& id, const Task* task, const Field& field,
                          const Settings& settings, ValueOf value_of) {
  const auto by = [&](const crdt::Leaf& leaf) {
    return conflict_phrase(task, id, value_of(leaf), settings) + " by " +
           mention(leaf.origin.author);
  };
  std::string line = "⚠️ " + field_phrase(id, task == nullptr ? "" : task->label()) + " has " +
                     count_of(field.rivals.size() + 1, "value") + ": " + by(*field.shown) +
                     " (shown)";
  for (std::size_t i = 0; i < std::min(field.rivals.size(), kRivalsShownMax); ++i) {
    line.append(", ").append(by(*field.rivals[i]));
  }
  return line + ". Set it again to choose one.";
}

}  // namespace

std::string due_suffix(const Task& task, crdt::WallTime now) {
  const auto due = parse_rfc3339(task.due);
  if (!due) return {};
  return is_overdue(*due, now) ? " · *was due on " + due_phrase(task.due) + '*'
                               : " · due on " + due_phrase(task.due);
}

std::string ticket_link(const TicketLink& link) {
  const std::string name = escaped(link.name, 40);
  const bool fits = is_web_address(link.url) && link.url.size() <= kTicketUrlCharsMax;
  return fits ? crdt::concat("<", escape(link.url), "|", name, ">") : name;
}

std::string ticket_suffix(const Task& task) {
  constexpr std::size_t kTicketsShownMax = 2;
  if (task.ticket == nullptr) return {};
  const Ticket& ticket = *task.ticket;
  std::vector<std::string> links;
  for (const TicketLink& link : ticket.links) {
    if (links.size() < kTicketsShownMax) links.push_back(ticket_link(link));
  }
  if (!links.empty()) return " · ticket " + listed_some(links, ticket.links.size());
  if (!ticket.failure) return " · ticket requested";
  return (ticket.failure->is_final ? " · ⚠️ no ticket: " : " · ticket delayed: ") +
         excerpt(escape(ticket.failure->reason), 150);
}

bool may_get_ticket(const Task& task, const Settings& settings) {
  return !settings.tracker.empty() && task.open(settings.statuses) &&
         (task.ticket == nullptr || task.ticket->state() == Ticket::State::kRefused);
}

std::string assignees_phrase(const Task& task) {
  std::string out;
  std::size_t count = 0;
  for (const Assignee& person : task.people) {
    if (!person.assigned() || ++count > kPeopleShownMax) continue;
    out.append(out.empty() ? "" : ", ").append(mention(person.user));
  }
  if (count > kPeopleShownMax) out += " and " + std::to_string(count - kPeopleShownMax) + " more";
  if (count > 0) return out;
  return task.role.empty() ? "unassigned"
                           : "unassigned, for the " +
                                 escaped(unpack<RoleTask>(task.role).role, kRoleCharsMax) + " role";
}

std::string task_line(const Task& task, const Settings& settings, std::size_t text_chars_max) {
  const std::string_view name = task.status_name(settings.statuses);
  const Status* status = settings.statuses.find(name);
  std::string out = task.removed ? "🗑️" : status == nullptr ? "⚪" : status->emoji;
  out.reserve(task.text.value().size() + 96);
  out.append(" *#").append(task.label()).append("* ");
  out.append(excerpt(task.markup(), text_chars_max));
  if (task.removed) return std::move(out) + " · removed";
  if (!task.awaits_assignee(settings.statuses))
    out.append(" · ").append(value_phrase({FieldKind::kStatus}, name, settings));
  return std::move(out) + " · " + assignees_phrase(task) + ticket_suffix(task);
}

std::string conflict_phrase(const Task* task, const FieldId& id, std::string_view value,
                            const Settings& settings) {
  std::vector<std::string> others;
  if (task != nullptr && id.kind == FieldKind::kAssignee)
    others = task->replacements_of(id.subject);
  if (others.empty()) return value_phrase(id, value, settings);
  if (value == kOn) return mention(id.subject);
  const std::size_t count = others.size();
  others.resize(std::min(count, kRivalsShownMax));
  for (std::string& user : others) user = mention(user);
  return listed_some(std::move(others), count);
}

std::vector<std::string> conflict_lines(const Task& task, const Settings& settings) {
  std::vector<std::string> lines;
  const auto add = [&](FieldKind kind, std::string_view user, const Field& field) {
    if (!field.in_conflict() || lines.size() == kConflictsShownMax) return;
    const FieldId id{kind, std::string(task.id), std::string(user)};
    lines.push_back(conflict_line(id, &task, field, settings, [&](const crdt::Leaf& leaf) {
      return kind == FieldKind::kText ? markup_of(leaf, task.markups) : leaf.value;
    }));
  };
  add(FieldKind::kText, "", task.text);
  add(FieldKind::kStatus, "", task.status);
  for (const Assignee& person : task.people) add(FieldKind::kAssignee, person.user, person.field);
  return lines;
}

std::vector<std::string> conflict_lines(const crdt::Document& document, const Settings& settings) {
  std::vector<std::string> lines;
  for (const Conflict& conflict : find_conflicts(document, "i/")) {
    if (lines.size() == kConflictsShownMax) break;
    lines.push_back(conflict_line(conflict.id, nullptr, conflict.field, settings,
                                  [](const crdt::Leaf& leaf) { return leaf.value; }));
  }
  return lines;
}

std::string incident_headline(const Incident& incident, const Settings& settings) {
  std::string out = incident.resolved() ? "✅ *" : "🚨 *";
  if (incident.mark.kind == kDrill) out += "Drill · ";
  if (const std::string_view severity = incident.severity.value(); !severity.empty()) {
    out += value_phrase({FieldKind::kSeverity}, severity, settings) + " · ";
  }
  const std::string_view title = incident.title.value();
  return out + (title.empty() ? kUntitledPhrase : excerpt(title, kTitleCharsMax)) + '*';
}

std::string earlier_incident_heading(const Incident& incident) {
  const std::string_view title = incident.title.value();
  return "*About an earlier incident*" + (title.empty() ? ":" : ", " + in_quotes(title) + ':');
}

std::string incident_facts(const Incident& incident) {
  std::string out = capitalized(escaped(incident.phase_name(), kRoleCharsMax));
  if (incident.resolved()) {
    out += " after " + duration_text(incident.resolved_at - incident.started_at);
  }
  out +=
      incident.lead.value().empty() ? kNoLeadPhrase : kLeadPhrase + mention(incident.lead.value());
  for (std::size_t i = 0; i < std::min(incident.roles.size(), kRolesShownMax); ++i) {
    const auto& [role, user] = incident.roles[i];
    out.append(" · ").append(capitalized(escaped(role, kRoleCharsMax)));
    out.append(": ").append(mention(user));
  }
  if (!incident.service.empty()) out += " · Service: " + escaped(incident.service, kRoleCharsMax);
  if (!incident.call.empty() && !incident.resolved())
    out += " · <" + escape(incident.call) + "|Join the call>";
  if (!incident.mark.kind.empty()) out += " · Marked as " + mark_phrase(incident.mark.value());
  if (incident.started_at != incident.declared_at)
    out += " · Started " + local_time(incident.started_at);
  if (incident.detected_at) out += " · Detected " + local_time(*incident.detected_at);
  if (incident.archived) out += " · Channel archived";
  return out + " · Declared " + local_time(incident.declared_at);
}

std::string labels_line(const LabelValues& labels) {
  std::string out;
  for (const auto& [name, value] : labels) {
    if (!value.empty())
      out += crdt::concat(out.empty() ? "🏷️ " : " · ", escape(name), ": ", escaped(value, 60));
  }
  return shorten(out, 600, 1000);
}

std::vector<std::string> link_lines(const crdt::Document& document, std::size_t chars_max) {
  constexpr std::size_t kLineCharsMax = 3000;  // Of a section in Slack.
  constexpr std::size_t kCountChars = 20;
  const std::vector<PresetLink> links = read_routine(document).links;
  std::vector<std::string> lines;
  std::size_t chars = kCountChars;
  const auto add = [&](const std::string& text) {
    const bool fits = !lines.empty() && utf8_length(lines.back() + text) + 3 <= kLineCharsMax;
    (fits ? lines.back().append(" · ") : lines.emplace_back("🔗 ")).append(text);
    chars += utf8_length(text) + 3;
  };
  std::size_t hidden = 0;
  for (const PresetLink& link : links) {
    const std::string text = crdt::concat("<", escape(link.url), "|", escape(link.title), ">");
    const std::size_t needed = utf8_length(text) + 3;
    if (needed > kLineCharsMax || chars + needed > chars_max) {
      ++hidden;
    } else {
      add(text);
    }
  }
  if (hidden > 0) add("and " + std::to_string(hidden) + " more");
  return lines;
}

std::string update_line(const Incident& incident) {
  if (incident.update.value().empty()) return {};
  std::string quotation = "&gt; ";
  for (const char c : passage(incident.update.value(), 500)) {
    c == '\n' ? quotation.append("\n&gt; ") : quotation.append(1, c);
  }
  return shorten(quotation, 600, 1400) + " — " + mention(incident.update.shown->origin.author) +
         ", " + local_time(incident.update.time());
}

TaskCounts count_tasks(const TaskList& list, const StatusSet& statuses) {
  TaskCounts counts;
  for (const Task& task : list.tasks) {
    if (task.removed) continue;
    ++counts.known;
    if (!task.finished(statuses)) ++counts.unfinished;
  }
  return counts;
}

std::string counts_headline(const TaskCounts& counts, bool resolved) {
  if (counts.known == 0) return phrase::kNoTasks;
  if (counts.unfinished > 0 && resolved)
    return '*' + count_of(counts.unfinished, "follow-up") + '*';
  if (counts.unfinished > 0) {
    return '*' + count_of(counts.unfinished, std::string("unfinished ") + phrase::kTask) +
           phrase::kOfTotal + std::to_string(counts.known);
  }
  return counts.known == 1
             ? "Nothing left to do: the only task is finished"
             : "Nothing left to do: all " + count_of(counts.known, "task") + " are finished";
}

}  // namespace slack::incident
