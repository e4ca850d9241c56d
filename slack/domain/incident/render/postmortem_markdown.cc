#include "slack/base/ids/person_id.h"
#include "slack/base/markup/mrkdwn.h"
#include "slack/base/text/markdown.h"
#include "slack/domain/incident/model/labels.h"
#include "slack/domain/incident/model/postmortem_parts.h"
#include "slack/domain/incident/render/durations.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/domain/incident/render/postmortem.h"
#include "slack/domain/incident/render/task_lines.h"

namespace slack::incident {
namespace {

class MarkdownWriter {
 public:
  explicit MarkdownWriter(const PostmortemSource& source)
      : source_(source), incident_(source.timeline.incident) {}

  std::string write() {
    const std::string_view title = incident_.title.value();
    out_ = "# " + (title.empty() ? "Incident in " + channel() : typed(title)) + '\n';
    write_summary();
    write_sections();
    const Narrator narrator{.settings = source_.settings,
                            .task = task_lookup(tasks_),
                            .note_chars_max = kTextCharsMax,
                            .entries = source_.entries};
    const std::vector<Moment> moments = moments_of(source_.timeline, narrator);
    std::vector<Moment> chosen = moments;
    std::erase_if(chosen,
                  [&](const Moment& one) { return !is_key_event(source_.timeline.document, one); });
    write_moments("Key events", chosen);
    write_moments("Timeline", moments);
    write_tasks();
    write_follow_ups();
    return std::move(out_);
  }

 private:
  static std::string exact_time(crdt::WallTime time) {
    return absolute_time(time, TimePrecision::kSeconds);
  }

  std::string text(std::string_view markup) const { return to_markdown(markup, source_.name_of); }
  // In a user's own words, "@root" need not mean the person with that handle.
  std::string typed(std::string_view markup) const {
    return to_markdown(markup, [&](std::string_view id) {
      return PersonId(id).is_local() || !source_.name_of ? "" : source_.name_of(id);
    });
  }

  std::string channel() const {
    return text(channel_mention(incident_.channel ? incident_.channel->channel : ""));
  }

  std::string assignees(const Task& task) const {
    std::string names;
    for (const std::string& user : task.assignees()) {
      names.append(names.empty() ? "" : ", ").append(text(mention(user)));
    }
    return names.empty() ? "unassigned" : names;
  }

  void row(std::initializer_list<std::string> cells) {
    for (const std::string& cell : cells) out_.append("| ").append(cell).append(" ");
    out_ += "|\n";
  }

  void table(std::string_view heading, std::initializer_list<std::string> columns) {
    out_.append("\n## ").append(heading).append("\n\n");
    row(columns);
    for (std::size_t i = 0; i < columns.size(); ++i) out_ += "| --- ";
    out_ += "|\n";
  }

  void fact(const std::string& name, const std::string& value) {
    out_.append("- **").append(name).append(":** ").append(value).append("\n");
  }

