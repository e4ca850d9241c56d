#include <algorithm>

#include "slack/domain/incident/render/phrases.h"
#include "slack/domain/incident/render/task_lines.h"
#include "slack/workspace/chat/notify/courier.h"
#include "slack/workspace/chat/notify/notice_phrases.h"
#include "slack/workspace/chat/notify/notices.h"

namespace slack::chat {
namespace {

// A condition that lasts is raised again after twice and four times its delay.
constexpr int kReminderRounds = 3;

struct Condition {
  std::string name;
  crdt::WallTime since;
  std::chrono::minutes delay;
  int rounds = kReminderRounds;
};

// Appends the latest round that is due. Its id has its time, so it is the same on every peer.
void remind(Turn& turn, std::vector<Notice>& notices, const Condition& condition,
            std::function<bool(ReplyBuilder&)> write) {
  if (condition.delay.count() == 0) return;
  const crdt::WallTime since = std::max(condition.since, turn.incident.declared_at);
  const crdt::WallTime first = std::max(since + condition.delay, turn.incident.snoozed_until);
  std::optional<crdt::WallTime> due;
  for (int round = 0; round < condition.rounds; ++round) {
    const crdt::WallTime time = first + condition.delay * ((1 << round) - 1);
    if (!turn.reached(time)) break;
    due = time;
  }
  if (!due || *due < turn.now - kNoticeLifetime) return;
  notices.push_back({notice_id({"reminder", condition.name, std::to_string(unix_seconds(*due))}),
                     "", *due, true, std::move(write)});
}

void remind_of_lead(Turn& turn, std::vector<Notice>& notices) {
  const Field& lead = turn.incident.lead;
  if (!lead.value().empty()) return;
  const auto write = [&turn](ReplyBuilder& out) {
    if (!out.line(std::string("⏰ This incident ") + kNoLeadReminderPhrase +
                  ". Who will take it?")) {
      return false;
    }
    out.offer({{"Take the lead", {set_if_unchanged(turn.document, {FieldKind::kLead}, kMe)}}},
              true);
    return true;
  };
  remind(turn, notices, {"lead", lead.time(), turn.settings.reminders.no_lead}, write);
}

void remind_of_update(Turn& turn, std::vector<Notice>& notices) {
  const Incident& incident = turn.incident;
  const crdt::WallTime since =
      std::max({incident.declared_at, incident.update.time(), incident.phase.time()});
  const auto write = [&turn, since](ReplyBuilder& out) {
    const std::string_view lead = turn.incident.lead.value();
    if (!out.line(std::string("⏰ There has been ") + kUpdateReminderPhrase + " for " +
                  duration_text(turn.now - since) + ". " +
                  (lead.empty() ? "Please" : mention(lead) + ", please") + " post one.")) {
      return false;
    }
    out.offer({offer_command("Post an update", "update")}, true);
    return true;
  };
  remind(turn, notices, {"update", since, turn.settings.reminders.overdue_update}, write);
}

void remind_of_tasks(Turn& turn, std::vector<Notice>& notices) {
  if (turn.settings.reminders.stale_task.count() == 0) return;
  const TaskList list = read_tasks(turn.document);
  for (const Task& task : list.tasks) {
    if (!task.open(turn.settings.statuses)) continue;
    const crdt::WallTime since = std::max(task.last_changed, crdt::WallTime(task.header.created));
    const auto write = [&turn, since, id = std::string(task.id)](ReplyBuilder& out) {
      return out.line(std::string("⏰ ") + kTaskReminderPhrase + ' ' +
                      duration_text(turn.now - since) + ": " +
                      task_line(*find_task(turn.document, id), turn.settings));
    };
    remind(turn, notices, {std::string(task.id), since, turn.settings.reminders.stale_task, 1},
           write);
  }
}

}  // namespace

void collect_reminders(Turn& turn, std::vector<Notice>& notices) {
  if (!turn.incident.open() || !turn.incident.channel) return;
  remind_of_lead(turn, notices);
  remind_of_update(turn, notices);
  remind_of_tasks(turn, notices);
}

}  // namespace slack::chat
