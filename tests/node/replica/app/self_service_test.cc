// /persona, its modals, and what they do to the profile and the store.
#include <gmock/gmock.h>

#include "slack/workspace/outbound/block_limits.h"
#include "tests/node/replica/app/world.h"

namespace tests::app {
namespace {

using namespace std::chrono_literals;
using slack::fake::sample_picture;
using testing::HasSubstr;
using testing::Not;

struct PersonaCommand : testing::Test, World {
  PersonaCommand() { enroll(); }

  // Returns the errors that the modal shows.
  std::string submit(const slack::fake::ModalInput& input) {
    const auto shown = slack.views().respond(
        "U1", send(slack.client().submit(now(), "U1", input).value(), 1).body);
    run(2s);
    return shown ? "" : shown.error().message;
  }

  std::string press(const std::string& button) {
    send(slack.client().press_in_modal(now(), "U1", button).value(), 2);
    run();
    return slack.views().top("U1").dump();
  }

  void open(const std::string& button) {
    send(slack.client().press(now(), "U1", type("/persona"), button).value());
  }
};

TEST_F(PersonaCommand, AddsPicturesByUploadByLinkAndFromTheCurrentPhoto) {
  open("Add a pair");
  EXPECT_EQ(submit({{"emoji", " Fire "}, {"name", "Busy"}, {"upload", sample_picture("up")}}), "");
  press("Add a pair");
  EXPECT_EQ(submit({{"emoji", "💤"}, {"url", beach_url}}), "");
  type("/persona ADD :coffee:");
  EXPECT_EQ(submit({{"photo", "current"}}), "");
  slack.users().set_photo(now(), "U1", sample_picture("newer"));
  EXPECT_EQ(status(":fire:"), Profile("Busy", sample_picture("up")));
  EXPECT_EQ(status(":zzz:"), Profile("Ann", kBeachPhoto));
  EXPECT_EQ(status(":coffee:"), kOwnProfile);
  EXPECT_EQ(status("").second, sample_picture("newer"));
}

TEST_F(PersonaCommand, EditsAndRemovesThePairInUse) {
  status(":palm_tree:");
  open("Edit");
  EXPECT_EQ(submit({{"name", "Gone"}}), "");
  EXPECT_EQ(profile(), Profile("Gone", kBeachPhoto));
  press("Edit");
  EXPECT_EQ(submit({{"emoji", "airplane"}}), "");
  EXPECT_EQ(profile(), kOwnProfile);
  EXPECT_EQ(status(":airplane:"), Profile("Gone", kBeachPhoto));
  press("Edit");
  EXPECT_THAT(press("Remove pair"), HasSubstr("no pairs yet"));
  EXPECT_EQ(profile(), kOwnProfile);
}

TEST_F(PersonaCommand, ShowsEachErrorAtItsField) {
  type("/persona add");
  EXPECT_THAT(submit({{"emoji", "a/b"}, {"name", "x"}}), HasSubstr("emoji: "));
  EXPECT_THAT(submit({{"emoji", "fire"}}), HasSubstr("name: Enter a name"));
  EXPECT_THAT(submit({{"emoji", "🌴"}, {"name", "x"}}), HasSubstr("already have"));
  EXPECT_THAT(submit({{"emoji", "fire"}, {"url", "http://example.test/a.png"}}),
              HasSubstr("url: "));
  EXPECT_THAT(submit({{"emoji", "fire"}, {"url", beach_url}, {"photo", "current"}}),
              HasSubstr("only one way"));
  EXPECT_EQ(listed()["pairs"].size(), 1U);
}

TEST_F(PersonaCommand, ABrokenPictureIsReportedAndTheOldOneStays) {
  type("/persona edit palm_tree");
  EXPECT_EQ(submit({{"url", slack.files().put("/page", {"<html>"})}}), "");
  EXPECT_THAT(slack.direct_messages("U1").at(0).text, HasSubstr(":palm_tree: cannot be used"));
  EXPECT_THAT(type("/persona"), HasSubstr("cannot be used"));
  EXPECT_EQ(status(":palm_tree:"), kAwayProfile);
}

TEST_F(PersonaCommand, PausesAndResumes) {
  status(":palm_tree:");
  open("Manage");
  EXPECT_THAT(press("Pause"), HasSubstr("Paused"));
  EXPECT_EQ(profile(), kOwnProfile);
  onboard("U1", {{"fire", {{"name", "Busy"}}}});
  EXPECT_EQ(status(":fire:"), kOwnProfile);
  press("Resume");
  EXPECT_EQ(profile().first, "Busy");
}

TEST_F(PersonaCommand, DisconnectRestoresAndDeletesEverywhere) {
  status(":palm_tree:");
  EXPECT_THAT(type("/persona disconnect <@U2>"), HasSubstr("nothing was changed"));
  EXPECT_EQ(stores_with(kOwnPhoto), 3);
  EXPECT_TRUE(stores_token());
  type("/persona disconnect");
  run();
  EXPECT_FALSE(stores_token());
  EXPECT_EQ(profile(), kOwnProfile);
  EXPECT_TRUE(listed().is_null());
  for (const std::string& data : {kOwnPhoto, kBeachPhoto, kAwayProfile.first})
    EXPECT_EQ(stores_with(data), 0);
  onboard("U1", {{"fire", {{"name", "Busy"}}}});
  EXPECT_EQ(listed()["state"], "pending");
  consent("U1");
  EXPECT_EQ(status(":fire:").first, "Busy");
}

TEST_F(PersonaCommand, DisconnectUndoesWhatACutOffPeerApplies) {
  cluster.stall(true);
  type("/persona disconnect");
  cluster.pass(20s);
  slack.users().set_status(now(), "U1", ":palm_tree:");
  send(take_events().at(0), 1);
  cluster.pass(2s);
  ASSERT_EQ(profile(), kAwayProfile);
  cluster.stall(false);
  run(60s);
  EXPECT_EQ(profile(), kOwnProfile);
  EXPECT_TRUE(listed().is_null());
}

TEST_F(PersonaCommand, DisconnectKeepsAnOriginalThatSlackRefusesToRestore) {
  status(":palm_tree:");
  slack.refuse("users.setPhoto", "bad_image");
  type("/persona disconnect");
  run(60s);
  EXPECT_THAT(slack.direct_messages("U1").back().text, HasSubstr("disconnect anyway"));
  EXPECT_EQ(stores_with(kOwnPhoto), 3);
  type("/persona disconnect anyway");
  run();
  EXPECT_EQ(stores_with(kOwnPhoto), 0);
}

TEST_F(PersonaCommand, DisconnectWithoutAccessAsksBeforeDeletingTheOriginal) {
  status(":palm_tree:");
  slack.oauth().revoke(now(), "U1");
  run();
  EXPECT_THAT(type("/persona disconnect"), HasSubstr("/persona connect"));
  for (const int copies : {3, 0}) {
    EXPECT_EQ(post("/personas/remove?user=U1", "").status, 200);
    run();
    EXPECT_EQ(stores_with(kOwnPhoto), copies);
  }
}

TEST_F(PersonaCommand, AConsentDuringADisconnectionStaysValid) {
  cluster.crash(2);
  type("/persona disconnect");
  run();
  consent("U1");
  cluster.start(2);
  cluster.pass(20s);
  EXPECT_EQ(listed()["state"], "active");
  EXPECT_TRUE(listed()["pairs"].empty());
}

TEST_F(PersonaCommand, ExplainsWhyAModalDidNotOpen) {
  slack.refuse("views.open", "missing_scope");
  type("/persona add");
  EXPECT_THAT(slack.direct_messages("U1").at(0).text, HasSubstr("missing_scope"));
}

TEST_F(PersonaCommand, ListsTheLargestMappingWithinSlacksLimitsAsPlainText) {
  nlohmann::json pairs;
  for (int i = 101; i < 300; ++i)
    pairs["e" + std::to_string(i)]["name"] = std::string("<!channel>").append(70, '&');
  onboard("U1", pairs);
  const std::string list = type("/persona");
  EXPECT_TRUE(slack::check_message(list));
  EXPECT_THAT(list, Not(HasSubstr("<!channel>")));
  open("More pairs");
  press("More pairs");
  press("More pairs");
  EXPECT_THAT(press("More pairs"), HasSubstr("Ann (away)"));
  press("Add a pair");
  EXPECT_THAT(submit({{"emoji", "fire"}, {"name", "x"}}), HasSubstr("at most 200"));
}

}  // namespace
}  // namespace tests::app
