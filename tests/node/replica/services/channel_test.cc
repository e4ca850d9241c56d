// The messages about a service's alerts in its channel.
#include "node/state/records.h"
#include "slack/workspace/alert_messages/ledger.h"
#include "tests/node/replica/services/shop.h"

namespace tests::paging {
namespace {

constexpr const char* kAlertsChannel = "CSHOP";

class ServiceChannel : public testing::Test {
 protected:
  std::vector<std::string> shown() const {
    std::vector<std::string> all;
    for (const auto& message : team.slack.messages(kAlertsChannel)) {
      if (message.seen_by.empty()) all.push_back(message.blocks);
    }
    return all;
  }

  // Lets the messages catch up.
  std::vector<std::string> settled(std::chrono::seconds time = 4s) {
    team.wait(time);
    return shown();
  }

  // Presses a button of a message as it once was, and returns the reply.
  std::string press(const std::string& blocks, const std::string& label,
                    const std::string& user = "U2") {
    team.act(team.slack.client().press(team.now(), user, R"({"blocks":)" + blocks + '}', label,
                                       kAlertsChannel),
             1);
    team.wait(1s);
    return team.slack.ephemeral_messages(user).back().blocks;
  }

  std::size_t entries() {
    node::MemoryStore store = team.cluster.placed(0);
    crdt::Repository repository({}, node::origin_of);
    repository.use(store.begin());
    EXPECT_TRUE(repository.open());
    const auto document = repository.copy_of(slack::alert_messages::ledger_key(kAlertsChannel));
    return slack::alert_messages::read_ledger(document.value()).size();
  }

  json host(const std::string& name, const std::string& severity = "error") const {
    return team.alert(name, {{"severity", severity}});
  }

