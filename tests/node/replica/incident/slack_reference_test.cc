// Cases in which Slack's reference decides what the app must send, and what it must understand.
#include "slack/app_manifest.h"
#include "tests/node/replica/api/client.h"

namespace tests::incident {
namespace {

TEST(SlackReference, ABoardInAnArchivedChannelIsLeftAlone) {
  Team team;
  team.ir("add one");
  team.run();
  team.slack.directory().at("C1").archived = true;
  team.ir("add two");
  team.run(2min);
  EXPECT_EQ(team.slack.calls("chat.update"), 1U);
  for (std::size_t peer = 0; peer < 3; ++peer) {
    EXPECT_EQ(team.get("/status", peer)["boards"]["waiting"], 0);
  }
}

TEST(SlackReference, ADeletedChannelHasNoOpenIncident) {
  Team team;
  team.ir("declare Down");
  team.run();
  team.slack.people().delete_channel(team.now(), "C1");
  EXPECT_THAT(team.home("U1"), HasSubstr("No open incidents"));
  for (std::size_t peer = 0; peer < 3; ++peer) {
    EXPECT_EQ(team.get("/status", peer)["boards"]["waiting"], 0);
  }
}

TEST(SlackReference, TextInBlocksAndAttachmentsReachesTasksAndTheTimeline) {
  Team team;
  team.ir("declare Down");
  auto& people = team.slack.people();
  const std::string blocks = people.post(
      team.now(), "C1",
      {.user = "U2",
       .blocks = R"([{"type": "section", "text": {"type": "mrkdwn", "text": "disk is full"}}])"});
  const std::string attached = people.post(
      team.now(), "C1",
      {.user = "U2", .attachments = R"([{"fallback": "[no preview available]", "blocks": [
          {"type": "header", "text": {"type": "plain_text", "text": "lag is high"}}]}])"});
  const std::string forwarded = people.post(
      team.now(), "C1", {.user = "U2", .text = "see this", .attachments = R"([{"is_share": true,
          "from_url": "https://slack.test/archives/C9/p1", "text": "the cache is cold"}])"});
  for (const std::string& ts : {blocks, attached, forwarded}) {
    team.act(team.slack.client().message_shortcut(team.now(), "U1", "incident.add_task", "C1", ts));
    people.pin(team.now(), "C1", "U1", ts);
  }
  team.run();
  const auto has_all = AllOf(HasSubstr("disk is full"), HasSubstr("lag is high"),
                             HasSubstr("the cache is cold"), Not(HasSubstr("no preview")));
  EXPECT_THAT(team.ir("list"), AllOf(has_all, HasSubstr("see this")));
  EXPECT_THAT(team.ir("timeline"), has_all);
}

// Cells that someone has pasted. One has the words of a command.
std::string pasted_table(const std::string& region) {
  return R"([{"id": 1, "fallback": "[no preview available]", "blocks": [{"type": "table", "rows": [
      [{"type": "raw_text", "text": "resolve"}],
      [{"type": "raw_text", "text": ")" +
         region + R"("}, {"type": "raw_number", "value": 502}]]}]}])";
}

