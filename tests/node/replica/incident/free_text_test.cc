// What Slack shows for text that is not a command, and for text of several lines.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "tests/node/replica/api/client.h"

namespace tests::incident {
namespace {

using testing::AllOf;
using testing::HasSubstr;
using testing::Not;

TEST(FreeText, AMentionGetsButtonsAndOneOfThemAddsTheTask) {
  Team team;
  team.ir("declare Checkout is down");
  team.slack.people().say(team.now(), "C1", "U1", "hey <@UMUSTER> disk full on db-3");
  team.run();
  const std::string question = team.last_ephemeral("U1");
  EXPECT_THAT(question,
              AllOf(HasSubstr("Add as task"), HasSubstr("Add as note"), HasSubstr("Help")));
  EXPECT_THAT(team.ir("list"), HasSubstr("No tasks yet"));
  team.act(team.slack.client().press_in_channel(team.now(), "U1", "Add as task"));
  EXPECT_THAT(team.ir("list"), HasSubstr("disk full on db-3"));
  EXPECT_THAT(team.ir("the disk on db-3 was full, now fixed"), HasSubstr("Finish #1"));
}

TEST(FreeText, FromAProgramIsReadAsAPersons) {
  api::ApiTeam team;
  team.ir("declare Checkout is down");
  for (const char* text :
       {"purge the queue", "add why", "due 1 2099-03-01", "identified: the disk"})
    team.write("POST", "/incidents/T1/C1/commands", {{"text", text}});
  const nlohmann::json incident = team.read("/incidents/T1/C1");
  EXPECT_EQ(incident["phase"], "identified");
  ASSERT_EQ(incident["tasks"].size(), 2U);
  EXPECT_EQ(incident["tasks"][0]["due"], "2099-03-01");
  EXPECT_EQ(incident["tasks"][1]["text"], "why");
}

TEST(FreeText, FromAProgramIsRefusedWithItsChoicesAndStoresNothing) {
  api::ApiTeam team;
  team.ir("declare Checkout is down");
  const nlohmann::json timeline = team.read("/incidents/T1/C1/timeline");
  const std::pair<const char*, const char*> cases[] = {
      {"thanks", "• add thanks"},
      {"fix dns\nis the db down?", "I changed nothing"},
      {"why", "only in Slack"},
      {"incidents", "only in Slack"},
      {"maintenance end checkout", "only in Slack"},
      {"previous done 1", "only in Slack"},
      {"publish investigating: Login fails", "Nothing was published"}};
  for (const auto& [text, error] : cases) {
    const auto refusal = team.call("POST", "/incidents/T1/C1/commands", {{"text", text}});
    EXPECT_EQ(refusal.status, 422) << text;
    EXPECT_THAT(refusal.body.dump(), HasSubstr(error)) << text;
  }
  EXPECT_EQ(team.read("/incidents/T1/C1/timeline"), timeline);
}

TEST(FreeText, APastedUpdateKeepsItsLinesEverywhere) {
  api::ApiTeam team;
  team.ir("declare Checkout is down");
  team.ir("update: Pool exhausted\nStatus: resolved\n• next at 14:45");
  team.run();
  const std::string lines = R"(Pool exhausted\nStatus: resolved\n• next at 14:45)";
  EXPECT_THAT(team.posts("notice"), testing::Contains(HasSubstr(lines)));
  EXPECT_THAT(team.boards().back(), HasSubstr(R"(exhausted\n&gt; Status: resolved\n&gt; • next)"));
  EXPECT_THAT(team.read("/incidents/T1/C1/timeline").dump(), HasSubstr(lines));
  EXPECT_THAT(team.exported("json"), HasSubstr(lines));
  EXPECT_THAT(team.exported(), HasSubstr("Pool exhausted<br>Status: resolved<br>• next at 14:45"));
  EXPECT_EQ(team.read("/incidents/T1/C1")["phase"], "investigating");
}

TEST(FreeText, IncidentsListsTheOpenOnesThatTheSenderMaySee) {
  Team team;
  team.ir("declare Checkout is down");
  team.ir("declare --private Data leak", "U2");
  team.run();
  team.ir("incidents", "U1");
  team.ir("list incidents", "U2");
  team.run();
  EXPECT_THAT(team.last_ephemeral("U1"),
              AllOf(HasSubstr("Checkout is down"), Not(HasSubstr("leak"))));
  EXPECT_THAT(team.last_ephemeral("U2"),
              AllOf(HasSubstr("Checkout is down"), HasSubstr("Data leak")));
}

}  // namespace
}  // namespace tests::incident
