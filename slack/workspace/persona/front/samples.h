// The message and the modals of a user with the most pairs, for the self-test.
#pragma once

#include <vector>

#include "slack/workspace/feature/samples.h"

namespace slack::persona {

[[nodiscard]] std::vector<SlackSample> persona_samples();

}  // namespace slack::persona
