#include "slack/incident/notify/announcer.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "crdt/base/hash64.h"
#include "slack/incident/notify/courier.h"
#include "slack/incident/view/phrases.h"
#include "slack/incident/view/task_lines.h"
#include "slack/text/json_reader.h"

namespace slack::incident {
namespace {

// It leaves out the tasks of an open incident, whose updates would use up the boards' rate limit.
MessageText draw_summary(const Turn& turn) {
  MessageBuilder out;
  out.line(incident_headline(turn.incident, turn.settings) + " in " +
           channel_mention(turn.address().channel));
  out.line(incident_facts(turn.incident));
  out.line(update_line(turn.incident));
  if (turn.incident.resolved()) {
    const std::size_t open =
        count_tasks(read_tasks(turn.document), turn.settings.statuses).unfinished;
    if (open > 0) out.footer(count_of(open, "open follow-up"));
  }
  return text_of(out.finish());
}

bool is_gone(const ApiOutcome& outcome) {
  return outcome.verdict == ApiVerdict::kNoMessage || outcome.verdict == ApiVerdict::kImmutable ||
         outcome.error == "is_archived";
}

void propose_removal(Turn& turn, const PostedSummary& summary) {
  const auto on_result = [handle = turn.handle, summary](const ApiOutcome& outcome) {
    if (outcome.verdict != ApiVerdict::kDone && !is_gone(outcome)) return;
    handle.update_record([&](crdt::Edit& edit) { edit.remove(summary_path(summary)); });
  };
  turn.propose("summary removal", kDeleteMessage,
               {delete_arguments(summary.channel, summary.ts), on_result});
}

void propose_update(Turn& turn, const PostedSummary& summary, const MessageText& text,
                    const std::string& hash) {
  if (!turn.reached(turn.handle.memory.summary_unsafe_until)) return;
  const auto on_result = [handle = turn.handle, summary, hash](const ApiOutcome& outcome) {
    const bool lost = outcome.verdict == ApiVerdict::kUnknown;
    if (lost) handle.memory.summary_unsafe_until = handle.context.now().steady + kCallLifetime;
    handle.update_record([&](crdt::Edit& edit) {
      const std::string path = summary_path(summary);
      if (is_gone(outcome)) return edit.remove(path);
      if (lost || outcome.verdict == ApiVerdict::kDone) edit.write(path, lost ? "" : hash);
    });
  };
  turn.propose("summary", kUpdateMessage,
               {update_arguments(summary.channel, summary.ts, text), on_result});
}

void propose_summary_post(Turn& turn, const std::string& channel, const MessageText& text) {
  Memory& memory = turn.handle.memory;
  if (memory.channel_to_join == channel) {
    const auto joined = [&memory](const ApiOutcome&) { memory.channel_to_join.clear(); };
    return turn.propose("summary join", kJoinChannel, {json_text({{"channel", channel}}), joined});
  }
  const auto prepare = [&turn, &memory, channel, text] {
    auto call = prepare_post(turn.handle, "summary", {channel, turn.now}, text);
    if (!call) return call;
    call->on_result = [&memory, channel, record = call->on_result](const ApiOutcome& outcome) {
      if (outcome.error == "not_in_channel") memory.channel_to_join = channel;
      record(outcome);
    };
    return call;
  };
  turn.steps.push_back({"summary", {turn.address().installation, kPostMessage, channel}, prepare});
}

}  // namespace

void plan_summary(Turn& turn) {
  const Incident& incident = turn.incident;
  const std::string channel = turn.settings.announcements_of(turn.address().installation);
  const bool wanted = incident.declared && incident.channel && !incident.merged_into &&
                      !incident.direct && !turn.record.is_private;
  const PostedSummary* kept = nullptr;
  for (const PostedSummary& summary : turn.record.summaries) {
    if (wanted && kept == nullptr && summary.channel == channel) {
      kept = &summary;
    } else {
      propose_removal(turn, summary);
    }
  }
  if (!wanted || channel.empty()) return;
  const auto is_summary = [](const auto& intent) { return intent.second.notices.empty(); };
  const bool current = incident.open() || incident.phase.time() > turn.now - kNoticeLifetime;
  if (kept == nullptr && (!current || std::ranges::any_of(turn.record.intents, is_summary))) return;
  const MessageText text = draw_summary(turn);
  const std::string hash = crdt::big_endian(crdt::hash64(text.blocks));
  if (kept != nullptr && kept->hash == hash) return;
  const std::optional<bool> shown = is_public(turn);
  // Slack would not say. Ask again later.
  if (shown == false) turn.reached(turn.steady() + Visibility::kValidFor);
  if (shown != true) return;
  kept == nullptr ? propose_summary_post(turn, channel, text)
                  : propose_update(turn, *kept, text, hash);
}

}  // namespace slack::incident
