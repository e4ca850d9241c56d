// Tells whether a rolling upgrade is under way. A setting or a record that the previous release
// would misread must wait until it is over.
#pragma once

#include "gossip/peer/peer.h"
#include "slack/runtime/hooks/release.h"

namespace node {

// Whether a member is known to run the previous release. That ignores the members that have not
// been heard from, and those that are too old to get a link. `peer` is null while read-only.
[[nodiscard]] inline bool has_older_peer(const gossip::Peer* peer) {
  return peer != nullptr && peer->some_member_runs(slack::kReleaseFeature, slack::kPreviousRelease);
}

}  // namespace node
