#include "gossip/cluster/dialer.h"

#include <algorithm>
#include <utility>

#include "crdt/base/deadline.h"
#include "gossip/protocol/peer_limits.h"

namespace gossip {

using crdt::Instant;

void Dialer::add(Instant now, const PublicKey& key) {
  State state;
  state.initiates = self_.key < key;
  if (state.initiates) {
    state.dial_at = now;
  } else {
    schedule(now, state);
  }
  states_.emplace(key, std::move(state));
}

void Dialer::dial_now(Instant now, const PublicKey& key) {
  if (const auto found = states_.find(key); found != states_.end()) found->second.dial_at = now;
}

void Dialer::on_address_changed(Instant now, const RemotePeer& peer) {
  State& state = states_.at(peer.key());
  state.dialling = false;  // The result of a dial to the old address no longer matters.
  if (!state.initiates || !peer.neighbor || peer.link != nullptr) return;
  state.backoff.reset();
  state.dial_at = now;
}

void Dialer::on_neighbors_changed(Instant now, const std::vector<PublicKey>& added,
                                  const std::vector<PublicKey>& dropped) {
  for (const PublicKey& key : dropped) states_.at(key).dial_at.reset();
  for (const PublicKey& key : added) {
    State& state = states_.at(key);
    if (peers_.find(key)->link != nullptr || state.dialling) continue;
    state.backoff.reset();
    state.dial_at = state.initiates ? now : now + PeerLimits::kFirstFallbackDialAfter;
    // Its previous neighbors may be down too. Then no other peer would notice that it is.
    state.report_next_failure = true;
  }
}

void Dialer::on_established(const PublicKey& key) {
  State& state = states_.at(key);
  state.dial_at.reset();
  state.error.clear();
  state.unconfirmed_error.clear();
  state.report_next_failure = false;
}

void Dialer::on_closed(Instant now, const Link& link, const RemotePeer* lost) {
  if (lost != nullptr) states_.at(lost->key()).report_next_failure = true;
  // A link that breaks right after it is established does not reset the backoff.
  const bool established = link.hello.has_value();
  const bool outbound = !link.address.empty();
  const bool was_stable = established && link.opened + self_.config.redial_max <= now;
  for (const auto& [key, peer] : peers_.all()) {
    State& state = states_.at(key);
    if (outbound && peer.config.address == link.address) state.dialling = false;
    if (!peer.neighbor || peer.link != nullptr || state.dialling || state.dial_at) continue;
    if (was_stable) state.backoff.emplace(self_.config.redial_min, self_.config.redial_max);
    schedule(now, state);
    back_off(state);
  }
}

std::vector<PublicKey> Dialer::on_dial_failed(Instant now, const std::string& address,
                                              const std::string& reason) {
  std::vector<PublicKey> unreachable;
  for (const auto& [key, peer] : peers_.all()) {
    if (peer.config.address != address) continue;
    State& state = states_.at(key);
    // The peer may have dialled this node in the meantime.
    if (!std::exchange(state.dialling, false) || peer.link != nullptr) continue;
    log_failure(peer, reason);
    back_off(state);
    if (peer.neighbor) schedule(now, state);
    if (std::exchange(state.report_next_failure, false)) unreachable.push_back(key);
  }
  return unreachable;
}

// If both sides dial, one connection is closed. That is not a failure, so linked peers are skipped.
void Dialer::on_handshake_failed(const std::string& address, const std::string& reason) {
  for (const auto& [key, peer] : peers_.all()) {
    if (peer.config.address == address && peer.link == nullptr) log_failure(peer, reason);
  }
}

void Dialer::tick(Instant now, bool sparse) {
  if (!std::exchange(started_, true)) stagger(now);
  dial_dead_peer(now, sparse);
  for (const RemotePeer* peer : peers_.neighbors()) {
    if (peer->link != nullptr) continue;
    State& state = states_.at(peer->key());
    if (!state.dial_at || *state.dial_at > now) continue;
    state.dial_at.reset();
    if (!state.dialling) dial(*peer);
  }
}

std::optional<Instant> Dialer::wake_at() const {
  std::optional<Instant> earliest = dial_dead_at_;
  for (const RemotePeer* peer : peers_.neighbors()) {
    if (peer->link == nullptr) crdt::keep_earliest(earliest, states_.at(peer->key()).dial_at);
  }
  return earliest;
}

const RemotePeer* Dialer::dialled_at(const std::string& address) const {
  const RemotePeer* dialled = nullptr;
  for (const auto& [key, peer] : peers_.all()) {
    if (peer.config.address == address && dialling(key)) dialled = &peer;
  }
  return dialled;
}

// The first fallback dial waits for the other side's dial, because two simultaneous links would
// replace each other. It does not wait for the usual fallback interval, because the other peers may
// be in a long backoff when this node restarts.
void Dialer::stagger(Instant now) {
  Instant at = now;
  for (auto& [key, state] : states_) {
    if (!state.dial_at) continue;
    state.dial_at = state.initiates ? at : at + PeerLimits::kFirstFallbackDialAfter;
    at += kStagger;
  }
}

// The two sides of a partition declare each other dead. If the neighbors across the partition are
// gone for good, only a dial to some other dead peer reconnects the cluster.
void Dialer::dial_dead_peer(Instant now, bool sparse) {
  if (sparse && dial_dead_at_ && now < *dial_dead_at_) return;
  dial_dead_at_.reset();
  if (!sparse) return;
  std::vector<const RemotePeer*> candidates;
  for (const auto& [key, peer] : peers_.all()) {
    if (!peer.dead || peer.neighbor || peer.link != nullptr) continue;
    const State& state = states_.at(key);
    if (state.initiates && !state.dialling && !state.dial_at) candidates.push_back(&peer);
  }
  if (candidates.empty()) return;
  dial(*candidates[rng_.below(candidates.size())]);
  dial_dead_at_ = now + kDialDeadEvery;
}

void Dialer::dial(const RemotePeer& peer) {
  states_.at(peer.key()).dialling = true;
  output_.dials.push_back(peer.config.address);
}

// The jitter keeps nodes that lost a peer at the same time from dialling it at the same time.
void Dialer::schedule(Instant now, State& state) {
  const auto backoff = state.backoff ? state.backoff->delay() : std::chrono::milliseconds(0);
  const std::chrono::milliseconds pause =
      state.initiates ? backoff : PeerLimits::kFallbackDialEvery;
  state.dial_at = now + pause - std::chrono::milliseconds(rng_.below(pause.count() / 4 + 1));
}

void Dialer::back_off(State& state) const {
  if (state.backoff) return state.backoff->increase();
  state.backoff.emplace(self_.config.redial_min, self_.config.redial_max);
}

// Logs each reason once. A new reason must occur twice in a row, because two reasons may alternate.
void Dialer::log_failure(const RemotePeer& peer, const std::string& reason) {
  State& state = states_.at(peer.key());
  if (state.error == reason) return state.unconfirmed_error.clear();
  if (!state.error.empty() && std::exchange(state.unconfirmed_error, reason) != reason) return;
  state.error = reason;
  state.unconfirmed_error.clear();
  output_.info("not linked with " + peer.config.name + " at " + peer.config.address + ": " +
               reason);
}

}  // namespace gossip
