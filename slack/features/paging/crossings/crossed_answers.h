// Settles the answers to one page or alert that were given on two sides of a partition.
#pragma once

#include <vector>

#include "slack/features/paging/crossings/crossing.h"
#include "slack/features/paging/pages/alert_watch.h"

namespace slack::paging {

// Ann acknowledges, and her `unack` then reaches a peer that has no answer to take back. This gives
// such an `unack` or `ack` its effect, dated when it was said. It may be repeated on any peer.
// REQUIRES AlertWatch::config().
[[nodiscard]] std::vector<Crossing> settle_answers(AlertWatch& watch, const Home& home);

}  // namespace slack::paging
