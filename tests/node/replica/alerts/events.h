// Sends events to a Desk.
#pragma once

#include <string>

#include "tests/node/replica/alerts/desk.h"
#include "tests/support/alert_samples.h"

namespace tests::alerts {

// Returns the response's action. A second passes afterwards.
inline std::string send_event(Desk& desk, const std::string& source, const json& body,
                              std::size_t peer = 0) {
  const json answer = desk.write("POST", "/alerts/" + source, body, {.peer = peer});
  desk.cluster.pass(1s);
  return answer.value("action", "");
}

// Both send a generic event, whose title is its key.
inline std::string trigger_key(Desk& desk, const std::string& key, std::size_t peer = 0,
                               const std::string& severity = "critical",
                               const json& labels = json::object()) {
  return send_event(desk, "generic",
                    {{"title", key}, {"key", key}, {"severity", severity}, {"labels", labels}},
                    peer);
}
inline std::string resolve_key(Desk& desk, const std::string& key, std::size_t peer = 0) {
  return send_event(desk, "generic", {{"key", key}, {"status", "resolved"}}, peer);
}

}  // namespace tests::alerts