  Shop team{R"({"services": {"shop": {"channel": "CSHOP"}}})"};
};

TEST_F(ServiceChannel, OneMessageFollowsAnAlertToItsEnd) {
  team.trigger("Disk <!channel>");
  ASSERT_THAT(settled(), ElementsAre(AllOf(HasSubstr("SEV2 shop: Disk &lt;!channel&gt;"),
                                           HasSubstr("Paging <@U1>"))));
  press(shown()[0], "Snooze 30 min");
  ASSERT_THAT(settled(), ElementsAre(HasSubstr("Snoozed by <@U2> until")));
  press(shown()[0], "Acknowledge");
  EXPECT_THAT(settled(), ElementsAre(AllOf(HasSubstr("Acknowledged by <@U2>"),
                                           Not(HasSubstr("Snooze")), HasSubstr("Declare"))));
  team.recover("Disk <!channel>");
  EXPECT_THAT(settled(), ElementsAre(AllOf(HasSubstr("Resolved"), Not(HasSubstr("button")))));
}

TEST_F(ServiceChannel, TitlesTellAlertsOfOneNameApart) {
  for (const char* mount : {"/var", "/data"}) {
    const json event{
        {"title", "Disk"}, {"key", mount}, {"labels", {{"mount", mount}}}, {"severity", "error"}};
    team.send_body(event.dump());
  }
  team.wait(4s);
  team.recover("/var");
  EXPECT_THAT(settled(), UnorderedElementsAre(HasSubstr("Resolved · SEV2 shop: Disk (mount=/var)"),
                                              HasSubstr("🔴 SEV2 shop: Disk")));
}

TEST_F(ServiceChannel, AnswersForOthersAskWhichOfTwoPoliciesIsMeant) {
  team.apply(json::parse(R"({"alerts": {"rules": [{"page": "managers"}]}})"));
  team.trigger("Disk");
  const std::string question = press(settled().at(0), "Acknowledge");
  EXPECT_THAT(press(question, "Acknowledge for checkout"), HasSubstr("goes on for managers"));
  EXPECT_EQ(team.listed("Disk")["attention"], "escalating");
}

TEST_F(ServiceChannel, AFlapReusesItsMessageForHalfAnHourAndThenNothingIsKept) {
  team.trigger("Disk");
  team.wait(4s);
  team.recover("Disk");
  team.wait(4s);
  team.stop_until(team.now() + 25min);
  team.trigger("Disk");
  EXPECT_THAT(settled(15s), ElementsAre(Not(HasSubstr("Resolved"))));
  team.recover("Disk");
  team.wait(4s);
  EXPECT_EQ(entries(), 1U);
  team.stop_until(team.now() + 31min);
  team.wait(15s);
  EXPECT_EQ(entries(), 0U);
  team.trigger("Disk");
  EXPECT_THAT(settled(), ElementsAre(HasSubstr("Resolved"), HasSubstr("Paging")));
}

TEST_F(ServiceChannel, AGroupSharesAMessageWhoseButtonsAnswerOnlyWhatItShowed) {
  const json first = host("web-1");
  const json second = host("web-2");
  team.send_group({first, second});
  const std::vector<std::string> earlier = settled();
  ASSERT_THAT(earlier, ElementsAre(HasSubstr("2 of 2 alerts firing")));
  team.send_group({first, team.ended(second), host("web-3")});
  EXPECT_THAT(settled(), ElementsAre(AllOf(HasSubstr("2 of 3 alerts firing"), HasSubstr("web-3"),
                                           Not(HasSubstr("web-2")))));
  press(earlier[0], "Acknowledge");
  EXPECT_THAT(team.attentions(), UnorderedElementsAre("acknowledged", "escalating"));
  EXPECT_EQ(team.listed("HighErrorRate on web-1")["attention"], "acknowledged");
}

TEST_F(ServiceChannel, APressCoversNeitherAHigherSeverityNorALaterFiring) {
  team.trigger("Disk", "warning");
  const std::string warning = settled().at(0);
  team.trigger("Disk", "error");
  const std::string error = settled().at(0);
  EXPECT_THAT(press(warning, "Acknowledge"), HasSubstr("Nothing was done"));
  team.recover("Disk");
  team.trigger("Disk", "error");
  EXPECT_THAT(press(error, "Acknowledge"), HasSubstr("Nothing was done"));
  EXPECT_THAT(team.attentions(), ElementsAre("escalating"));
}

TEST_F(ServiceChannel, AGuestCannotAnswerEvenIfSlackDoesNotSayWhoTheyAre) {
  team.trigger("Disk");
  const std::string message = settled().at(0);
  team.slack.refuse("users.info", "internal_error");
  EXPECT_THAT(press(message, "Acknowledge", "U4"), HasSubstr("Only full members"));
  team.slack.refuse("users.info", "");
  EXPECT_THAT(press(message, "Declare incident", "U4"), HasSubstr("Only full members"));
  EXPECT_THAT(team.attentions(), ElementsAre("escalating"));
  EXPECT_THAT(team.incidents(), IsEmpty());
}

TEST_F(ServiceChannel, APrivateAlertIsNeverPosted) {
  team.apply(json::parse(R"({"alerts": {"rules": [
      {"match": {"instance": "vault"}, "private": true, "lead": "U1"}]}})"));
  team.send_group({host("vault")}, "secret");
  team.send_group({host("web-1")});
  EXPECT_THAT(settled(), ElementsAre(AllOf(HasSubstr("web-1"), Not(HasSubstr("vault")))));
  EXPECT_THAT(team.attentions(), SizeIs(2));
}

TEST_F(ServiceChannel, OnePressDeclaresAnIncidentAndTwoAttachToOneThatTheUserMaySee) {
  team.slack.directory().add({"CHUSH", "hush", true, {"U1", slack::fake::kBotUserId}});
  team.ir("declare Breach", "U1", 0, "CHUSH");
  team.trigger("Disk");
  team.trigger("Queue");
  press(settled().at(0), "Declare incident");
  team.wait(10s);
  const std::string link = "The incident is in <#" + team.incidents().back().channel + '>';
  ASSERT_THAT(shown(),
              ElementsAre(AllOf(HasSubstr(link), Not(HasSubstr("Declare"))), Not(HasSubstr(link))));
  const std::string choices = press(shown()[1], "Attach to incident");
  EXPECT_THAT(choices, Not(HasSubstr("Breach")));
  press(choices, "Disk");
  EXPECT_THAT(settled(), ElementsAre(HasSubstr(link), HasSubstr(link)));
  EXPECT_EQ(team.listed("Queue")["incident"], team.listed("Disk")["incident"]);
}

