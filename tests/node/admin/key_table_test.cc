// What `muster apply` refuses because of an older peer or an unknown time zone.
#include <gtest/gtest.h>

#include "crdt/document/document.h"
#include "node/admin/apply_plan.h"
#include "slack/base/json/yaml.h"
#include "slack/runtime/feature/settings.h"

namespace tests {
namespace {

// Returns the path at which the file is refused, or "". The oldest peer runs release 0.`minor`.
std::string path_refused_with(int minor, const std::string& file) {
  const slack::AppSettings settings;
  const slack::PeerView peer{
      {},
      settings,
      [](const std::string& zone, crdt::WallTime) {
        return zone == "UTC" ? std::optional(std::chrono::seconds(0)) : std::nullopt;
      },
      [](const std::string&) { return crdt::Document(); },
      [](std::string_view) { return std::vector<std::string>(); },
      [&](std::string_view, std::uint16_t version) { return minor < version; }};
  const auto plan = node::plan_apply(slack::parse_yaml(file, 16).value(), {}, false, &peer);
  return plan ? plan->refusal.substr(0, plan->refusal.find(':')) : plan.error().message;
}

TEST(KeyTable, RefusesALongValueUntilEveryPeerCanReadIt) {
  std::string file = "playbooks:\n p:\n  tasks:\n";
  for (int i = 0; i < 20; ++i) file += "  - " + std::string(1000, 'x') + '\n';
  EXPECT_EQ(path_refused_with(6, file), "$.playbooks");
  EXPECT_EQ(path_refused_with(7, file), "");
}

TEST(KeyTable, RefusesAKeyUntilEveryPeerHasItsRelease) {
  const std::string layer =
      "schedules:\n a:\n  layers:\n  - start: 2026-01-05T09:00\n    period: 1 week\n    "
      "participants: ";
  const std::tuple<int, std::string, std::string> cases[] = {
      {4, "settings: {archive_after_days: 0}", "$.settings.archive_after_days"},
      {5, "alerts: {rules: [{match: {a: b}, notify: false}]}", "$.alerts.rules[].notify"},
      {4, "alerts: {rules: [{notify: true, service: a}]}", "$.alerts.rules[].service"},
      {4, "alerts: {rules: [{match: {a: {regex: b}}}]}", "$.alerts.rules[].match"},
      {4, "services: {a: {policy: p, group_by: null}}", "$.services"},
      {5, "services: {a: {policy: p, group_by: []}}", "$.services.a.group_by"},
      {5, "services: {a: {policy: p, routes: [{match: {}, close_after: 1h}]}}",
       "$.services.a.routes"},
      {5, "heartbeats: {a: {every: 1h, days: [mon]}}", "$.heartbeats.a.days"},
      {4, "maintenance: {a: null}", "$.maintenance"},
      {4, "policies: {a: {delay: null, steps: [{notify: [{person: U1}]}]}}", "$.policies[].delay"},
      {4, "policies: {a: {steps: [{notify: [{room: r}]}]}}", "$.policies[].steps[].notify[].room"},
      {4, "people: {U1: {contacts: [{telegram: '123456'}]}}", "$.people[].contacts[].telegram"},
      {4, layer + "[U1, [U2, U3]]", "$.schedules.a"},
      {4, layer + "[U1, U2]", ""}};
  for (const auto& [minor, file, path] : cases) {
    EXPECT_EQ(path_refused_with(minor - 1, file), path) << file;
    EXPECT_EQ(path_refused_with(minor, file), "") << file;
  }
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
       "$.schedules.a.zone"},
      {"people: {ann: {zone: ZONE}}", "$.people.ann.zone"}};
  for (auto [file, path] : cases) {
    EXPECT_EQ(path_refused_with(5, file), path) << file;
    EXPECT_EQ(path_refused_with(5, file.replace(file.find("ZONE"), 4, "' utc'")), "") << file;
  }
}

}  // namespace
}  // namespace tests
