#include "slack/domain/incident/settings/settings.h"
#include "slack/features.h"
#include "slack/runtime/feature/shared_config.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <nlohmann/json.hpp>

namespace slack::incident {
namespace {

using testing::StartsWith;

constexpr const char* kFullSettings = R"({
  "statuses": [{"name": " Todo ", "emoji": ":memo:"},
               {"name": "done", "emoji": "✅", "finished": true},
               {"name": "canceled", "emoji": "🚫", "finished": true}],
  "severities": [{"name": "major", "label": "Major"}, {"name": 2, "label": "Minor"}],
  "reminders": {"no_lead_minutes": 0}, "reactions": {"take": ":eyes:"},
  "permissions": {"declare": ["U1"], "resolve": ["lead", "U2"]},
  "announcements": {"T1": "C1"}, "channel_prefix": "ir-"})";

TEST(IncidentSettings, ReadsEveryKey) {
  const Settings settings = parse_input(kFullSettings, read_settings).value();
  EXPECT_EQ(settings.statuses.initial().name, "todo");
  EXPECT_EQ(settings.severity_label("2"), "Minor");
  EXPECT_EQ(settings.reminders.no_lead.count(), 0);
  EXPECT_EQ(settings.reminders.stale_task.count(), 60);
  EXPECT_EQ(settings.reactions.take, "eyes");
  EXPECT_FALSE(settings.declare.permits("U3", "U3"));
  EXPECT_TRUE(settings.resolve.permits("U3", "U3"));
  EXPECT_EQ(settings.announcements_of("T1"), "C1");
  EXPECT_EQ(settings.announcements_of("T2"), "");
  EXPECT_EQ(settings.channel_prefix, "ir-");
}

TEST(IncidentSettings, NamesThePathOfAnInvalidValue) {
  const std::pair<const char*, const char*> cases[] = {
      {R"("text")", "$: expected an object"},
      {R"({"reminder": {}})", "$.reminder: unknown key"},
      {R"({"announcements": "#incidents"})", "$.announcements: expected a channel's id"},
      {R"({"reminders": {"no_lead_minutes": -1}})", "$.reminders.no_lead_minutes: expected"},
      {R"({"permissions": {"declare": ["U1", "@ann"]}})", "$.permissions.declare[1]: expected"},
      {R"({"statuses": [{"name": "open", "emoji": "x"}]})", "$.statuses: there must be a finished"},
      {R"({"severities": [{"name": "a b", "label": "A"}]})", "$.severities[0].name:"},
      {R"({"reactions": {"take": "pushpin"}})", "$.reactions: two actions use :pushpin:"}};
  for (const auto& [json, message] : cases) {
    const auto checked = app_hooks().validate(slack::kSettingsKey, json);
    ASSERT_FALSE(checked) << json;
    EXPECT_THAT(checked.error().message, StartsWith(message));
  }
  EXPECT_THAT(
      app_hooks().validate("incident/playbooks/db", R"({"tasks": ["a", ""]})").error().message,
      StartsWith("$.tasks[1]:"));
  EXPECT_FALSE(app_hooks().validate("incident/playbooks/My.Book", R"({"tasks": ["a"]})"));
  EXPECT_TRUE(app_hooks().validate("incident/playbooks/db", "null"));
  EXPECT_TRUE(app_hooks().validate("incident/other", "7"));
}

RC_GTEST_PROP(IncidentSettingsLaws, AnyValueAnywhereIsReadOrRefusedWithItsPath, ()) {
  using nlohmann::json;
  json settings = json::parse(kFullSettings);
  const json flat = settings.flatten();
  json::json_pointer place(std::next(flat.begin(), *rc::gen::inRange<int>(0, 16)).key());
  if (*rc::gen::arbitrary<bool>()) place = place.parent_pointer();
  settings[place] = json::parse(*rc::gen::element<std::string>(
      "null", "true", "-1", "1e99", "\"\"", "\"<!here>\"", "[]", "[[]]", "{}", R"({"a": 1})"));
  const auto parsed = parse_input(settings.dump(), read_settings);
  const bool sound =
      parsed ? parsed->statuses.finished("done") : parsed.error().message.starts_with('$');
  RC_ASSERT(sound);
}

}  // namespace
}  // namespace slack::incident
