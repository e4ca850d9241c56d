// Relates an operator's key file to the roster of a peer.
#pragma once

#include <nlohmann/json.hpp>

#include "gossip/roster/roster.h"
#include "node/cli/cluster/operator_key.h"
#include "node/cli/common/admin_client.h"

namespace node::cli {

// Returns a roster without members, which knows only the operator keys that the key file proves.
// `listing` is the response to GET /peers.
[[nodiscard]] gossip::Roster trusted_roster(const OperatorKey& key, const nlohmann::json& listing);

// Returns the body of POST /keys/operator.
[[nodiscard]] nlohmann::json rotations_body(const OperatorKey& key);

// Returns the response to GET /peers. If the peer lacks the rotation that made `key`, as after the
// restore of an earlier backup, submits that first.
[[nodiscard]] crdt::Result<nlohmann::json> fetch_roster(const OperatorKey& key,
                                                        AdminClient& client);

}  // namespace node::cli
