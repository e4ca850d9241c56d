#include "gossip/send/announcer.h"

#include <algorithm>
#include <utility>

namespace gossip {

void Announcer::on_established(crdt::Instant now, Link& link) {
  on_links_changed();
  link.outbox.note_state_change();
  // The peer must know this before the first offer, or it would regard the scan as complete data.
  if (!recovery_.catching_up().empty()) link.send(state_for(now, link));
}

// In a sparse cluster, Linked does not list the links.
void Announcer::on_links_changed() {
  if (!topology_.sparse()) announce_later();
}

void Announcer::announce_now(crdt::Instant now) {
  for (auto& [id, link] : links_) {
    if (link.hello) link.send(state_for(now, link));
  }
}

void Announcer::announce_later() {
  for (auto& [id, link] : links_) {
    if (link.hello) link.outbox.note_state_change();
  }
}

void Announcer::end_batch(crdt::Instant now, Link& link) {
  Outbox::Delayed due = link.outbox.take_delayed(now, config_.ack_delay);
  if (due.state_changed) link.send(state_for(now, link));
  if (!due.acknowledgements.empty()) link.send(Pushed{std::move(due.acknowledgements)});
}

Linked Announcer::state_for(crdt::Instant now, const Link& link) const {
  Linked linked;
  linked.catching_up = !recovery_.catching_up().empty();
  linked.feed = tree_.requested_feed(link);
  profiles_.describe(now, link.key(), linked);
  if (topology_.sparse()) return linked;
  for (const auto& [id, other] : links_) {
    if (other.hello) linked.epochs.push_back(other.hello->epoch);
  }
  std::sort(linked.epochs.begin(), linked.epochs.end());
  return linked;
}

}  // namespace gossip
