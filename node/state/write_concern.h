// Write concern: how many peers must have a change durably before a request is answered. The change
// is made even if the wait times out.
//
// The query sets it with wait=local (the default), wait=N (N peers, including this one) or
// wait=all, and with a timeout such as timeout=500ms or timeout=2s. The reply's "wait" member lists
// the peers that are known to have the change, and the others.
#pragma once

#include <chrono>
#include <cstddef>
#include <nlohmann/json_fwd.hpp>
#include <string>
#include <vector>

#include "crdt/base/result.h"
#include "gossip/peer/peer.h"
#include "slack/base/text/form.h"

namespace node {

struct WriteConcern {
  // Allows a few redials of a lost link.
  static constexpr std::chrono::milliseconds kTimeout{2'000};
  // A load balancer or a person would give up after this long.
  static constexpr std::chrono::milliseconds kTimeoutMax{60'000};

  std::string requested = "local";  // The value of the "wait" parameter.
  std::size_t peers = 1;            // Including this peer.
  std::chrono::milliseconds timeout = kTimeout;
};

// Reads the query parameter "timeout".
[[nodiscard]] crdt::Result<std::chrono::milliseconds> parse_timeout(
    const slack::Form& query, std::chrono::milliseconds otherwise);

// `cluster` is the number of peers, including this one. A larger wait is an error.
[[nodiscard]] crdt::Result<WriteConcern> parse_write_concern(const slack::Form& query,
                                                             std::size_t cluster);

// Counts this peer and those of `others` that have the change.
[[nodiscard]] std::size_t count_durable_peers(const std::vector<gossip::Holder>& others);

// Returns the reply's "wait" member.
[[nodiscard]] nlohmann::json wait_report(const WriteConcern& concern, const std::string& self,
                                         const std::vector<gossip::Holder>& others);

}  // namespace node
