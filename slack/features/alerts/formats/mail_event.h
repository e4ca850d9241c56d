// Reads the fields of an e-mail message with the built-in mappings. See docs/guides/email.md.
#pragma once

#include <nlohmann/json_fwd.hpp>

#include "slack/features/alerts/formats/event.h"

namespace slack::alerts {

// Adds the fields "state" and "topic", which are the parts of the subject.
[[nodiscard]] nlohmann::json with_subject_parts(nlohmann::json fields);

// Uses the file of the monitor that has sent the message, or else email.yaml. REQUIRES the result
// of with_subject_parts().
[[nodiscard]] crdt::Result<AlertEvent> read_mail_event(const nlohmann::json& fields);

}  // namespace slack::alerts
