#include "node/demo/language/line.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "node/demo/language/people.h"

namespace {

using namespace node::cli;
using testing::HasSubstr;

template <class Line>
Line parsed(std::string_view text) {
  const auto line = parse_demo_line(text, {});
  EXPECT_TRUE(line) << text << ": " << line.error().message;
  EXPECT_TRUE(std::holds_alternative<Line>(*line)) << text;
  return std::get<Line>(*line);
}

std::string refusal(std::string_view text) {
  const auto line = parse_demo_line(text, {});
  return line ? "accepted" : line.error().message;
}

TEST(DemoLine, ACommandGoesToThePeerBeforeTheArrow) {
  const auto line = parsed<SlackLine>("1> /ir add disk full on db-3 @ann !red");
  EXPECT_EQ(line.peer, 1);
  EXPECT_EQ(line.command, "/ir");
  EXPECT_EQ(line.text, "add disk full on db-3 @ann !red");
  EXPECT_FALSE(line.user);
}

TEST(DemoLine, ACommandCanNameItsUser) {
  const auto line = parsed<SlackLine>("  @bob 2 >/ir take 1 ");
  EXPECT_EQ(line.user, "bob");
  EXPECT_EQ(line.peer, 2);
  EXPECT_EQ(line.text, "take 1");
}

TEST(DemoLine, ALineWithoutAPeerIsForTheBalancer) {
  EXPECT_EQ(parsed<SlackLine>("/ir add load > 5").peer, 0);
  for (const char* text : {"@bob /ir add load > 5", "@Bob> /ir add load > 5"}) {
    EXPECT_EQ(parsed<SlackLine>(text).user, "bob");
    EXPECT_EQ(parsed<SlackLine>(text).peer, 0);
    EXPECT_EQ(parsed<SlackLine>(text).text, "add load > 5");
  }
}

TEST(DemoLine, AnAlertHasLabels) {
  const std::map<std::string, std::string> labels{{"service", "db"}, {"team", "data platform"}};
  const auto line = parsed<AlertLine>("2> alert Disk full service=db team=\"data platform\"");
  EXPECT_EQ(line.name, "Disk full");
  EXPECT_EQ(line.labels, labels);
  EXPECT_EQ(parsed<AlertLine>("alert 2 load=5").labels.size(), 1U);
}

TEST(DemoLine, FaultsAndTimes) {
  using namespace std::chrono_literals;
  EXPECT_EQ(parsed<CutLine>("cut 3->1 2").links, (LinkSet{{3}, {1, 2}, true}));
  EXPECT_EQ(parsed<PartitionLine>("Partition 1,2|3 #tokyo").sides, (Sides{{1, 2}, {3}}));
  EXPECT_TRUE(parsed<PartitionLine>("partition 1 | 2 3  Unnoticed #tokyo").is_unnoticed);
  EXPECT_EQ(parsed<LatencyLine>("latency 1 | 2 3 140 ms").delay, 140ms);
  EXPECT_EQ(parsed<ClockLine>("clock 2 -1h").ahead, -1h);
  EXPECT_EQ(parsed<SleepLine>("sleep 1h30m").time, 90min);
  EXPECT_EQ(parsed<BeginLine>("begin 2027-03-01T03:00+01:00").clock, 2h);
  EXPECT_EQ(parsed<BeginLine>("begin at sat 3:00 Asia/Tokyo").weekday, std::chrono::Saturday);
}

TEST(DemoLine, ACommandNeedsNoText) { EXPECT_EQ(parsed<SlackLine>("3> /ir").text, ""); }

TEST(DemoLine, AStatusTakesAnEmojiOrClear) {
  EXPECT_EQ(parsed<EmojiLine>("1> status Palm_Tree").emoji, ":palm_tree:");
  EXPECT_EQ(parsed<EmojiLine>("1> status clear").emoji, "");
  EXPECT_EQ(parsed<ConnectLine>("@bob 2> connect").user, "bob");
  EXPECT_EQ(parsed<ProfileLine>("profile @lee").user, "lee");
  EXPECT_THAT(refusal("1> status"), HasSubstr("name an emoji"));
  EXPECT_EQ(parsed<EmojiLine>("status :x:").peer, 0);
}

TEST(DemoLine, ASubmittedValueRunsToTheNextField) {
  const std::map<std::string, std::string> fields = {{"name", "at lunch"}, {"url", "/?a=b"}};
  EXPECT_EQ(parsed<SubmitLine>("1> submit name=at lunch url=/?a=b").fields, fields);
  EXPECT_THAT(refusal("1> submit lunch"), HasSubstr("name each field"));
}

TEST(DemoLine, LaterArrowsBelongToTheText) {
  EXPECT_EQ(parsed<SlackLine>("3> /ir add load > 5").text, "add load > 5");
  EXPECT_EQ(parsed<ExpectLine>("expect load > 5").text, "load > 5");
}

TEST(DemoLine, ACommentMayFollowACommand) {
  EXPECT_EQ(parsed<SlackLine>("1> /ir add disk full    # a task").text, "add disk full");
  EXPECT_EQ(parsed<AgainLine>("again 2                 # a retry").peer, 2);
  EXPECT_EQ(parsed<SlackLine>("1> /ir add see  #3 and # 4").text, "add see  #3 and # 4");
}

TEST(DemoLine, SlackGoesDownAndComesBack) {
  EXPECT_TRUE(parsed<OutageLine>("slack down").down);
  EXPECT_FALSE(parsed<OutageLine>(" slack  up \r").down);
  EXPECT_THAT(refusal("slack"), HasSubstr("slack down or slack up"));
}

TEST(DemoLine, AnAlertHasAnOptionalStateAndName) {
  const auto plain = parsed<AlertLine>("alert 2");
  EXPECT_EQ(plain.peer, 2);
  EXPECT_TRUE(plain.firing);
  EXPECT_EQ(plain.name, "HighErrorRate");
  EXPECT_FALSE(parsed<AlertLine>("alert 1 resolved").firing);
  EXPECT_EQ(parsed<AlertLine>("alert 1 DiskFull").name, "DiskFull");
  EXPECT_EQ(parsed<AlertLine>("alert 1 resolved load > 5").name, "load > 5");
  EXPECT_EQ(parsed<AlertLine>("alert").peer, 0);
  EXPECT_THAT(refusal("alert 4"), HasSubstr("is not a peer"));
  EXPECT_THAT(refusal("alert 1 " + std::string(201, 'x')), HasSubstr("at most 200 bytes"));
}

TEST(DemoLine, LinksAndPeers) {
  EXPECT_EQ(parsed<CutLine>("cut 1 2").links, (LinkSet{{1}, {2}}));
  EXPECT_EQ(parsed<HealLine>("heal 3 1").links, (LinkSet{{1}, {3}}));
  EXPECT_FALSE(parsed<HealLine>("heal").links);
  EXPECT_EQ(parsed<PeerLine>("kill 2").action, PeerAction::kKill);
  EXPECT_EQ(parsed<PeerLine>("stop 2").action, PeerAction::kStop);
  EXPECT_EQ(parsed<PeerLine>("start 2").action, PeerAction::kStart);
  EXPECT_EQ(parsed<AgainLine>("again 3").peer, 3);
}

TEST(DemoLine, SettingsAndChecks) {
  EXPECT_EQ(parsed<AsLine>("as @dana").user, "dana");
  EXPECT_EQ(parsed<ChannelLine>("channel #db").name, "db");
  EXPECT_EQ(parsed<SleepLine>("sleep 0.25").time, std::chrono::milliseconds(250));
  EXPECT_TRUE(parsed<ExpectLine>("expect disk  full").wanted);
  EXPECT_FALSE(parsed<ExpectLine>("expect-not x").wanted);
  parsed<BlankLine>("   ");
  parsed<BlankLine>("# 1> /ir list");
  parsed<ShowChannelLine>("channel");
  parsed<StatusLine>("status");
  parsed<WaitLine>("wait");
  parsed<HelpLine>("help");
  parsed<QuitLine>("quit");
}

TEST(DemoLine, MessagesAndButtons) {
  EXPECT_EQ(parsed<PressLine>("@bob 2> press Use mine").label, "Use mine");
  EXPECT_EQ(parsed<SayLine>("2> say a > b").text, "a > b");
  EXPECT_EQ(parsed<PinLine>("2> pin").text, "");
  EXPECT_EQ(parsed<DirectLine>("dm bob").user, "bob");
  parsed<ChannelsLine>("channels");
  EXPECT_EQ(parsed<PressLine>("press Undo").peer, 0);
  EXPECT_THAT(refusal("1> say"), HasSubstr("say @muster list"));
  EXPECT_EQ(escape_typed("@muster #3 #announcements"),
            "<@UMUSTER> #3 <#" + channel_id_of("announcements") + "|announcements>");
}

TEST(DemoLine, AnInvalidLineShowsTheCorrectSyntax) {
  EXPECT_THAT(refusal("list"), HasSubstr("help"));
  EXPECT_THAT(refusal("1> list"), HasSubstr("1> /ir list"));
  EXPECT_THAT(refusal("4> /ir list"), HasSubstr("use 1 to 3"));
  EXPECT_THAT(refusal("@eve 1> /ir list"), HasSubstr("ann, bob, dana, lee"));
  EXPECT_THAT(refusal("> /ir list"), HasSubstr("before the >"));
  EXPECT_THAT(refusal("cut 1"), HasSubstr("cut 1 2"));
  EXPECT_THAT(refusal("channel what is this"), HasSubstr("lowercase letters"));
  EXPECT_THAT(refusal("cut 2 2"), HasSubstr("itself"));
  EXPECT_THAT(refusal("kill"), HasSubstr("kill 2"));
  EXPECT_THAT(refusal("kill 0"), HasSubstr("1 to 3"));
  EXPECT_THAT(refusal("sleep long"), HasSubstr("sleep 2"));
  EXPECT_THAT(refusal("sleep -1"), HasSubstr("sleep 2"));
  EXPECT_THAT(refusal("sleep nan"), HasSubstr("sleep 2"));
  EXPECT_THAT(refusal("expect"), HasSubstr("expect disk full"));
  EXPECT_THAT(refusal("status 1"), HasSubstr("help"));
}

TEST(DemoPeople, TypedNamesBecomeMentionsAsSlackEscapesThem) {
  EXPECT_EQ(escape_typed("@ann -@bob @eve a@ann.org @annabel"),
            "<@U0ANN|ann> -<@U0BOB|bob> @eve a@ann.org @annabel");
  EXPECT_EQ(escape_typed("a < b & c > d <@U0ANN>"), "a &lt; b &amp; c &gt; d &lt;@U0ANN&gt;");
}

TEST(DemoPeople, ChannelIdsAreStableAndDistinct) {
  EXPECT_EQ(channel_id_of("incident"), channel_id_of("incident"));
  EXPECT_NE(channel_id_of("a-b"), channel_id_of("ab"));
  EXPECT_EQ(channel_id_of("incident").size(), 11u);
}

}  // namespace
