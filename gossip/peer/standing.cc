// Peer's part that knows whether this store is whole: one that went back in time catches up first.
#include "gossip/peer/peer.h"

namespace gossip {

// A store goes back in time while its process is down, so this is heard in the first moments after
// a start. Later, when all that a sound peer holds is here, it is worth a line of the log and no
// more: a liar cannot silence this peer for longer than one session.
void Peer::fell_behind(const Link& link, const crdt::Cursor& cursor) {
  const std::string found =
      link.name + " has replicated this peer's log up to row " + std::to_string(cursor.seq) +
      ", but this store has that log only up to row " + std::to_string(repository_.usable(cursor));
  if (set_back_) return note(Severity::kInfo, found + "; this is expected after a restore or copy");
  ++rollbacks_found_;
  note(Severity::kWarning, "this store was rolled back or replaced: " + found +
                               (had_session_ ? "; it already has the other peers' data"
                                             : "; catching up from the other peers"));
  if (had_session_ || !repository_.catching_up().empty()) return;
  repository_.set_catching_up(found);
  announce_standing();
}

// Whether all that this peer's log holds is here, and that is worth something: a joiner may hold
// next to nothing.
bool Peer::vouches(const Link& link) const {
  if (!link.hello || !link.receiver.live() || link.catching_up) return false;
  const Standing* standing = roster_.find(*link.channel.remote_static());
  return standing == nullptr || standing->member.state != RosterState::kJoining;
}

void Peer::announce_standing() {
  for (const auto& [id, link] : links_) {
    if (link->hello) send(*link, links(*link));
  }
}

// Caught up: all that a peer of good standing held is here; or all that there is, because every
// peer is linked and brought what it held. `live` says so of a link, durably with this transaction.
void Peer::judge_standing() {
  if ((had_session_ && repository_.catching_up().empty()) || went_back_) return;
  bool sound = false;
  for (const auto& [id, link] : links_) {
    sound = sound || vouches(*link);
  }
  if (!sound && (targets_.empty() || !has_heard_all())) return;
  had_session_ = true;
  if (repository_.catching_up().empty()) return;
  repository_.set_catching_up("");
  note(Severity::kInfo, "caught up: this peer is serving requests again");
  announce_standing();
}

}  // namespace gossip
