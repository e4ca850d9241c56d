#include "gossip/send/answer_sender.h"

#include <algorithm>
#include <utility>

#include "gossip/protocol/peer_limits.h"
#include "gossip/sync/missed.h"

namespace gossip {

bool AnswerSender::State::may_send() const {
  return !queue.empty() &&
         window.size() < PeerLimits::kAnswerWindow / PeerLimits::kAnswerBytesPerPing;
}

bool AnswerSender::enqueue(const Link& link, const Want& want) {
  return states_[link.id].queue.add(want);
}

void AnswerSender::enqueue_missed(Link& link, std::uint64_t cursor) {
  State& state = states_[link.id];
  // Queued answers mean that a fork was suspected. The scan must then name every document.
  if (std::exchange(state.missed_enqueued, true) || !state.queue.empty()) return;
  Missed missed = missed_since(repository_, cursor, link.hello->epoch);
  if (state.queue.add_missed(missed.want)) link.sender.set_missed_rows(std::move(missed.rows));
}

void AnswerSender::on_pong(const Link& link) {
  State& state = states_[link.id];
  if (state.pongs < link.pings_sent) ++state.pongs;
  while (!state.window.empty() && state.window.front() <= state.pongs) state.window.pop_front();
}

void AnswerSender::send(Link& link) {
  if (postponed_) return;
  State& state = states_[link.id];
  for (std::size_t sent = 0; sent < PeerLimits::kAnswerBytesPerBatch && state.may_send();) {
    const std::size_t size = link.send(state.queue.next(repository_));
    sent += size;
    state.bytes_since_ping += size;
    if (state.bytes_since_ping < PeerLimits::kAnswerBytesPerPing) continue;
    link.ping();
    const std::size_t slots = state.bytes_since_ping / PeerLimits::kAnswerBytesPerPing;
    state.window.insert(state.window.end(), slots, link.pings_sent);
    state.bytes_since_ping %= PeerLimits::kAnswerBytesPerPing;
  }
}

bool AnswerSender::has_work() const {
  return std::any_of(states_.begin(), states_.end(),
                     [](const auto& entry) { return entry.second.may_send(); });
}

}  // namespace gossip
