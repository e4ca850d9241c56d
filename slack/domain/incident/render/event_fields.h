// The JSON fields of an event that webhooks and the /events stream have in common.
// docs/reference/events.md describes them.
#pragma once

#include <cstddef>

#include "slack/base/json/json_writer.h"
#include "slack/domain/incident/model/events.h"

namespace slack::incident {

// Writes into the open object. `index` is the position of `event` in the stored activity.
void write_event_fields(JsonWriter& json, const Activity& activity, const Event& event,
                        std::size_t index);

// Writes null for an empty text.
void write_text_or_null(JsonWriter& json, std::string_view name, std::string_view text);

}  // namespace slack::incident