TEST_F(ServiceChannel, AStormGetsTenMessagesAndASummaryThatKeepsItsAlerts) {
  for (int i = 0; i < 40; ++i) team.trigger("Disk " + std::to_string(i), "warning");
  ASSERT_THAT(settled(40s), SizeIs(11));
  EXPECT_THAT(shown().back(), HasSubstr("30 more firing"));
  EXPECT_LE(team.slack.calls("chat.update"), 30U);
  team.recover("Disk 39");
  team.stop_until(team.now() + 11min);
  ASSERT_THAT(settled(30s), SizeIs(11));
  EXPECT_THAT(shown().back(), HasSubstr("29 more firing"));
  press(shown().back(), "Acknowledge");
  EXPECT_EQ(std::ranges::count(team.attentions(), "acknowledged"), 29);
  team.trigger("Queue");
  EXPECT_THAT(settled(30s), SizeIs(12));
}

TEST_F(ServiceChannel, TheButtonsOfAHugeGroupReachAllOfItInTurns) {
  std::vector<json> group;
  group.reserve(250);
  for (int i = 0; i < 250; ++i) group.push_back(host("web-" + std::to_string(i)));
  team.send_group(group);
  press(settled().at(0), "Acknowledge");
  EXPECT_EQ(std::ranges::count(team.attentions(), "acknowledged"), 200);
  press(settled().at(0), "Acknowledge");
  EXPECT_EQ(std::ranges::count(team.attentions(), "acknowledged"), 250);
}

TEST_F(ServiceChannel, ALostResponseAndARestartLeaveOneMessage) {
  team.trigger("Disk");
  team.loses_response = "chat.postMessage";
  ASSERT_THAT(settled(), SizeIs(1));
  ASSERT_EQ(team.loses_response, "");
  team.stop_until(team.now() + 6s);
  team.wait(5s);
  team.recover("Disk");
  EXPECT_THAT(settled(50s), ElementsAre(HasSubstr("Resolved")));
}

TEST_F(ServiceChannel, AnyPeerTakesOver) {
  for (std::size_t peer = 0; peer < 3; ++peer) {
    const std::string key = "Disk " + std::to_string(peer);
    team.trigger(key);
    team.wait(4s);
    team.cluster.crash(peer);
    team.recover(key, (peer + 1) % 3);
    ASSERT_THAT(settled(30s), SizeIs(peer + 1));
    EXPECT_THAT(shown().back(), HasSubstr("Resolved"));
    team.cluster.start(peer);
    team.wait(20s);
  }
}

TEST_F(ServiceChannel, TheMessagesOfTwoSidesBecomeOne) {
  team.split_off(2);
  team.wait(30s);
  team.trigger("Disk", "error", 0);
  team.trigger("Disk", "error", 2);
  ASSERT_THAT(settled(20s), SizeIs(2));
  team.rejoin();
  EXPECT_THAT(settled(30s), SizeIs(1));
}

TEST_F(ServiceChannel, TheAppJoinsAPublicChannelAndDoctorReportsAPrivateOne) {
  team.slack.expel(kAlertsChannel);
  team.trigger("Disk");
  EXPECT_THAT(settled(10s), SizeIs(1));
  team.slack.expel(kAlertsChannel);
  team.slack.directory().at(kAlertsChannel).is_private = true;
  team.trigger("Queue");
  team.wait(5s);
  const auto findings = [&] {
    return team.finding("refused-call", 0) + team.finding("refused-call", 1) +
           team.finding("refused-call", 2);
  };
  EXPECT_THAT(findings(), HasSubstr("CSHOP: channel_not_found"));
  team.slack.invite(kAlertsChannel);
  EXPECT_THAT(settled(20s), SizeIs(2));
  EXPECT_EQ(findings(), "");
}

TEST_F(ServiceChannel, AlertsThatAlreadyFireFollowTheServicesChannel) {
  team.trigger("Disk");
  team.wait(4s);
  team.apply(json::parse(R"({"services": {"shop": {"policy": "checkout"}}})"));
  EXPECT_THAT(settled(), ElementsAre(HasSubstr("No longer shown here")));
  team.trigger("Queue");
  team.apply(json::parse(R"({"services": {"shop": {"policy": "checkout", "channel": "CSHOP"}}})"));
  EXPECT_THAT(settled(8s), ElementsAre(HasSubstr("Paging"), HasSubstr("Queue")));
}

}  // namespace
}  // namespace tests::paging
