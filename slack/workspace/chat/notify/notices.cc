#include "slack/workspace/chat/notify/notices.h"

#include <algorithm>
#include <iterator>
#include <variant>

#include "slack/base/ids/person_id.h"
#include "slack/base/markup/mrkdwn.h"
#include "slack/domain/incident/model/history.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/workspace/chat/notify/announcer.h"
#include "slack/workspace/chat/notify/courier.h"
#include "slack/workspace/chat/notify/wording.h"

namespace slack::chat {
namespace {

// The other side's changes arrive in several documents, and should become one message.
constexpr std::chrono::seconds kMergeSettlesWithin{5};

// The audience for the thread in a playbook's channel is kToAnnouncements and that channel.
std::string channel_of_thread(const Turn& turn, const std::string& audience) {
  return audience == kToAnnouncements ? turn.settings.announcements_of(turn.address().installation)
                                      : audience.substr(1);
}

// The incident's document names them, and can arrive after the activity.
void add_further_threads(const Turn& turn, PendingActivity& pending) {
  if (!turn.incident.declared || !pending.audiences.contains(kToAnnouncements) ||
      std::exchange(pending.has_all_threads, true)) {
    return;
  }
  for (const std::string& channel : announcement_channels(turn)) {
    if (channel != channel_of_thread(turn, kToAnnouncements))
      pending.audiences.insert(kToAnnouncements + channel);
  }
}

// Returns what the activity at `key` has for one audience.
DueNotices activity_notices(const Turn& turn, const crdt::Bytes& key, const std::string& to) {
  const auto activity = load_activity(turn.handle.context, key);
  if (!activity) return {};
  return notices_of(turn.view(), *activity,
                    to.starts_with(kToAnnouncements) ? kToAnnouncements : to);
}

ChatNotice chat_notice_of(const Turn& turn, DueNotice due) {
  ChatNotice notice{.id = due.id.high, .to = due.to, .time = due.due};
  notice.reminder = due.to == kToChannel && std::holds_alternative<Reminder>(due.what);
  notice.is_merge_report = std::holds_alternative<MergeItem>(due.what);
  notice.write = [&turn, due = std::move(due)](ReplyBuilder& out) {
    return words_of(turn.view(), due, true).write(out);
  };
  return notice;
}

// Completes the notice about the activity at `key`. Returns false if it has to wait.
bool prepare_notice(Turn& turn, const crdt::Bytes& key, ChatNotice& notice) {
  const std::string audience = notice.to;
  std::optional<bool> shown = true;
  if (notice.to.starts_with(kToAnnouncements)) {
    const PostedSummary* summary = current_summary(turn, channel_of_thread(turn, notice.to));
    if (summary == nullptr || is_public(turn) != true) return false;
    notice.to = summary->channel;
    notice.thread = summary->ts;
    const auto activity = load_activity(turn.handle.context, key);
    notice.is_broadcast =
        activity &&
        std::ranges::contains(activity->events, EventType::kPageUnanswered, &Event::type);
  } else if (!notice.to.empty()) {
    shown = is_public_to(turn, notice.to);
  }
  notice.write = [&turn, &key, audience, shown](ReplyBuilder& out) {
    return std::ranges::all_of(activity_notices(turn, key, audience), [&](const DueNotice& one) {
      return words_of(turn.view(), one, shown == true).write(out);
    });
  };
  return shown.has_value();
}

// One owner can have been refused while another created the channel. Without a user to tell, Muster
// keeps trying.
bool lacks_channel_for_good(const Turn& turn) {
  return !turn.record.refused.empty() && !turn.incident.channel &&
         (PersonId(turn.incident.declared_by).is_slack_user() || !turn.incident.open());
}

// Returns the notices that are delivered for good, as opposed to those of an intent.
std::set<NoticeId> delivered_notices(const NoticeRecord& record) {
  std::set<NoticeId> delivered = record.covered;
  for (const auto& [id, delivery] : record.intents) {
    for (const NoticeId notice : delivery.notice_ids()) delivered.erase(notice);
  }
  return delivered;
}

}  // namespace

void collect_activities(Turn& turn, std::vector<ChatNotice>& notices) {
  auto& activities = turn.handle.memory.activities;
  if (activities.empty()) return;
  const std::set<NoticeId> delivered = delivered_notices(turn.record);
  const std::set<std::string> announced = announcement_channels(turn);
  // They wait for each other, so that a backlog becomes one message.
  const bool ready = std::ranges::all_of(
      activities, [&](const auto& entry) { return turn.reached(entry.second.ready_at); });
  std::vector<std::pair<CausalOrder, ChatNotice>> ordered;
  for (auto entry = activities.begin(); entry != activities.end();) {
    PendingActivity& pending = entry->second;
    add_further_threads(turn, pending);
    const auto id_for = [&](const std::string& to) {
      return id_in_slack(pending.request, to).high;
    };
    // The record is gone if the channel has been purged.
    const auto stored = turn.handle.context.record(entry->first);
    std::erase_if(pending.audiences, [&](const std::string& to) {
      if (delivered.contains(id_for(to))) return true;
      if (to == kToChannel) return !is_told_in_channel(turn.incident);
      if (to.starts_with(kToAnnouncements)) return !announced.contains(channel_of_thread(turn, to));
      return stored && activity_notices(turn, entry->first, to).empty();
    });
    if (pending.audiences.empty() || pending.time < turn.now - kNoticeLifetime ||
        lacks_channel_for_good(turn) || (stored && !*stored)) {
      entry = activities.erase(entry);
      continue;
    }
    const crdt::Bytes& key = (entry++)->first;
    if (!turn.incident.channel || !stored || !ready) continue;
    for (const std::string& to : pending.audiences) {
      if (turn.record.covered.contains(id_for(to))) continue;
      const crdt::WallTime time(std::chrono::seconds(pending.order.second));
      ChatNotice notice{id_for(to), to, time};
      if (prepare_notice(turn, key, notice)) ordered.emplace_back(pending.order, std::move(notice));
    }
  }
  std::ranges::stable_sort(ordered, {}, [](const auto& pair) { return pair.first; });
  for (auto& [order, notice] : ordered) notices.push_back(std::move(notice));
}

void collect_merges(Turn& turn, std::vector<ChatNotice>& notices) {
  bool& may_have_report = turn.handle.memory.may_have_merge_report;
  if (!may_have_report) return;
  std::vector<ChatNotice> found;
  for (DueNotice& one : merge_notices_of(turn.view()))
    found.push_back(chat_notice_of(turn, std::move(one)));
  may_have_report = !found.empty() || !turn.incident.channel;
  const auto is_new = [&](const ChatNotice& one) {
    return one.is_merge_report && !turn.record.covered.contains(one.id);
  };
  auto& settled_at = turn.handle.memory.merge_report_at;
  if (std::ranges::none_of(found, is_new)) {
    settled_at.reset();
  } else if (!settled_at) {
    settled_at = turn.steady() + kMergeSettlesWithin;
  }
  if (settled_at && !turn.reached(*settled_at)) {
    turn.postponed = true;
    std::erase_if(found, is_new);
  }
  std::ranges::move(found, std::back_inserter(notices));
}

void collect_reminders(Turn& turn, std::vector<ChatNotice>& notices) {
  for (DueNotice& one : reminder_notices_of(turn.view())) {
    if (turn.reached(one.due)) notices.push_back(chat_notice_of(turn, std::move(one)));
  }
}

void collect_obstacles(Turn& turn, std::vector<ChatNotice>& notices) {
  const NoticeRecord& record = turn.record;
  const auto tell = [&](std::string_view what, std::string_view user, crdt::WallTime since,
                        std::string text) {
    if (!PersonId(user).is_slack_user() || since < turn.now - kNoticeLifetime) return;
    notices.push_back({notice_id({what, user}), std::string(user), since, false,
                       [text = std::move(text)](ReplyBuilder& out) { return out.line(text); }});
  };
  if (!record.absent_user.empty() && !turn.incident.direct) {
    tell("absent", record.absent_user, record.absent_since,
         "I saved your change in " + channel_mention(turn.address().channel) +
             ", but I can't post the board there because I'm not a member. Mention me in that "
             "channel to invite me, and the board will appear.");
  }
  if (lacks_channel_for_good(turn)) {
    tell("refused", turn.incident.declared_by, turn.incident.declared_at,
         "Slack would not let me create a channel for " + in_quotes(turn.incident.title.value()) +
             " (`" + escaped(record.refused, 80) +
             "`). Please create one yourself and declare the incident there.");
  }
}

}  // namespace slack::chat
