#include "slack/workspace/chat/notify/announcer.h"

#include <algorithm>
#include <utility>

#include "crdt/base/hash64.h"
#include "slack/domain/incident/model/playbook_runs.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/domain/incident/render/task_lines.h"
#include "slack/workspace/chat/notify/courier.h"
#include "slack/workspace/view/message.h"

namespace slack::chat {
namespace {

// A summary's stored value is the hash of what it shows, or else means that this is unknown.
constexpr std::size_t kSummaryHashBytes = 8;
// The value of a summary that Slack no longer lets the app edit. It is deleted and replaced.
constexpr const char* kRetiredSummary = "retired";

// It leaves out the tasks of an open incident, whose updates would use up the boards' rate limit.
MessageText draw_summary(const Turn& turn) {
  ReplyBuilder out;
  out.line(incident_headline(turn.incident, turn.settings) + " in " +
           channel_mention(turn.address().channel));
  out.line(incident_facts(turn.incident));
  out.line(update_line(turn.incident));
  if (turn.incident.resolved()) {
    const std::size_t open =
        count_tasks(read_tasks(turn.document), turn.settings.statuses).unfinished;
    if (open > 0) out.footer(count_of(open, "open follow-up"));
  }
  return text_of(to_message(out.finish()));
}

// A channel that refuses the summary must not delay the others.
std::string summary_step(const Turn& turn, const std::string& channel) {
  const bool is_main = channel == turn.settings.announcements_of(turn.address().installation);
  return is_main ? "summary" : kFurtherSummaryStep + channel;
}

bool is_gone(const ApiOutcome& outcome) {
  return outcome.verdict == ApiVerdict::kNoMessage || outcome.verdict == ApiVerdict::kImmutable ||
         means_archived(outcome.error);
}

void propose_removal(Turn& turn, const PostedSummary& summary) {
  const auto on_result = [handle = turn.handle, summary](const ApiOutcome& outcome) {
    if (outcome.verdict != ApiVerdict::kDone && !is_gone(outcome)) return;
    handle.update_record([&](crdt::Edit& edit) { edit.remove(summary_path(summary)); });
  };
  turn.propose("summary removal", kDeleteMessage,
               {delete_arguments(summary.channel, summary.ts), on_result});
}

// Returns whether no earlier update can still reach Slack.
bool is_safe_to_update(Turn& turn, const PostedSummary& summary) {
  const auto [known, is_new] = turn.handle.memory.summary_states.try_emplace(summary.channel);
  auto& [state, since] = known->second;
  if (std::exchange(state, summary.hash) != summary.hash || is_new) since = turn.steady();
  return summary.hash.size() == kSummaryHashBytes || turn.reached(since + kCallLifetime);
}

// The hash is replaced with a marker during the call, so that a crash leaves the content unknown.
void propose_update(Turn& turn, const PostedSummary& summary, const MessageText& text,
                    const std::string& hash) {
  const auto prepare = [handle = turn.handle, summary, text, hash]() -> std::optional<Call> {
    const std::string path = summary_path(summary);
    const std::string marker = to_string(handle.context.unique_id());
    if (!handle.update_record([&](crdt::Edit& edit) { edit.write(path, marker); })) return {};
    const auto on_result = [=](const ApiOutcome& outcome) {
      if (outcome.verdict == ApiVerdict::kUnknown) return;
      handle.update_record([&](crdt::Edit& edit) {
        const auto leaves = edit.document().at(path);
        if (leaves.empty()) return;  // Another owner has removed the summary.
        if (outcome.verdict == ApiVerdict::kImmutable) return edit.write(path, kRetiredSummary);
        if (is_gone(outcome)) return edit.remove(path);
        // If another owner has updated it too, either update may have been the last.
        if (leaves.size() > 1 || leaves.front().value != marker)
          return edit.write(path, marker + '?');
        edit.write(path, outcome.verdict == ApiVerdict::kDone ? hash : summary.hash);
      });
    };
    return Call{update_arguments(summary.channel, summary.ts, text), on_result};
  };
  turn.steps.push_back({summary_step(turn, summary.channel),
                        {turn.address().installation, kUpdateMessage},
                        prepare});
}

void propose_summary_post(Turn& turn, const std::string& channel, const MessageText& text,
                          const std::string& hash) {
  if (propose_join(turn, channel)) return;
  const auto prepare = [&turn, channel, text, hash] {
    auto call = prepare_post(turn.handle, "summary", {channel, turn.now}, text);
    if (!call) return call;
    call->on_result = [handle = turn.handle, channel, hash,
                       record = call->on_result](const ApiOutcome& outcome) {
      if (outcome.error == "not_in_channel") handle.memory.channel_to_join = channel;
      record(outcome);
      const std::string ts = posted_ts(outcome.body);
      if (outcome.verdict != ApiVerdict::kDone || ts.empty()) return;
      handle.update_record(
          [&](crdt::Edit& edit) { edit.write(summary_path({ts, channel}), hash); });
    };
    return call;
  };
  turn.steps.push_back(
      {summary_step(turn, channel), {turn.address().installation, kPostMessage, channel}, prepare});
}

void plan_summary_in(Turn& turn, const std::string& channel) {
  const Incident& incident = turn.incident;
  const PostedSummary* kept = current_summary(turn, channel);
  const auto is_summary = [&](const auto& intent) {
    return intent.second.notices.empty() && intent.second.to == channel;
  };
  const bool current = incident.open() || incident.phase.time() > turn.now - kNoticeLifetime;
  if (kept == nullptr && (!current || std::ranges::any_of(turn.record.intents, is_summary))) return;

  const MessageText text = draw_summary(turn);
  const std::string hash = crdt::big_endian(crdt::hash64(text.blocks));
  const bool safe = kept == nullptr || is_safe_to_update(turn, *kept);
  if (kept != nullptr && kept->hash == hash) return;
  turn.postponed = true;  // Until the summary is current, a restart must not forget it.
  if (!safe) return;
  const std::optional<bool> shown = is_public(turn);
  // Slack would not say. Ask again later.
  if (shown == false) turn.reached(turn.steady() + Visibility::kValidFor);
  if (shown != true) return;
  kept == nullptr ? propose_summary_post(turn, channel, text, hash)
                  : propose_update(turn, *kept, text, hash);
}

}  // namespace

std::set<std::string> announcement_channels(const Turn& turn) {
  const Incident& incident = turn.incident;
  if (!incident.declared || incident.merged_into || incident.direct || turn.record.is_private)
    return {};
  std::set<std::string> channels = read_routine(turn.document).announce;
  channels.erase(turn.address().channel);
  channels.insert(turn.settings.announcements_of(turn.address().installation));
  channels.erase("");
  return channels;
}

const PostedSummary* current_summary(const Turn& turn, const std::string& channel) {
  if (!turn.incident.channel || !announcement_channels(turn).contains(channel)) return nullptr;
  const auto found = std::ranges::find_if(turn.record.summaries, [&](const PostedSummary& one) {
    return one.channel == channel && one.hash != kRetiredSummary;
  });
  return found == turn.record.summaries.end() ? nullptr : &*found;
}

void plan_summary(Turn& turn) {
  for (const PostedSummary& summary : turn.record.summaries) {
    if (&summary != current_summary(turn, summary.channel)) propose_removal(turn, summary);
  }
  if (!turn.incident.channel) return;
  for (const std::string& channel : announcement_channels(turn)) plan_summary_in(turn, channel);
}

}  // namespace slack::chat
