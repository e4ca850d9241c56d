#include "slack/domain/incident/render/past_board.h"

#include <algorithm>

#include "slack/domain/incident/fold/rewind.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/domain/incident/render/task_lines.h"

namespace slack::incident {
namespace {

// Steps to the changes before and after the last one that is shown.
std::vector<Offer> time_steps(const History& history, crdt::WallTime time) {
  std::vector<Offer> offers;
  const auto offer = [&](const char* label, const Activity& activity) {
    offers.push_back(offer_command(label, "at " + utc_text(effective_time(activity)) + " UTC"));
  };
  const auto later = std::ranges::upper_bound(history, time, {}, effective_time);
  if (later != history.begin()) {
    const auto shown =
        std::ranges::lower_bound(history, effective_time(*(later - 1)), {}, effective_time);
    if (shown != history.begin()) offer("Previous change", *(shown - 1));
  }
  if (later != history.end()) offer("Next change", *later);
  offers.push_back(offer_command("Now", "status"));
  return offers;
}

}  // namespace

void write_past_board(ReplyBuilder& out, const crdt::Document& document, const History& history,
                      crdt::WallTime time, const Situation& situation) {
  const Settings& settings = situation.settings;
  const crdt::Document past = rewind(document, history, time);
  const Incident incident = read_incident(past, situation.id);
  out.line("🕓 *The board as of " + local_time(time, "{date_short_pretty} {time_secs}") + '*');
  if (incident.declared) {
    out.line(incident_headline(incident, settings));
    out.line(incident_facts(incident));
    out.line(update_line(incident));
  }
  const TaskList list = read_tasks(past);
  out.line(counts_headline(count_tasks(list, settings.statuses), incident.resolved()));
  std::size_t hidden = 0;
  for (const Task& task : list.tasks) {
    if (task.removed || task.finished(settings.statuses)) continue;
    if (hidden > 0 || !out.line(task_line(task, settings))) ++hidden;
  }
  if (hidden > 0) out.last_line("… and " + std::to_string(hidden) + " more");
  out.offer(time_steps(history, time));
}

}  // namespace slack::incident
