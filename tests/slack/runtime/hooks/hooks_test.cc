#include "slack/runtime/hooks/hooks.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <nlohmann/json.hpp>
#include <set>

#include "slack/features.h"
#include "slack/runtime/feature/settings_table.h"

namespace slack {
namespace {

TEST(Hooks, PassAValueToTheValidatorOfItsKey) {
  const auto refuse = [](std::string_view name, std::string_view json) -> crdt::Result<void> {
    return crdt::Error(std::string(name).append("=").append(json));
  };
  Hooks hooks{.shared_keys = {{"poll/settings", refuse}}};
  hooks.add({.shared_keys = {{"poll/questions/", refuse}}});
  EXPECT_EQ(hooks.validate("poll/settings", "1").error().message, "=1");
  EXPECT_EQ(hooks.validate("poll/questions/lunch", "2").error().message, "lunch=2");
  EXPECT_TRUE(hooks.validate("poll/settings2", "1"));
  EXPECT_TRUE(hooks.validate("poll/questions", "1"));
}

TEST(Hooks, DoctorReportsAnUnreadKeyButNotTheRecordOfTheLastApply) {
  const HealthCheck& stored_keys = app_hooks().health_checks.back();
  const Findings findings = stored_keys.check(
      nlohmann::json::parse(R"({"keys": [{"key": "incident/applied"}, {"key": "incident/x"}]})"));
  ASSERT_EQ(findings.size(), 1U);
  EXPECT_TRUE(findings[0].message.ends_with("incident/x"));
}

TEST(Hooks, NoTwoFeaturesClaimOneKeyOrSection) {
  const Hooks& hooks = app_hooks();
  std::set<std::string_view> apply_sections{"version"};
  for (const SharedKey& shared : hooks.shared_keys) {
    const auto covers = [&](const SharedKey& other) { return other.covers(shared.key); };
    EXPECT_EQ(std::ranges::count_if(hooks.shared_keys, covers), 1) << shared.key;
    EXPECT_TRUE(shared.section.empty() || apply_sections.insert(shared.section).second);
  }
  std::set<std::string_view> config_sections;
  for (const ConfigSection* section : hooks.config_sections) {
    EXPECT_TRUE(config_sections.insert(section->name).second) << section->name;
  }
  for (const PurgeRule& rule : hooks.purge_rules) {
    EXPECT_EQ(hooks.purge_rule(rule.key_prefix), &rule);
  }
  EXPECT_EQ(hooks.purge_rule("person/U1"), nullptr);
}

TEST(Hooks, AHealthCheckFindsStoredKeysThatNothingReads) {
  const Findings findings = app_hooks().health_checks.back().check(nlohmann::json::parse(
      R"({"keys": [{"key": "incident/playbooks/db"}, {"key": "incident/setings"}]})"));
  ASSERT_EQ(findings.size(), 1U);
  EXPECT_TRUE(findings[0].message.ends_with("incident/setings"));
}

TEST(Hooks, HealthChecksFindNothingInAnotherRoutesResponse) {
  ASSERT_FALSE(app_hooks().health_checks.empty());
  for (const HealthCheck& check : app_hooks().health_checks) {
    for (const char* response : {"null", "[1]", R"({"error": "no"})", R"({"webhooks": [7]})"}) {
      EXPECT_TRUE(check.check(nlohmann::json::parse(response)).empty()) << check.path;
    }
  }
}

}  // namespace
}  // namespace slack