  void write_summary() {
    out_ += '\n';
    if (incident_.channel)
      fact("Channel", '[' + channel() + "](" + permalink(source_.timeline) + ')');
    if (!incident_.declared) return;
    const auto shown = [&](FieldKind kind, std::string_view value) {
      return text(value_phrase({kind}, value, source_.settings));
    };
    fact("Severity", shown(FieldKind::kSeverity, incident_.severity.value()));
    fact("Phase", shown(FieldKind::kPhase, incident_.phase_name()));
    if (!incident_.service.empty())
      fact("Service", text(source_.entries.service(incident_.service)));
    std::string labels;
    for (const auto& [name, value] : read_labels(source_.timeline.document))
      labels += crdt::concat(labels.empty() ? "" : ", ", name, "=", value);
    if (!labels.empty()) fact("Labels", text(escape(labels)));
    fact("Lead", shown(FieldKind::kLead, incident_.lead.value()));
    for (const auto& [role, user] : incident_.roles) {
      fact(text(capitalized(escape(role))), text(mention(user)));
    }
    if (!incident_.mark.kind.empty()) fact("Marked as", text(mark_phrase(incident_.mark.value())));
    if (incident_.started_at != incident_.declared_at)
      fact("Started", exact_time(incident_.started_at));
    if (incident_.detected_at) fact("Detected", exact_time(*incident_.detected_at));
    fact("Declared",
         exact_time(incident_.declared_at) + " by " + text(mention(incident_.declared_by)));
    if (incident_.resolved()) {
      fact("Resolved", exact_time(incident_.resolved_at) + " by " +
                           text(mention(incident_.phase.shown->origin.author)));
    }
    const auto durations = phase_durations(incident_, source_.timeline.history, source_.now);
    std::string phases;
    for (const std::string_view phase : kPhases) {
      const auto found = durations.find(std::string(phase));
      if (found == durations.end()) continue;
      phases.append(phases.empty() ? "" : ", ").append(phase).append(" ");
      phases += duration_text(found->second);
    }
    fact(incident_.resolved() ? "Duration" : "Duration so far",
         duration_text(incident_duration(incident_, source_.now)) + " (" + phases + ')');
    if (!incident_.update.value().empty()) fact("Latest update", typed(incident_.update.value()));
    const std::string_view state = postmortem_state(source_.timeline.document);
    if (state != kPostmortemStates[0]) fact("Postmortem", shown(FieldKind::kReview, state));
  }

  void write_sections() {
    for (const std::string_view section : kPostmortemSections) {
      const auto versions = section_versions(source_.timeline.document, section);
      if (!versions.empty()) out_ += "\n## " + capitalized(std::string(section)) + '\n';
      for (const crdt::Leaf* version : versions) {
        if (versions.size() > 1)
          out_ += "\n*Version by " + text(mention(version->origin.author)) + ":*\n";
        out_ += '\n' + contained_markdown(to_named_lines(version->value, source_.name_of));
      }
    }
  }

  void write_moments(std::string_view heading, const std::vector<Moment>& moments) {
    if (moments.empty()) return;
    table(heading, {"Time", "Elapsed", "Event"});
    const std::int64_t start =
        unix_seconds(incident_.declared ? incident_.started_at : moments.front().time);
    for (const Moment& moment : moments) {
      const std::chrono::seconds elapsed(unix_seconds(moment.time) - start);
      row({exact_time(moment.time),
           (elapsed.count() < 0 ? "-" : "") + duration_text(std::chrono::abs(elapsed)),
           to_markdown(moment.text, names_in_moment(moment, source_.name_of))});
    }
  }

  void write_tasks() {
    const StatusSet& statuses = source_.settings.statuses;
    if (count_tasks(tasks_, statuses).known == 0) return;
    table("Tasks", {"Number", "Task", "Status", "Assignees", "Finished after"});
    for (const Task& task : tasks_.tasks) {
      if (task.removed) continue;
      const auto finished = finished_at(task, statuses);
      const std::string_view status =
          task.awaits_assignee(statuses) ? "open" : task.status_name(statuses);
      row({task.label(), typed(task.markup()), text(escape(status)), assignees(task),
           finished ? duration_text(*finished - crdt::WallTime(task.header.created)) : ""});
    }
  }

  void write_follow_ups() {
    const StatusSet& statuses = source_.settings.statuses;
    if (!incident_.resolved() || count_tasks(tasks_, statuses).unfinished == 0) return;
    out_ += "\n## Follow-ups\n\n";
    for (const Task& task : tasks_.tasks) {
      if (task.removed || task.finished(statuses)) continue;
      out_.append("- [ ] Task ").append(task.label()).append(": ").append(typed(task.markup()));
      out_.append(" (").append(assignees(task));
      if (!task.due.empty()) out_.append(", due ").append(text(due_phrase(task.due)));
      if (task.ticket && !task.ticket->links.empty())
        out_.append(", ticket ").append(text(ticket_link(task.ticket->links.front())));
      out_ += ")\n";
    }
  }

  const PostmortemSource& source_;
  const Incident& incident_;
  const TaskList tasks_ = read_tasks(source_.timeline.document);
  std::string out_;
};

}  // namespace

std::string postmortem_markdown(const PostmortemSource& source) {
  return MarkdownWriter(source).write();
}

}  // namespace slack::incident
