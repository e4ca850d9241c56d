// The message of a large group of alerts, for the self-test.
#pragma once

#include "slack/workspace/feature/samples.h"

namespace slack::alert_messages {

[[nodiscard]] SlackSample sample_of_group();

}  // namespace slack::alert_messages
