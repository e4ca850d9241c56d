// Verifies a member's roster entries before an operator signs a change to it.
//
// Signing a peer's unverified description would admit any key that a hostile peer names.
#pragma once

#include <nlohmann/json.hpp>
#include <set>
#include <string>

#include "crdt/base/result.h"
#include "gossip/roster/entry.h"

namespace node::cli {

// Returns the member with this `key`, with its next version number. `entries` comes from GET
// /peers/KEY. Fails unless they form a chain of signatures from one of `operators` to the key.
[[nodiscard]] crdt::Result<gossip::Member> read_member_proof(
    const nlohmann::json& entries, const std::string& cluster,
    const std::set<gossip::VerifyKey>& operators, const gossip::PublicKey& key);

}  // namespace node::cli
