// What `muster apply` refuses because of an older peer or an unknown time zone.
#include <gtest/gtest.h>

#include "crdt/document/document.h"
#include "node/admin/apply_plan.h"
#include "slack/base/json/yaml.h"
#include "slack/runtime/feature/settings.h"

namespace tests {
namespace {

// Returns the path at which the file is refused, or "".
std::string refused_path(const std::string& file, bool has_older_peer = false) {
  const slack::AppSettings settings;
  const slack::PeerView peer{{},
                             settings,
                             [](const std::string& zone, crdt::WallTime) {
                               return zone == "UTC" ? std::optional(std::chrono::seconds(0))
                                                    : std::nullopt;
                             },
                             [](const std::string&) { return crdt::Document(); },
                             [](std::string_view) { return std::vector<std::string>(); },
                             has_older_peer};
  const auto plan = node::plan_apply(slack::parse_yaml(file, 16).value(), {}, false, &peer);
  return plan ? plan->refusal.substr(0, plan->refusal.find(':')) : plan.error().message;
}

TEST(KeyTable, RefusesALongValueUntilEveryPeerCanReadIt) {
  std::string file = "playbooks:\n p:\n  tasks:\n";
  for (int i = 0; i < 20; ++i) file += "  - " + std::string(1000, 'x') + '\n';
  EXPECT_EQ(refused_path(file, true), "$.playbooks");
  EXPECT_EQ(refused_path(file), "");
  EXPECT_EQ(refused_path("playbooks: {p: {tasks: [short]}}", true), "");
}

TEST(KeyTable, RefusesAnUnknownTimeZone) {
  const std::string hours = "hours: {zone: ZONE, from: '09:00', to: '17:00'}";
  const std::pair<std::string, std::string> cases[] = {
      {"services: {a: {policy: p, " + hours + "}}", "$.services.a.hours.zone"},
      {"services: {a: {policy: p, routes: [{policy: q, " + hours + "}]}}",
       "$.services.a.routes[].hours.zone"},
      {"maintenance: {a: {match: {a: b}, " + hours + "}}", "$.maintenance.a.hours.zone"},
      {"heartbeats: {a: {every: 1h, days: [mon], zone: ZONE}}", "$.heartbeats.a.zone"},
      {"schedules: {a: {layers: [{start: '2026-01-05T09:00', period: 1 week, participants: [U1], "
       "zone: ZONE}]}}",
       "$.schedules.a.layers[].zone"},
      {"people: {ann: {zone: ZONE}}", "$.people.ann.zone"}};
  for (auto [file, path] : cases) {
    EXPECT_EQ(refused_path(file), path) << file;
    EXPECT_EQ(refused_path(file.replace(file.find("ZONE"), 4, "' utc'")), "") << file;
  }
}

}  // namespace
}  // namespace tests
