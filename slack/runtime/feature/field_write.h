// Decides whether a request may overwrite a field. A late retry never beats a later request.
//
// Slack's request timestamps are whole seconds, so "later" means in a later second. Within one
// second, the order in which a peer handles requests decides.
#pragma once

#include <chrono>

#include "crdt/base/instant.h"
#include "crdt/document/document.h"
#include "crdt/document/edit.h"

namespace slack {

// Returns `timestamp` rounded down to a whole second.
[[nodiscard]] std::chrono::seconds second_of(crdt::LwwTimestamp timestamp);

// A peer's two estimates of the present. See the methods of FeatureContext with these names.
struct Clocks {
  crdt::WallTime cluster_time;
  crdt::WallTime slack_time = cluster_time;
};

// Whether `leaf` was requested later than the edit's request. A timestamp from the future comes
// from a wrong clock, and does not count as later: the request's sender may have seen that value.
[[nodiscard]] bool asked_later(const crdt::Leaf& leaf, const crdt::Edit& edit, const Clocks& now);

}  // namespace slack
