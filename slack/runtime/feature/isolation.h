// What a peer knows about being cut off. It cannot tell that from being the sole survivor, so none
// of this may stop a page. See docs/design/paging.md.
#pragma once

#include <optional>
#include <string_view>

#include "crdt/base/instant.h"

namespace slack {

struct Isolation {
  // It reaches at most half of the members, counting itself.
  bool is_cut_off = false;
  // Its links have returned within the last seconds, and what it has missed is still arriving.
  bool is_returning = false;
  // Set if it is cut off, and no proxy's check and no sender has reached it since this time, which
  // is at least a minute ago.
  std::optional<crdt::Instant> deserted_since{};
};

// Stands for Slack's Web API in FeatureContext::must_probe().
inline constexpr std::string_view kSlackServer = "slack";
// The error of an attempt that has only probed its server.
inline constexpr std::string_view kAwaitsOtherPeers =
    "the network has just returned, and this peer is waiting for the others";

}  // namespace slack
