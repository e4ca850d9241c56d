// Converts a node's events to the names and bytes that a Trace records.
#pragma once

#include <string_view>

#include "node/core/event.h"

namespace simulation {

// Returns a static name for the kind of event, such as "wakes".
[[nodiscard]] std::string_view kind_of(const node::Event& event);

// Returns the bytes that distinguish this event from others of its kind. For link traffic these are
// only the final authentication tag, because the bytes were traced when they were sent.
[[nodiscard]] std::string_view bytes_of(const node::Event& event);

}  // namespace simulation
