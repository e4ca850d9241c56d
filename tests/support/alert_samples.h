// Bodies of alert senders, which are also the fuzzer's corpus. Those of Uptime Kuma, Zabbix, Sentry
// and CloudWatch were written from descriptions of their formats, and not recorded.
#pragma once

#include <fstream>
#include <nlohmann/json.hpp>
#include <string>

#include "tests/support/places.h"

namespace tests {

inline std::string alert_sample(const std::string& name) {
  std::ifstream in(source_dir() + "/tests/fuzz/corpus/alerts/" + name + ".json");
  return {std::istreambuf_iterator<char>(in), {}};
}

// Returns the sample with the JSON merge patch `change`.
inline nlohmann::json changed_sample(const std::string& name, std::string_view change = "{}") {
  nlohmann::json body = nlohmann::json::parse(alert_sample(name));
  body.merge_patch(nlohmann::json::parse(change));
  return body;
}

}  // namespace tests
