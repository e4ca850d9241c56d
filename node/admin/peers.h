// What the admin API says and takes about who belongs to the cluster. Operators' keys never come
// here: an operator's machine signs, and this passes on.
//
// Shape    GET  /peers           {name, cluster, operators, refused, waiting, free_suffix,
//                                 invitations: [{token, letter, expires_in_s}], peers: [...]}
//          GET  /peers/KEY       {"entries": [hex]}: what was signed about the member of this key
//                                 and who let it in, for whoever does not take a peer's word
//          POST /peers/entries   {"entry": hex} of a gossip::RosterEntry: {state, counts}, of
//                                which `counts` is false where a later one is known
//          POST /peers/remove    the same for a removal, which takes effect only after the peer has
//                                handed over its data; 409 if it did not, 503 if that is unknown
//          POST /peers/invite    {"permit": hex} of a gossip::Permit: {key, sponsors}; 409 where
//                                its letter is somebody's
//          POST /peers/withdraw  {"withdrawal": hex} of a gossip::Withdrawal's record: {used_by}
#pragma once

#include "node/admin/api.h"

namespace node {

void serve_peers(AdminContext& context, const AdminRequest& request);
void serve_peer_entries(AdminContext& context, const AdminRequest& request);
void serve_peers_entry(AdminContext& context, const AdminRequest& request);
void serve_peers_remove(AdminContext& context, const AdminRequest& request);
void serve_peers_invite(AdminContext& context, const AdminRequest& request);
void serve_peers_withdraw(AdminContext& context, const AdminRequest& request);

}  // namespace node
