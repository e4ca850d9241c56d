// Verifies a member's roster entries before an operator signs a change to it.
//
// Signing a peer's unverified description would admit any key that a hostile peer names.
#pragma once

#include <nlohmann/json.hpp>

#include "crdt/base/result.h"
#include "gossip/roster/roster.h"

namespace node::cli {

// Adds `entries`, which come from GET /peers/KEY, to `proven`. Returns the member with this `key`,
// with its next version number. It may be unapproved. Fails unless the entries form a chain of
// signatures from an operator to the key.
[[nodiscard]] crdt::Result<gossip::Member> read_member_proof(const nlohmann::json& entries,
                                                             gossip::Roster& proven,
                                                             const gossip::PublicKey& key);

}  // namespace node::cli
