#include "gossip/send/broadcast_tree.h"

#include <algorithm>
#include <utility>

#include "crdt/base/deadline.h"

namespace gossip {

using crdt::Instant;

void BroadcastTree::reset() {
  for (auto& [id, link] : links_) {
    if (!link.hello) continue;
    link.outbox.note_state_change();
    State& state = states_[id];
    state.branch = true;
    state.grafted = false;
    state.close_at.reset();
  }
}

void BroadcastTree::update(Instant now) {
  if (!topology_.sparse()) return;
  std::set<PublicKey> broken;
  for (const PublicKey& key : topology_.branches()) {
    if (peers_.all().at(key).link == nullptr) broken.insert(key);
  }
  const bool worse = !std::includes(broken_.begin(), broken_.end(), broken.begin(), broken.end());
  const bool recovered = broken.empty() && !broken_.empty();
  for (auto& [id, link] : links_) {
    if (!link.hello) continue;
    State& state = states_[id];
    state.branch = topology_.branches().contains(link.key());
    // Only the side that dialled closes a spare link.
    if (peers_.all().at(link.key()).neighbor || link.address.empty()) {
      state.close_at.reset();
    } else if (!state.close_at) {
      state.close_at = now + kSpareFor;
    }
    const bool is_new = !std::exchange(state.seen, true);
    if (recovered) prune(link);
    if (worse || (is_new && !broken.empty())) graft(link);
  }
  broken_ = std::move(broken);
}

void BroadcastTree::on_feed(const Link& link, Feed feed) {
  const bool was_eager = eager(link);
  states_[link.id].feed = feed;
  if (!was_eager && eager(link)) offers_.expedite_if_behind(link);
}

// The branches have no cycle, so one of the two paths contains a graft.
void BroadcastTree::on_duplicate_change(Link& source) {
  if (!topology_.sparse()) return;
  if (states_.get(source.id).grafted) return prune(source);
  const auto first = last_source_ ? links_.find(*last_source_) : links_.end();
  if (first != links_.end()) prune(first->second);
}

void BroadcastTree::on_offer(Link& link, bool had_unknown_changes) {
  if (eager(link) || !link.receiver.live()) return;
  std::size_t& late_offers = states_[link.id].late_offers;
  late_offers = had_unknown_changes ? late_offers + 1 : 0;
  if (late_offers == kLateOffersMax) graft(link);
}

bool BroadcastTree::eager(const Link& link) const {
  if (!topology_.sparse()) return true;
  const State& state = states_.get(link.id);
  return state.branch || state.grafted || state.feed != Feed::kBranches;
}

Feed BroadcastTree::requested_feed(const Link& link) const {
  if (!topology_.sparse()) return Feed::kAll;
  return states_.get(link.id).grafted ? Feed::kGrafted : Feed::kBranches;
}

bool BroadcastTree::expired(Instant now, const Link& link) const {
  const std::optional<Instant>& close_at = states_.get(link.id).close_at;
  return close_at && *close_at <= now;
}

std::optional<Instant> BroadcastTree::wake_at() const {
  std::optional<Instant> earliest;
  for (const auto& [id, state] : states_) crdt::keep_earliest(earliest, state.close_at);
  return earliest;
}

// A graft by either end makes both ends push.
void BroadcastTree::graft(Link& link) {
  State& state = states_[link.id];
  if (state.branch || std::exchange(state.grafted, true)) return;
  link.outbox.note_state_change();
  offers_.expedite_if_behind(link);
}

void BroadcastTree::prune(Link& link) {
  State& state = states_[link.id];
  state.late_offers = 0;
  if (std::exchange(state.grafted, false)) link.outbox.note_state_change();
}

}  // namespace gossip