TEST(SlackReference, APastedTableIsKeptWithItsMessage) {
  Team team;
  team.ir("declare Down");
  const auto post = [&](const std::string& text, const std::string& region) {
    const std::string ts = team.slack.people().post(
        team.now(), "C1", {.user = "U1", .text = text, .attachments = pasted_table(region)});
    team.run();
    return ts;
  };
  const std::string pinned = post("errors per region", "eu");
  team.slack.people().pin(team.now(), "C1", "U1", pinned);
  post("<@UMUSTER> note errors:", "us");
  post("<@UMUSTER> add check these <@U2>", "ap");
  post("<@UMUSTER> title: Errors", "sa");
  post("<@UMUSTER> note too many:", std::string(5'000, 'x'));
  EXPECT_THAT(team.exported("json"), AllOf(HasSubstr("eu | 502"), HasSubstr("us | 502"),
                                           HasSubstr("ap | 502"), HasSubstr("xxx…")));
  EXPECT_THAT(team.ir("1"), HasSubstr("<@U2>"));
  EXPECT_THAT(team.ir("status"), AllOf(HasSubstr("Errors"), Not(HasSubstr("Resolved"))));
}

TEST(SlackReference, AnUntouchedFormKeepsALeadThatIsAToken) {
  api::ApiTeam team;
  team.ir("declare Down");
  team.run();
  team.write("POST", "/incidents/T1/C1/commands", {{"text", "lead me"}},
             {team.grant("robot", "responder")});
  team.run();
  team.act(team.slack.client().press_in_channel(team.now(), "U1", "Update the incident"));
  EXPECT_EQ(team.submit("U1", {}), "");
  EXPECT_THAT(team.read("/incidents/T1/C1")["lead"].dump(), HasSubstr("robot"));
}

TEST(SlackReference, AnOrganizationsTokenNamesTheWorkspace) {
  api::ApiTeam team;
  team.slack.setup().enterprise = "E1";
  team.slack.setup().organization_install = true;
  team.ir("declare Slow");
  team.slack.people().say(team.now(), "C1", "U1", "<@UMUSTER> declare --new Down");
  team.run(10s);
  EXPECT_THAT(team.slack.directory().at("CNEW1").name, HasSubstr("down"));
  EXPECT_THAT(team.home("U1"), AllOf(HasSubstr("Slow"), HasSubstr("Down")));
  for (const node::ApiCall& call : team.calls) {
    if (call.method != "users.conversations" && call.method != "conversations.create") continue;
    EXPECT_THAT(call.body, HasSubstr(R"("team_id":"T1")")) << call.method;
  }
}

TEST(SlackReference, OptionsFitOnceTheyAreEscaped) {
  Team team;
  team.configure("settings",
                 R"({"severities": [{"name": "1", "label": "&&&&&&&&&&&&&&&&"}, 
      {"name": "2", "label": "Two"}]})");
  team.ir("declare");
  team.run(1s);
  EXPECT_EQ(team.submit("U1", {{"title", "Down"}, {"severity", "1"}}), "");
}

TEST(SlackReference, ARefusedViewIsLogged) {
  Team team;
  team.slack.refuse("views.open", "invalid_arguments");
  team.ir("add");
  team.run(1s);
  EXPECT_THAT(team.cluster.notices(0),
              testing::Contains(AllOf(HasSubstr("views.open"), HasSubstr("invalid_arguments"))));
}

TEST(SlackReference, TwelvePeopleWhoOpenAFormAtOnceAllGetIt) {
  Team team;
  for (int i = 10; i < 22; ++i) team.slack.users().add({"U" + std::to_string(i)});
  for (int i = 10; i < 22; ++i) team.type("/ir add", "U" + std::to_string(i));
  team.run();
  for (int i = 10; i < 22; ++i) {
    EXPECT_FALSE(team.slack.views().top("U" + std::to_string(i)).is_null()) << i;
  }
}

TEST(SlackReference, AFormFromADmBetweenTwoPeopleIsConfirmed) {
  Team team;
  team.ir("add", "U1", 0, "DPAIR");
  EXPECT_EQ(team.submit("U1", {{"text", "call Bob"}}), "");
  team.run();
  EXPECT_THAT(
      team.slack.direct_messages("U1"),
      ElementsAre(testing::Field(&slack::fake::ChannelMessage::blocks, HasSubstr("call Bob"))));
}

TEST(SlackReference, WithoutOAuthPersonaOffersNoButtons) {
  app::World world([](slack::AppSettings& app) { app.client_id = app.client_secret = ""; });
  world.slack.users().add({"U1", "Ann"});
  EXPECT_THAT(world.type("/persona"), AllOf(HasSubstr("OAuth"), Not(HasSubstr(R"("button")"))));
}

TEST(SlackReference, TheMessagesTabIsAnsweredLikeAMention) {
  Team team;
  team.slack.people().say(team.now(), "DU1", "U1", "add call Bob");
  team.slack.people().say(team.now(), "DU1", "U1", "<@UMUSTER> add call Cy");
  team.run();
  EXPECT_THAT(team.ir("list", "U1", 0, "DU1"), HasSubstr("*2 tasks* of 2"));
  EXPECT_EQ(team.slack.ephemeral_messages("U1").size(), 2U);
}

TEST(SlackReference, TheManifestHasTheEventsAndABotNameThatSlackAccepts) {
  for (const auto& [name, bot] :
       {std::pair{"Équipe d'astreinte", "Equipe dastreinte"}, {"障害対応", "Muster"}}) {
    const nlohmann::json app =
        slack::app_manifest({.public_url = "https://muster.test", .name = name});
    EXPECT_EQ(app["display_information"]["name"], name);
    EXPECT_EQ(app["features"]["bot_user"]["display_name"], bot);
    EXPECT_THAT(app["settings"]["event_subscriptions"]["bot_events"].dump(),
                AllOf(HasSubstr("message.im"), HasSubstr("channel_deleted")));
  }
}

}  // namespace
}  // namespace tests::incident
