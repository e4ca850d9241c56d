#include "slack/workspace/chat/notify/courier.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <tuple>
#include <utility>

#include "slack/base/ids/person_id.h"
#include "slack/base/json/json_reader.h"
#include "slack/domain/incident/links/series.h"
#include "slack/domain/incident/model/messages.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/domain/incident/render/task_lines.h"
#include "slack/workspace/chat/notify/notice_phrases.h"
#include "slack/workspace/inbound/signature.h"
#include "slack/workspace/outbound/arguments.h"
#include "slack/workspace/view/message.h"

namespace slack::chat {
namespace {

constexpr std::size_t kNoticesPerMessageMax = 1500;  // Their ids must fit into one field.
constexpr std::chrono::seconds kLateAfter{30};       // A digest says so if it is this late.
constexpr std::string_view kReminderKind = "reminder";
constexpr std::string_view kElsewhereKind = "link";  // For a channel other than the incident's.

using Batch = std::vector<const ChatNotice*>;

// Whether another attempt could not succeed either.
bool is_undeliverable(std::string_view kind, const Delivery& delivery, const ApiOutcome& outcome) {
  if (outcome.verdict != ApiVerdict::kRefused || delivery.notices.empty()) return false;
  return kind == kElsewhereKind || PersonId(delivery.to).is_slack_user() ||
         means_archived(outcome.error);
}

Delivery delivery_of(const Turn& turn, const std::string& to, const Batch& batch) {
  Delivery delivery{.to = to, .time = turn.now, .thread = batch.front()->thread};
  for (const ChatNotice* notice : batch) delivery.notices += crdt::big_endian(notice->id);
  return delivery;
}

MessageText compose(const Turn& turn, const Batch& batch) {
  ReplyBuilder out;
  const ChatNotice& first = *batch.front();
  if (first.to.empty() && is_superseded(turn.handle.context, turn.handle.id))
    out.line(earlier_incident_heading(turn.incident));
  if (first.is_merge_report)
    out.line("🔀 *Some changes were made on peers that were out of touch.*");
  if (first.to.empty() && !first.reminder && turn.now - first.time > kLateAfter) {
    out.line("*Catching up* on " + count_of(batch.size(), "change") + " since " +
             local_time(first.time) + ':');
  }
  for (std::size_t i = 0; i < batch.size(); ++i) {
    if (batch[i]->write(out)) continue;
    out.last_line(kLinesOmittedPhrase + std::to_string(batch.size() - i) + " more in " +
                  channel_mention(turn.address().channel) + '.');
    break;
  }
  if (first.reminder) {
    out.offer({offer_command("Snooze for an hour", "snooze reminders 1h"),
               offer_command("Snooze for a day", "snooze reminders 24h")});
  }
  Message message = to_message(out.finish());
  bind_buttons(message, turn.handle.id);
  return text_of(message);
}

// Proposes a search of a channel's history. `on_page` returns true to end the search early.
// `on_end` runs if it has not, also when Slack refuses the search.
void propose_search(Turn& turn, const std::string& name, const std::string& channel,
                    crdt::WallTime since, std::function<bool(const HistoryPage&)> on_page,
                    std::function<void()> on_end, const std::string& thread = {}) {
  const auto on_result = [&memory = turn.handle.memory, name, on_page = std::move(on_page),
                          on_end = std::move(on_end)](const ApiOutcome& outcome) {
    if (outcome.transient() || outcome.verdict == ApiVerdict::kNoAccess) return;
    const HistoryPage page = read_history(outcome.body);
    memory.cursors.erase(name);
    if (on_page(page)) return;
    if (page.next.empty()) return on_end();
    memory.cursors[name] = page.next;
  };
  const auto cursor = turn.handle.memory.cursors.find(name);
  const bool resumes = cursor != turn.handle.memory.cursors.end();
  // This peer's idea of Slack's time can be ahead by kSignatureAgeMax.
  turn.propose(
      name, thread.empty() ? kReadHistory : kReadThread,
      {history_arguments(channel, since - kSignatureAgeMax, resumes ? cursor->second : "", thread),
       on_result});
}

// Both sides of a partition know the same reminders, so Slack has to be the arbiter. The majority
// goes first, and each side looks for the other's message. Returns whether to post now.
bool may_remind(Turn& turn, const Batch& batch) {
  const ClusterView cluster = turn.handle.context.cluster();
  if (!cluster.partitioned()) return true;
  const crdt::WallTime due = batch.front()->time;
  const auto turn_taken =
      kCallLifetime + std::chrono::seconds(15) * (1 + (cluster.suffix - 'a') % 8);
  if (2 * cluster.reachable <= cluster.peers && !turn.reached(due + turn_taken)) return false;
  if (turn.steady() < turn.handle.memory.reminders_checked_until) return true;
  std::vector<std::pair<crdt::WallTime, NoticeId>> notices;
  for (const ChatNotice* notice : batch) notices.emplace_back(notice->time, notice->id);
  const auto on_page = [handle = turn.handle, notices,
                        to = turn.address().channel](const HistoryPage& page) {
    const auto newest = std::ranges::find_if(
        page.effects, [](const auto& effect) { return effect.id.starts_with(kReminderKind); });
    if (newest == page.effects.end()) return false;
    Delivery delivery{to, handle.context.slack_time()};
    for (const auto& [time, id] : notices) {
      // The two sides' estimates of Slack's time differ by a few seconds.
      if (time <= time_of_ts(newest->ts) + kLateAfter) delivery.notices += crdt::big_endian(id);
    }
    const std::string id = to_string(handle.context.unique_id());
    return !delivery.notices.empty() && handle.update_record([&](crdt::Edit& edit) {
      complete_delivery(edit, id, delivery, "");
    });
  };
  propose_search(turn, "reminder search", turn.address().channel, due, on_page,
                 [handle = turn.handle] {
                   handle.memory.reminders_checked_until =
                       handle.context.now().steady + std::chrono::seconds(10);
                 });
  return false;
}

// Returns the channel to search for a message to `to`, or proposes the call that finds it.
std::optional<std::string> channel_of(Turn& turn, const std::string& to,
                                      std::function<void()> give_up) {
  if (!PersonId(to).is_slack_user()) return to;
  const auto known = turn.handle.memory.direct_channels.find(to);
  if (known != turn.handle.memory.direct_channels.end()) return known->second;
  const auto on_result = [&memory = turn.handle.memory, to,
                          give_up = std::move(give_up)](const ApiOutcome& outcome) {
    const std::string channel = string_at(child(outcome.json(), "channel"), "id");
    if (!channel.empty()) memory.direct_channels[to] = channel;
    if (channel.empty() && !outcome.transient()) give_up();
  };
  turn.propose("open " + to, kOpenDirect, {direct_channel_arguments(to), on_result});
  return std::nullopt;
}

}  // namespace

NoticeId notice_id(std::initializer_list<std::string_view> parts) {
  return crdt::request_id_of(parts).high;
}

std::optional<Call> prepare_post(const Handle& handle, std::string_view kind,
                                 const Delivery& delivery, const MessageText& text,
                                 bool is_broadcast) {
  const std::string id = std::string(kind) + '-' + to_string(handle.context.unique_id());
  if (!handle.update_record([&](crdt::Edit& edit) { begin_delivery(edit, id, delivery); })) {
    return std::nullopt;
  }
  const auto on_result = [handle, kind, id, delivery](const ApiOutcome& outcome) {
    if (outcome.verdict == ApiVerdict::kUnknown) return;
    const bool done = outcome.verdict == ApiVerdict::kDone;
    if (done) handle.context.count("notices_posted");
    const bool joins = kind == kElsewhereKind && outcome.error == "not_in_channel" &&
                       handle.memory.joins_tried.insert(delivery.to).second;
    if (joins) handle.memory.channel_to_join = delivery.to;
    handle.update_record([&](crdt::Edit& edit) {
      if (joins || (!done && !is_undeliverable(kind, delivery, outcome)))
        return cancel_delivery(edit, id);
      complete_delivery(edit, id, delivery, posted_ts(outcome.body));
    });
  };
  return Call{post_arguments(delivery.to, text, id, delivery.thread, is_broadcast), on_result};
}

bool propose_join(Turn& turn, const std::string& channel) {
  Memory& memory = turn.handle.memory;
  if (memory.channel_to_join != channel) return false;
  const auto on_result = [&memory](const ApiOutcome& outcome) {
    if (!outcome.transient()) memory.channel_to_join.clear();
  };
  turn.propose("join", kJoinChannel, {channel_arguments(channel), on_result});
  return true;
}

void plan_notices(Turn& turn, const std::vector<ChatNotice>& notices) {
  std::map<std::tuple<std::string, bool, bool, std::string>, Batch> batches;
  std::set<NoticeId> queued;
  for (const ChatNotice& notice : notices) {
    if (turn.record.covered.contains(notice.id) || !queued.insert(notice.id).second) continue;
    Batch& batch = batches[{notice.to, notice.reminder, notice.is_merge_report, notice.thread}];
    if (batch.size() < kNoticesPerMessageMax) batch.push_back(&notice);
  }
  for (auto& [audience, batch] : batches) {
    const ChatNotice& first = *batch.front();
    const std::string to = first.to.empty() ? turn.address().channel : first.to;
    const bool elsewhere = !first.to.empty() && !PersonId(to).is_slack_user();
    const std::string_view kind = first.reminder          ? kReminderKind
                                  : first.is_merge_report ? "merge"
                                  : elsewhere             ? kElsewhereKind
                                                          : "notice";
    // If the lost message turns out not to exist, its notices join this one.
    const auto is_to = [&](const auto& intent) { return intent.second.to == to; };
    if (std::ranges::any_of(turn.record.intents, is_to) || (elsewhere && propose_join(turn, to)))
      continue;
    std::ranges::stable_sort(batch, {}, &ChatNotice::time);
    if (first.reminder && !may_remind(turn, batch)) continue;
    const auto prepare = [&turn, &notices, to, kind, batch = batch] {
      const MessageText text = compose(turn, batch);
      const Delivery delivery = delivery_of(turn, to, batch);
      std::set<NoticeId> needed;
      for (const ChatNotice& notice : notices) needed.insert(notice.id);
      turn.handle.update_record([&](crdt::Edit& edit) {
        prune_deliveries(edit, turn.now - 2 * kNoticeLifetime, needed);
      });
      return prepare_post(turn.handle, kind, delivery, text,
                          std::ranges::any_of(batch, &ChatNotice::is_broadcast));
    };
    turn.steps.push_back({"post " + to, {turn.address().installation, kPostMessage, to}, prepare});
  }
}

void plan_searches(Turn& turn) {
  auto& since = turn.handle.memory.intents_since;
  std::erase_if(since, [&](const auto& seen) { return !turn.record.intents.contains(seen.first); });
  for (const auto& intent : turn.record.intents) {
    const crdt::Instant first_seen = since.try_emplace(intent.first, turn.steady()).first->second;
    if (!turn.reached(first_seen + kCallLifetime)) continue;
    // If the search is impossible, a duplicate message is better than a lost one.
    const auto not_found = [handle = turn.handle, id = intent.first] {
      handle.update_record([&](crdt::Edit& edit) { cancel_delivery(edit, id); });
    };
    const auto on_page = [handle = turn.handle, intent](const HistoryPage& page) {
      const auto found = std::ranges::find(page.effects, intent.first, &HistoryPage::Effect::id);
      if (found == page.effects.end()) return false;
      handle.update_record([&](crdt::Edit& edit) {
        complete_delivery(edit, intent.first, intent.second, found->ts);
      });
      return true;
    };
    if (const auto channel = channel_of(turn, intent.second.to, not_found)) {
      propose_search(turn, "search " + intent.first, *channel, intent.second.time, on_page,
                     not_found, intent.second.thread);
    }
  }
}

}  // namespace slack::chat
