// Keeps an acknowledgement that a person gave on both sides of a partition from lasting longer.
#pragma once

#include "slack/features/paging/pages/alert_watch.h"
#include "slack/runtime/feature/decisions.h"

namespace slack::paging {

// Gives `repeat` the time of the `first`, in the page and in the records of its alerts. Does
// nothing if the first has timed out, or another answer has followed it. Any peer may repeat it.
void date_back(AlertWatch& watch, const Home& home, const Page& page, const Decision& repeat,
               crdt::WallTime first);

}  // namespace slack::paging
