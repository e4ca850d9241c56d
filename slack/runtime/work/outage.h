// Records that the peers on one side of a partition do not reach a destination.
//
// The record is in the document of the destination's Ledger, so all peers of a side share it. It
// holds the times of the first and the latest failure since any of them succeeded.
#pragma once

#include <chrono>
#include <string>
#include <vector>

#include "slack/runtime/feature/context.h"

namespace slack::work {

// Longer than one request's timeout, so that another peer has had its turn.
inline constexpr std::chrono::seconds kOutageMin{10};
// Longer than the pause between retries. An outage thus expires only if no message is waiting.
inline constexpr std::chrono::seconds kOutageExpiry{60};

// Does nothing while this peer reaches all others.
void extend_outage(FeatureContext& context, const std::string& key);
void end_outage(FeatureContext& context, const std::string& key);

// Whether one of the destinations has been failing for kOutageMin, and none is known to work.
[[nodiscard]] bool are_all_out_of_reach(crdt::ReadView& store, const std::vector<std::string>& keys,
                                        crdt::WallTime cluster_time);

}  // namespace slack::work
