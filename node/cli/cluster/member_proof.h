// Member proof: what operators signed about a member, read from a peer's answer.
//
// An operator who signs what a peer merely says would let in whatever key a hostile one names.
#pragma once

#include <nlohmann/json.hpp>
#include <set>
#include <string>

#include "crdt/base/result.h"
#include "gossip/roster/entry.h"

namespace node::cli {

// The member of `key` as `entries` (GET /peers/KEY) prove it, with its next version. An Error where
// they do not lead from one of `operators` to it.
[[nodiscard]] crdt::Result<gossip::Member> read_member_proof(
    const nlohmann::json& entries, const std::string& cluster,
    const std::set<gossip::VerifyKey>& operators, const gossip::PublicKey& key);

}  // namespace node::cli
