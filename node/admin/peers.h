// The admin routes for cluster membership. Operator keys never reach a peer: the operator's machine
// signs each entry, and these routes store and replicate it. Binary values are hexadecimal.
//
// - GET /peers returns {name, cluster, operators, refused, waiting, free_suffix, invitations:
//   [{token, letter, expires_in_s}], peers}. A "letter" is a task-number suffix.
// - GET /peers/KEY returns {entries}: the signed entries of that member and of those who admitted
//   it, and the key rotations, so that the caller can verify them.
// - POST /peers/entries takes {entry}, a gossip::RosterEntry, and returns {state, counts}. "counts"
//   is false if a later entry supersedes it.
// - POST /peers/remove does the same for a removal, after the peer has handed over its data. It
//   returns 409 if the peer did not, and 503 if that is unknown.
// - POST /peers/invite takes {permit}, a gossip::Permit, and returns {key, sponsors}, or 409 if the
//   suffix is taken.
// - POST /peers/withdraw takes {withdrawal}, the record of a gossip::Withdrawal, and returns
//   {used_by}.
#pragma once

#include "node/admin/api.h"

namespace node {

// Replies and returns true if the cluster has no roster, or this peer cannot change it. That
// includes a peer that joins, leaves or catches up, because its roster may be outdated.
[[nodiscard]] bool refuse_unless_available(AdminContext& context, const AdminRequest& request);

void serve_peers(AdminContext& context, const AdminRequest& request);
void serve_peer_entries(AdminContext& context, const AdminRequest& request);
void serve_peers_entry(AdminContext& context, const AdminRequest& request);
void serve_peers_remove(AdminContext& context, const AdminRequest& request);
void serve_peers_invite(AdminContext& context, const AdminRequest& request);
void serve_peers_withdraw(AdminContext& context, const AdminRequest& request);

}  // namespace node
