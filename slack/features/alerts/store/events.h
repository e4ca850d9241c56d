// Turns the events of a key into firings. docs/design/alerts.md states the rules.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "slack/features/alerts/formats/event.h"
#include "slack/features/alerts/show/placement.h"

namespace slack::alerts {

// Each source and each sender has keys of its own.
[[nodiscard]] std::string key_state_key(std::string_view actor, std::string_view token,
                                        std::string_view key);

[[nodiscard]] std::string event_actor(std::string_view source);

// Whether further reports belong to this record, although their sender or key has a new name.
[[nodiscard]] bool keeps_its_name(const Intake& intake, const AlertRecord& record);

// REQUIRES an event_actor(). Repeating it after an error is safe.
[[nodiscard]] crdt::Result<Receipt> receive_event(const Intake& intake, const AlertEvent& event);

}  // namespace slack::alerts
