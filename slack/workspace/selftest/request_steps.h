// The steps that wait for Slack's requests, and tell from those that arrive why others do not.
#pragma once

#include <set>
#include <string_view>
#include <vector>

#include "slack/workspace/selftest/step.h"

namespace slack::selftest {

[[nodiscard]] Step asking_step();
[[nodiscard]] Section request_steps();
// Leaves out the events of archive_event_steps().
[[nodiscard]] Section event_steps(const std::set<std::string_view>& events);
[[nodiscard]] std::vector<Step> archive_event_steps();

}  // namespace slack::selftest
