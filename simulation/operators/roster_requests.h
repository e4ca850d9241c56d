// What `muster invite`, `muster join` and `muster peers` compute between their requests.
#pragma once

#include <nlohmann/json.hpp>
#include <optional>
#include <utility>

#include "gossip/roster/entry.h"
#include "gossip/roster/join.h"
#include "gossip/roster/token.h"
#include "simulation/plan/setup.h"

namespace simulation {

// Returns the start of a token, and the body of POST /peers/invite. `roster` is from GET /peers.
[[nodiscard]] std::pair<gossip::Token, nlohmann::json> draw_invitation(
    crdt::Rng& rng, const gossip::SigningSeed& signer, crdt::WallTime now,
    const nlohmann::json& roster);
// Adds the peer's answer.
[[nodiscard]] std::optional<gossip::Token> complete_token(gossip::Token token,
                                                          const nlohmann::json& given);
[[nodiscard]] Setup joined_setup(const gossip::PrivateKey& identity, const gossip::Token& token,
                                 const gossip::JoinAnswer& answer);

// Returns the next version of the member in a row of GET /peers.
[[nodiscard]] gossip::Member member_in(const nlohmann::json& row, gossip::RosterState state);

}  // namespace simulation
