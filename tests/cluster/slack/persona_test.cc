// OAuth and a name change on three peer processes, against an independent Slack emulator.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "node/demo/interpreter/persona_admin.h"
#include "slack/app_manifest.h"
#include "tests/cluster/persona/driver.h"
#include "tests/cluster/slack/emulator.h"

namespace tests {
namespace {

// The peers have no configured bot token, so every call uses a token from OAuth.
class EmulatedPersonas : public testing::Test {
 protected:
  void SetUp() override {
    await_convergence(cluster);
    // With no photo URL and no pair with a picture, the peers have nothing to download.
    ASSERT_EQ(emulator.user().dump().find("://"), std::string::npos);
    emulator.subscribe(cluster[3].slack_port());
    emulator.consent({cluster[1].slack_port(), cluster[2].slack_port(), node::cli::kInstallLink});
  }

  void expect_name_after(const nlohmann::json& change, const std::string& name) {
    emulator.set_profile(change);
    await(cluster, name, [&] { return emulator.user()["profile"]["display_name"] == name; });
    await_idle();
  }

  void await_idle() {
    await(cluster, "an empty queue", [&] { return converged(cluster) && !persona.queued(); });
    EXPECT_EQ(persona.entry()["state"], "active");
    EXPECT_EQ(persona.entry()["error"], "");
  }

  SlackEmulator emulator{{}, slack::app_manifest({.public_url = kPublicUrl})};
  LocalCluster cluster = start_invited(
      {.slack_api_url = emulator.url(),
       .settings = {{"slack",
                     {{"bot_token_file", nullptr}, {"workspaces", {SlackEmulator::kTeam}}}}}},
      OAuth::kOn);
  node::cli::AdminClient& admin = cluster[1].admin();
  node::cli::PersonaAdmin<node::cli::AdminClient> persona{admin, SlackEmulator::kTeam,
                                                          SlackEmulator::kUser};
};

TEST_F(EmulatedPersonas, TheInstalledBotTokenPostsABoard) {
  const std::string channel = emulator.create_channel("outage");
  ASSERT_TRUE(send_balanced(cluster, 3, channel, "add restart the database", SlackEmulator::kTeam));
  await(cluster, "a board", [&] { return !emulator.messages(channel).empty(); });
  EXPECT_NE(emulator.messages(channel)[0].blocks.find("restart the database"), std::string::npos);
}

TEST_F(EmulatedPersonas, AStatusChangesTheNameAndItsEchoIsNotTakenForTheUsersOwn) {
  const std::string own = emulator.user()["profile"]["display_name"];
  persona.onboard({{":palm_tree:", "Zoë & co (away)"}, {":pizza:", "At lunch"}}).value();
  emulator.consent({cluster[2].slack_port(), cluster[3].slack_port()});
  await_idle();
  expect_name_after({{"status_emoji", ":palm_tree:"}}, "Zoë & co (away)");
  expect_name_after({{"status_emoji", ":pizza:"}}, "At lunch");
  expect_name_after({{"status_emoji", ""}}, own);

  // Each status causes one call, and the echo of that call causes none.
  std::vector<std::string> names;
  for (const auto& delivery : emulator.deliveries()) {
    EXPECT_EQ(delivery.at("status_code"), 200);
    names.push_back(delivery.at("/payload/event/user/profile/display_name"_json_pointer));
  }
  EXPECT_THAT(names, testing::UnorderedElementsAre(own, "Zoë & co (away)", "Zoë & co (away)",
                                                   "At lunch", "At lunch", own));
}

}  // namespace
}  // namespace tests
