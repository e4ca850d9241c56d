// The words with which monitors say that something has failed or recovered.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "slack/features/alerts/formats/event.h"

namespace slack::alerts {

// Understands the usual words of monitors, such as "down" and "Recovered".
[[nodiscard]] std::optional<EventAction> action_of_status(std::string_view status);

struct SubjectParts {
  std::string state;  // A word that action_of_status() knows, in lower case, or "".
  // The subject without any state. It is the same in a failure and its recovery.
  std::string topic;
  std::string whole;  // The subject without a mail server's tag, such as "[EXTERNAL]".
};

// Finds the state in the subject of an e-mail message. docs/guides/email.md has the rules.
// REQUIRES valid UTF-8.
[[nodiscard]] SubjectParts split_subject(std::string_view subject);

}  // namespace slack::alerts
