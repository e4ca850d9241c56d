#include "gossip/peer/authorizer.h"

#include "crdt/base/injected_bugs.h"
#include "gossip/protocol/seed_dial.h"
#include "gossip/roster/introduction.h"

namespace gossip {

bool Authorizer::allows(const Connection& connection, const PublicKey& key,
                        crdt::BytesView payload) {
  if (seed_of_dial(connection.address)) {
    return seeds_.wants(now_, connection.address, key, detector_.alive(key));
  }
  // The dialled peer may have been removed during the handshake.
  if (connection.expected) return key == *connection.expected && peers_.find(key) != nullptr;
  if (peers_.find(key) == nullptr && roster_.admit(key, records_in(payload), wall_)) {
    follower_.apply_additions(now_);
  }
  if (roster_.roster().removed(key)) return !crdt::injected(crdt::Bug::kRemovedNotTold);
  if (peers_.find(key) != nullptr) return true;
  // This peer was removed, and must notify a member that has missed the entry.
  if (roster_.self_removed() && roster_.roster().find(key) != nullptr) return true;
  if (!roster_.roster().unapproved().contains(key)) unknown_.on_rejected(now_, key);
  return false;
}

}  // namespace gossip
