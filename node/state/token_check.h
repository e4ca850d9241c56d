// Checks whether a peer's cluster secrets decrypt the OAuth tokens in a store.
#pragma once

#include <cstddef>

#include "crdt/repository/read_view.h"
#include "gossip/protocol/config.h"
#include "node/state/status.h"

namespace node {

// Every status request runs the check, so it reads only a sample.
inline constexpr std::size_t kTokensCheckedMax = 64;

// Skips corrupt documents and those without a token.
[[nodiscard]] TokenCounts check_tokens(crdt::ReadView& repository, const gossip::Config& config);

}  // namespace node
