// BoardKeeper's half that takes Slack's answers, and notes what came of each call.
#include <algorithm>
#include <utility>

#include "crdt/base/request_id.h"
#include "crdt/document/edit.h"
#include "node/state/board.h"

namespace node {

using crdt::Instant;
using crdt::Now;

std::map<std::string, std::uint64_t> BoardCounters::by_name() const {
  return {{"slack_calls", calls},           {"slack_calls_rate_limited", rate_limited},
          {"slack_calls_refused", refused}, {"slack_calls_unanswered", unanswered},
          {"boards_deleted", deleted},      {"boards_posted", posted},
          {"boards_updated", updated}};
}

void BoardKeeper::take(const Now& now, const ApiAnswer& answer, Effects& effects) {
  if (const auto word = words_.extract(answer.call)) {
    const bool limited =
        slack::read_answer(answer.status, answer.body).verdict == slack::ApiVerdict::kRateLimited;
    if (limited) hold(now.steady, word.mapped(), slack::kPostEphemeral, answer.retry_after);
    return;
  }
  const auto asked = calls_.find(answer.call);
  if (asked == calls_.end()) return;
  Call call = std::move(asked->second);
  calls_.erase(asked);
  Channel& channel = channels_[call.name];
  channel.called = false;
  channel.look_at = channel.since = now.steady;
  sooner(look_at_, now.steady);
  const std::string installation = installation_of(call.name);
  const slack::ApiOutcome outcome = slack::read_answer(answer.status, answer.body);
  if (outcome.verdict == slack::ApiVerdict::kUnknown) return unanswered(now.steady, call, channel);
  unanswered_.erase(installation);
  switch (outcome.verdict) {
    case slack::ApiVerdict::kUnknown:
      return;
    case slack::ApiVerdict::kDone:
      return done(now, call, outcome.body);
    case slack::ApiVerdict::kRateLimited:
      channel.intent_free = call.method == slack::kPostMessage;
      return hold(now.steady, installation, call.method, answer.retry_after);
    case slack::ApiVerdict::kNoMessage:
      write(now, call.name, [&](auto& edit) { slack::incident::note_gone(edit, call.what); });
      return;
    case slack::ApiVerdict::kNoAccess:
      return shut(now, call, outcome.error, effects);
    case slack::ApiVerdict::kNoChannel:
    case slack::ApiVerdict::kRefused:
      return refused(now, std::move(call), outcome.error, effects);
  }
}

void BoardKeeper::hold(Instant now, const std::string& installation, std::string_view method,
                       std::chrono::seconds retry_after) {
  ++counters_.rate_limited;
  budget_.hold(installation, method, now + std::max(retry_after, std::chrono::seconds(1)));
}

void BoardKeeper::done(const Now& now, const Call& call, const std::string& body) {
  troubles_.erase(call.name);
  if (call.method == slack::kReadHistory) return read_page(now, call, body);
  Shown shown = call.shown;
  if (call.method == slack::kPostMessage) {
    shown.ts = slack::posted_ts(body);
    // Posted, and nobody knows under which name: its history does.
    if (shown.ts.empty()) return unanswered(now.steady, call, channels_[call.name]);
    ++counters_.posted;
  }
  if (call.method == slack::kUpdateMessage) {
    ++counters_.updated;
    channels_[call.name].quiet_until.reset();
  }
  if (call.method == slack::kDeleteMessage) ++counters_.deleted;
  write(now, call.name, [&](crdt::Edit& edit) {
    if (call.method == slack::kPostMessage) {
      slack::incident::end_intent(edit, call.what);
      slack::incident::note_posted(edit, shown.ts);
    }
    if (call.method == slack::kDeleteMessage) return slack::incident::note_gone(edit, call.what);
    if (call.method == slack::kAddPin) return slack::incident::note_pinned(edit, call.what);
    slack::incident::note_shown(edit, shown);
  });
}

// A page of the channel's history: was the board of an open intent posted?
void BoardKeeper::read_page(const Now& now, const Call& call, const std::string& body) {
  slack::HistoryPage page = slack::read_history(body);
  std::vector<std::string> found;
  for (auto& effect : page.effects) {
    if (effect.id == call.what) found.push_back(std::move(effect.ts));
  }
  std::string& next = channels_[call.name].page;
  next = found.empty() ? std::move(page.next) : std::string();
  if (!next.empty()) return;
  write(now, call.name, [&](crdt::Edit& edit) {
    for (const std::string& ts : found) slack::incident::note_posted(edit, ts);
    slack::incident::end_intent(edit, call.what);
  });
}

void BoardKeeper::unanswered(Instant now, const Call& call, Channel& channel) {
  constexpr int kDoublings = 6;  // Up to a minute.
  ++counters_.unanswered;
  int& times = unanswered_[installation_of(call.name)];
  times = std::min(times + 1, kDoublings);
  budget_.hold(installation_of(call.name), {}, now + std::chrono::seconds(1 << times));
  if (call.method == slack::kUpdateMessage) channel.quiet_until = now + kCallEnds;
  if (call.method != slack::kPostMessage) return;
  channel.intent_seen = now;
  channel.intent_free = false;
}

// Noted for this version of the channel: its next change tries again.
void BoardKeeper::refused(const Now& now, Call call, const std::string& error, Effects& effects) {
  ++counters_.refused;
  note_trouble(call.name, error, effects);
  write(now, call.name, [&](crdt::Edit& edit) {
    if (call.method == slack::kAddPin) return slack::incident::note_pinned(edit, call.what);
    if (call.method == slack::kPostMessage) slack::incident::end_intent(edit, call.what);
    call.shown.trouble = error;
    slack::incident::note_shown(edit, call.shown);
  });
}

// The token is worth nothing: no channel of this installation is waited for.
void BoardKeeper::shut(const Now& now, const Call& call, const std::string& error,
                       Effects& effects) {
  ++counters_.refused;
  const std::string installation = installation_of(call.name);
  note_trouble(installation, error, effects);
  if (call.method == slack::kPostMessage) {
    write(now, call.name, [&](auto& edit) { slack::incident::end_intent(edit, call.what); });
  }
  shut_[installation] = now.steady + kTryAgain;
  std::erase_if(channels_, [&](const auto& entry) {
    return !entry.second.called && installation_of(entry.first) == installation;
  });
}

void BoardKeeper::note_trouble(const std::string& where, const std::string& error,
                               Effects& effects) {
  if (troubles_.size() >= kTroublesMax && !troubles_.contains(where)) return;
  if (std::exchange(troubles_[where], error) == error) return;
  effects.notices.push_back(
      {Level::kWarning, {}, "Slack refuses the board of " + where + ": " + error});
}

bool BoardKeeper::write(const Now& now, const Name& name,
                        const std::function<void(crdt::Edit& edit)>& notes) {
  const std::string key = board_key(name);
  const auto document = repository_.document(key);
  if (!document) return false;
  const std::string row = std::to_string(repository_.head());
  crdt::Edit edit(**document, self_,
                  {crdt::request_id_of({"board", key, std::to_string(self_.value), row}), ""},
                  {now.wall.time_since_epoch().count()}, repository_.previous_context(key));
  notes(edit);
  const crdt::Change change{{{key, edit.finish()}}, {}};
  const auto outcome = repository_.apply(change);
  if (!outcome || outcome->seq == 0) return false;
  if (gathered_ + 1 == outcome->seq) gathered_ = outcome->seq;
  peer_.push(outcome->seq, change);
  return true;
}

}  // namespace node
