// One event as JSON for programs outside Muster. docs/reference/events.md describes the fields.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "slack/domain/incident/model/events.h"

namespace node {

// Returns one line for `activity.events[index]`. `key` is that of the activity's record. Unlike the
// postmortem, it looks up no names, so the text depends only on the arguments.
[[nodiscard]] std::string event_json(crdt::BytesView key, const slack::incident::Activity& activity,
                                     std::size_t index);

}  // namespace node
