// Shows a self-test as JSON. See docs/openapi.yaml.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string>
#include <vector>

#include "slack/workspace/selftest/script.h"

namespace slack::selftest {

// Says what a run will create and change, in plain sentences.
[[nodiscard]] std::vector<std::string> describe_plan(const AppSettings& settings);
[[nodiscard]] nlohmann::json report_of(const Run& run, const Script& script);

}  // namespace slack::selftest
