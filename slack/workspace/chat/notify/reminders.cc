#include <algorithm>

#include "slack/base/ids/person_id.h"
#include "slack/base/markup/mrkdwn.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/domain/incident/render/task_lines.h"
#include "slack/domain/status/publishing.h"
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
  std::chrono::seconds delay;
  int rounds = kReminderRounds;
  std::string to{};  // A user, or empty for the channel.
};

// Appends the latest round that is due. Its id has its time, so it is the same on every peer.
void remind(Turn& turn, std::vector<ChatNotice>& notices, const Condition& condition,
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
                     condition.to, *due, condition.to.empty(), std::move(write)});
}

void remind_of_lead(Turn& turn, std::vector<ChatNotice>& notices) {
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

void remind_of_update(Turn& turn, std::vector<ChatNotice>& notices) {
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

void remind_of_tasks(Turn& turn, std::vector<ChatNotice>& notices) {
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

// Once the channel is archived, the lead gets a DM.
void remind_of_public_page(Turn& turn, std::vector<ChatNotice>& notices,
                           const status_page::PageSettings& page,
                           const status_page::PublicIncident& shown) {
  constexpr std::chrono::seconds kResolvedPageGrace = std::chrono::minutes(10);
  constexpr int kPublicReminderRounds = 6;
  const std::string lead(turn.incident.lead.value());
  if (turn.incident.archived && !PersonId(lead).is_slack_user()) return;
  const bool is_over = turn.incident.resolved();
  const crdt::WallTime since =
      std::max(shown.latest().stored_at, is_over ? turn.incident.phase.time() : crdt::WallTime());
  const Condition condition{
      shown.id, since,
      is_over ? std::min(page.remind_after, kResolvedPageGrace) : page.remind_after,
      kPublicReminderRounds, turn.incident.archived ? lead : ""};
  const std::string link = '<' + escape(page.url_of(shown.id)) + "|the status page>";
  const std::string line = crdt::concat(
      is_over ? "⏰ This incident is resolved, but " + link + " still shows it as open. "
              : "⏰ Customers have had no update on " + link + " for " +
                    duration_text(turn.now - since) + ". ",
      lead.empty() ? "Please" : mention(lead) + ", please", " publish an update.");
  const Offer offer{"Publish an update",
                    {RunText{"publish"}, condition.to.empty() ? "" : turn.address().channel}};
  remind(turn, notices, condition, [line, offer](ReplyBuilder& out) {
    if (!out.line(line)) return false;
    out.offer({offer}, true);
    return true;
  });
}

}  // namespace

std::vector<status_page::PublicIncident> open_public_incidents(FeatureContext& context,
                                                               const ChannelId& id,
                                                               const crdt::Document& document) {
  auto found = status_page::public_incidents_of(context, id, document);
  if (!found) return {};
  std::erase_if(*found, [](const status_page::PublicIncident& one) {
    return !one.is_shown() || one.is_maintenance() || is_final(one.latest().stage);
  });
  return *std::move(found);
}

void collect_reminders(Turn& turn, std::vector<ChatNotice>& notices) {
  if (!turn.incident.channel) return;
  for (const auto& shown :
       open_public_incidents(turn.handle.context, turn.handle.id, turn.document)) {
    const auto page = status_page::load_page_settings(turn.handle.context);
    if (page && *page) remind_of_public_page(turn, notices, **page, shown);
  }
  if (!turn.incident.open()) return;
  remind_of_lead(turn, notices);
  remind_of_update(turn, notices);
  remind_of_tasks(turn, notices);
}

}  // namespace slack::chat
