#include "gossip/peer/link_supervisor.h"

#include "crdt/base/deadline.h"
#include "gossip/protocol/peer_limits.h"
#include "gossip/protocol/seed_dial.h"

namespace gossip {

using crdt::Instant;

void LinkSupervisor::close(Instant now, Link& link) {
  output_.closes.push_back(link.id);
  erase(now, link);
}

void LinkSupervisor::drop(Instant now, Link& link, const std::string& reason) {
  if (!link.name.empty()) {
    output_.warn("dropped the link with " + link.name + ": " + reason);
  } else if (link.address.empty()) {
    unknown_.log_drop(now, link.from, reason);
  } else if (seed_of_dial(link.address)) {
    if (reason == kPrologueMismatch) seeds_.log_failure(now, link.address, reason);
  } else {
    dialer_.on_handshake_failed(link.address, reason);
  }
  close(now, link);
}

void LinkSupervisor::fail(Instant now, Link& link, const LinkError& error) {
  const RemotePeer* peer = peers_.find(link);
  if (peer != nullptr && error.violation) refusals_.record_violation(peer->config, error.reason);
  error.is_logged ? close(now, link) : drop(now, link, error.reason);
}

void LinkSupervisor::on_closed(Instant now, LinkId id, const std::string& reason) {
  const auto found = links_.find(id);
  if (found == links_.end()) return;
  Link& link = found->second;
  if (link.hello) {
    output_.info("link with " + link.name + " closed: " + reason);
  } else if (!link.address.empty()) {
    dialer_.on_handshake_failed(link.address, reason +
                                                  " during the handshake; check that it knows this "
                                                  "peer's key and that its disk is not full");
  }
  erase(now, link);
}

void LinkSupervisor::tick(Instant now) {
  for (auto next = links_.begin(); next != links_.end();) {
    Link& link = (next++)->second;  // The loop body may erase this link.
    if (!link.hello && is_removed(link) && link.opened + kRemovalNoticeFor <= now) {
      close(now, link);
    } else if (!link.hello && link.opened + PeerLimits::kHandshakeMax <= now) {
      const std::string seconds = std::to_string(PeerLimits::kHandshakeMax.count());
      drop(now, link, "the handshake timed out after " + seconds + " s");
    } else if (link.timers.unresponsive(now)) {
      drop(now, link, "no response to a ping");
    } else if (link.timers.stalled(now)) {
      // This is not a violation, because the peer may just be slow.
      refusals_.record(link.name + " did not send the data that it offered");
      drop(now, link, "timed out waiting for the data that it offered");
    } else if (link.hello) {
      tick_established(now, link);
    }
  }
}

std::optional<Instant> LinkSupervisor::wake_at() const {
  std::optional<Instant> earliest;
  for (const auto& [id, link] : links_) {
    crdt::keep_earliest(earliest, link.timers.wake_at());
    if (!link.hello) {
      const auto timeout = is_removed(link) ? kRemovalNoticeFor : PeerLimits::kHandshakeMax;
      crdt::keep_earliest(earliest, link.opened + timeout);
      continue;
    }
    crdt::keep_earliest(earliest, link.outbox.wake_at());
    const Instant ping_at = link.timers.idle_ping_at();
    if (ping_at < *earliest && detector_.lacks_swim(link.key())) earliest = ping_at;
  }
  return earliest;
}

void LinkSupervisor::tick_established(Instant now, Link& link) {
  if (link.timers.take_rekey_due(now)) output_.sends.push_back({link.id, link.channel.rekey()});
  if (link.timers.take_ping_due(now, detector_.lacks_swim(link.key()))) link.ping();
  if (replicator_.tick(now, link)) return;
  output_.info("closed the link with " + link.name + ": other peers relay its changes");
  close(now, link);
}

bool LinkSupervisor::is_removed(const Link& link) const {
  const auto& key = link.channel.remote_static();
  return key && roster_.removed(*key);
}

void LinkSupervisor::erase(Instant now, Link& link) {
  const RemotePeer* lost = peers_.detach(link);
  if (lost != nullptr) {
    seeds_.on_closed(lost->key());
    detector_.on_closed(now, *lost);
  }
  dialer_.on_closed(now, link, lost);
  replicator_.on_closed(now, link);
  const LinkId id = link.id;
  links_.erase(id);
}

}  // namespace gossip
