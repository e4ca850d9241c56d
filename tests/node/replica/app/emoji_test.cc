// Warnings about pairs whose emoji does not exist.
#include <gmock/gmock.h>

#include "slack/workspace/persona/model/emoji_catalog.h"
#include "tests/node/replica/app/world.h"

namespace tests::app {
namespace {

using namespace std::chrono_literals;
using nlohmann::json;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

struct PersonaEmojiWarning : testing::Test, World {
  PersonaEmojiWarning() { enroll(); }

  std::vector<std::string> warnings_for(const std::vector<std::string>& emoji,
                                        const std::string& target = "/onboard") {
    json file;
    for (const std::string& key : emoji) file["U1"][key]["name"] = "Name";
    const node::HttpReply reply = post(target, file.dump());
    EXPECT_EQ(reply.status, 200) << reply.body;
    run(6s);
    return json::parse(reply.body).at("warnings");
  }

  std::string listed_warning(const std::string& emoji) {
    return listed()["pairs"].at(emoji).at("warning");
  }
};

TEST_F(PersonaEmojiWarning, AcceptsStandardCustomAndNewerEmoji) {
  EXPECT_THAT(warnings_for({"default", "🌴", "thumbsup::skin-tone-3"}), IsEmpty());
  EXPECT_EQ(slack.calls("emoji.list"), 0U);
  slack.emoji().unicode.emplace_back("orca");
  EXPECT_THAT(warnings_for({"Bowtie", "shipit", "orca"}), IsEmpty());
  slack.emoji().custom["just_added"] = "alias:bowtie";
  EXPECT_THAT(warnings_for({"just_added"}), IsEmpty());
  EXPECT_EQ(listed_warning(":just_added:"), "");
}

TEST_F(PersonaEmojiWarning, WarnsAnOperatorAndStoresThePair) {
  const auto typo = AllOf(HasSubstr(":plam_tree: is not an emoji"), HasSubstr("is :palm_tree:"));
  EXPECT_THAT(warnings_for({"plam_tree"}, "/onboard?dry_run=1"), ElementsAre(typo));
  EXPECT_THAT(warnings_for({"plam_tree"}), ElementsAre(typo));
  EXPECT_THAT(listed_warning(":plam_tree:"), typo);
  EXPECT_THAT(post("/personas/picture?user=U1&emoji=plam_tree", kOwnPhoto).body, typo);
  EXPECT_THAT(slack.direct_messages("U1"), IsEmpty());
  // The status proves that the emoji exists.
  EXPECT_EQ(status(":plam_tree:").first, "Name");
  EXPECT_EQ(listed_warning(":plam_tree:"), "");
}

TEST_F(PersonaEmojiWarning, TellsTheUserOnceAndEndsWhenTheEmojiIsAdded) {
  type("/persona add partyparrot");
  send(slack.client().submit(now(), "U1", {{"name", "Party"}}).value(), 1);
  run();
  EXPECT_THAT(type("/persona"), HasSubstr("This emoji does not exist"));
  run(6min);
  ASSERT_EQ(slack.direct_messages("U1").size(), 1U);
  EXPECT_THAT(slack.direct_messages("U1")[0].blocks, HasSubstr(":partyparrot: is not an emoji"));
  slack.emoji().custom["partyparrot"] = "alias:bowtie";
  run(10min);
  EXPECT_THAT(type("/persona"), testing::Not(HasSubstr("does not exist")));
}

TEST_F(PersonaEmojiWarning, ClaimsNothingWithoutAListFromSlack) {
  warnings_for({"first"});
  slack.refuse("emoji.list", "missing_scope");
  EXPECT_THAT(warnings_for({"second"}),
              ElementsAre("cannot check whether the workspace has the custom emoji :second: "
                          "because the bot token lacks the scope emoji:read"));
  EXPECT_EQ(listed_warning(":first:") + listed_warning(":second:"), "");
  slack.refuse("emoji.list", "");
  outage = true;
  run(61s);
  EXPECT_THAT(warnings_for({"third"}), ElementsAre(HasSubstr("because Slack did not answer")));
  EXPECT_EQ(listed_warning(":third:"), "");
  outage = false;
  run(6min);
  EXPECT_THAT(listed_warning(":third:"), HasSubstr("is not an emoji"));
}

TEST_F(PersonaEmojiWarning, LimitsTheWarningsOfOneFile) {
  std::vector<std::string> emoji;
  while (emoji.size() < slack::persona::EmojiCatalog::kWarningsMax + 3)
    emoji.push_back("e" + std::to_string(emoji.size()));
  EXPECT_THAT(warnings_for(emoji, "/onboard?dry_run=1").back(), HasSubstr("3 more emoji"));
}

TEST(PersonaEmojiOfAnotherWorkspace, AreNotLookedUpWithTheConfiguredToken) {
  World world([](slack::AppSettings& app) { app.workspaces = {"T1", "T2"}; });
  EXPECT_THAT(world.post("/onboard?team=T2", R"({"U1": {"theirs": {"name": "N"}}})").body,
              HasSubstr("because the app is not installed in T2"));
}

}  // namespace
}  // namespace tests::app
