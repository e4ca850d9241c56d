// EventWords: how a run's trace tells the events of nodes apart.
#pragma once

#include <string_view>

#include "node/core/event.h"

namespace simulation {

// "wakes": what it is for the node that gets it. Static.
[[nodiscard]] std::string_view kind_of(const node::Event& event);

// What tells this event from another of its kind. Bytes of a link were traced when they
// were sent; their end is a seal over all of them.
[[nodiscard]] std::string_view bytes_of(const node::Event& event);

}  // namespace simulation
