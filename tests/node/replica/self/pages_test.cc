// Self-alerts about pages and senders, and whom they go to.
#include "tests/node/replica/self/operated_shop.h"

namespace tests::paging {
namespace {

constexpr const char* kLostPagesTitle = "!Pages could not be delivered";
constexpr const char* kRevokedTitle = "Muster refuses alerts with the revoked token monitor";

void send_refused(OperatedShop& team, const std::string& token, std::size_t peer = 0) {
  EXPECT_EQ(team.call("POST", "/alerts/generic", {{"title", "Disk"}}, {token, peer}).status, 401);
}

void use_revoked_token(OperatedShop& team) {
  team.write("POST", "//admins/revoke?wait=all", {{"name", "monitor"}});
  send_refused(team, team.token);
  team.wait(25s);
}

TEST(SelfLostPages, ReachTheOperatorsByAnotherProviderWithinAMinute) {
  for (const bool has_slack : {false, true}) {
    OperatedShop team("{}", has_slack);
    team.fail("ntfy", 401);
    const crdt::Instant began = team.cluster.now().steady;
    team.trigger("Disk", "critical");
    team.wait(59s);
    ASSERT_THAT(team.told(), ElementsAre(AllOf(HasSubstr("Disk"), HasSubstr("muster doctor"))));
    RecordProperty("milliseconds", static_cast<int>((team.last("email").time - began) / 1ms));
    EXPECT_THAT(team.incidents(), SizeIs(1));
    team.idle(5min);
    EXPECT_THAT(team.own(), ElementsAre(kLostPagesTitle));
    EXPECT_TRUE(team.beats());
    team.fault = {};
    team.idle(12min);
    EXPECT_THAT(team.own(), IsEmpty());
    EXPECT_THAT(team.told(), SizeIs(1));
  }
}

TEST(SelfLostPages, RingAgainForAnAlertThatIsLostAfterTheAnswer) {
  OperatedShop team;
  team.fail("ntfy", 401);
  team.trigger("Disk", "critical");
  team.wait(59s);
  team.say("Pages could not be delivered", "ack");
  team.trigger("Power", "critical");
  team.wait(59s);
  EXPECT_THAT(team.told(), ElementsAre(HasSubstr("Disk"), HasSubstr("Power")));
}

TEST(SelfLostPages, StopTheHeartbeatUntilTheirOwnAlertArrives) {
  OperatedShop team(kOlgaUsesNtfy);
  EXPECT_TRUE(team.beats());
  team.fail("ntfy", 401);
  team.trigger("Disk", "critical");
  team.idle(1min);
  EXPECT_FALSE(team.beats());
  EXPECT_THAT(team.doctor("withheld-heartbeat"), HasSubstr("no urgent page"));
  team.recover("Disk");
  team.idle(70min);
  EXPECT_FALSE(team.beats());
  EXPECT_THAT(team.own(), ElementsAre(kLostPagesTitle));
  team.fault = {};
  team.idle(12min);
  EXPECT_THAT(team.told(), ElementsAre(HasSubstr("could not be delivered: Disk")));
  EXPECT_TRUE(team.beats());
  EXPECT_THAT(team.own(), IsEmpty());
}

TEST(SelfLostPages, AnAnswerDoesNotRestartTheHeartbeat) {
  OperatedShop team(kOlgaUsesNtfy);
  team.fail("ntfy", 401);
  team.trigger("Disk", "critical");
  team.idle(1min);
  team.recover("Disk");
  team.say("Pages could not be delivered", "ack");
  team.idle(1min);
  EXPECT_FALSE(team.beats());
  EXPECT_THAT(team.own(), ElementsAre(kLostPagesTitle));
  team.fault = {};
  team.idle(6min);  // The notice of the missed alert arrives after the provider's pause.
  EXPECT_TRUE(team.beats());
  EXPECT_THAT(team.own(), IsEmpty());
}

TEST(SelfLostPages, ANoticeTriesTheProviderIfNobodyIsLeftToPage) {
  OperatedShop team(R"({"people": {"olga": null}})");
  team.fail("ntfy", 503);
  team.trigger("Disk", "critical");
  team.idle(70s);
  team.say("Disk", "ack");
  team.idle(1min);
  EXPECT_FALSE(team.beats());
  team.fault = {};
  team.idle(1min);
  EXPECT_THAT(team.told(""), Contains(HasSubstr("Pages reach you again")).Times(1));
  EXPECT_TRUE(team.beats());
  EXPECT_THAT(team.own(), IsEmpty());
}

TEST(SelfLostPages, EndWhenTheFailingContactsAreReplaced) {
  OperatedShop team(kOlgaUsesNtfy);
  team.fail("ntfy", 401);
  team.trigger("Disk", "critical");
  team.idle(1min);
  for (const char* title : {"Disk", "Pages could not be delivered"}) team.say(title, "ack");
  team.idle(30s);
  EXPECT_FALSE(team.beats());
  json people;
  for (const std::string user : {"U1", "U2", "U3", "olga"})
    people[user]["contacts"] = json::array({{{"email", user + "@shop.test"}}});
  team.apply({{"people", people}});
  team.idle(1min);
  EXPECT_TRUE(team.beats());
  EXPECT_THAT(team.own(), IsEmpty());
  EXPECT_EQ(team.doctor("failing-provider"), "");
}

TEST(SelfLostPages, StopTheHeartbeatWhenTheLastWorkingContactIsRefused) {
  OperatedShop team;
  team.fail("ntfy", 401);
  team.trigger("Disk", "critical");
  team.idle(1min);
  team.say("Pages could not be delivered", "ack");
  EXPECT_TRUE(team.beats());
  team.fault = [](const Request& request) -> std::optional<slack::HttpResult> {
    if (request.channel == "heartbeat") return std::nullopt;
    return slack::HttpResult{request.channel == "email" ? 550 : 401};
  };
  team.trigger("Power", "critical");
  team.idle(90s);
  EXPECT_FALSE(team.beats());
}

TEST(SelfLostPages, ReachTheOperatorsAtOnceIfTheChosenPolicyFailsToo) {
  OperatedShop team(
      R"({"alerts": {"rules": [{"match": {"integration": "muster"}, "page": "managers"}]}})");
  team.fail("ntfy", 401);
  team.trigger("Disk", "critical");
  team.idle(100s);
  EXPECT_THAT(team.told(), ElementsAre(HasSubstr("could not be delivered")));
}

TEST(SelfHeartbeat, OneThatIsRefusedIsReported) {
  OperatedShop team;
  team.fail("heartbeat", 404);
  team.idle(30s);
  EXPECT_THAT(team.doctor("failing-heartbeat"), HasSubstr("HTTP 404"));
  team.fault = {};
  team.idle(30s);
  EXPECT_EQ(team.doctor("failing-heartbeat"), "");
}

TEST(SelfLostPages, AreNotThoseThatAnotherPeerDelivers) {
  OperatedShop team;
  team.fault = [](const Request& request) {
    const bool works = request.peer == 2 || request.channel == "heartbeat";
    return works ? std::nullopt : std::optional(slack::HttpResult{503});
  };
  team.trigger("Disk");
  team.idle(7min);
  EXPECT_THAT(team.told(), IsEmpty());
}

TEST(SelfLostPages, AnAlertThatEndedMeanwhileIsANoticeEvenAfterARestart) {
  for (const std::string channel : {"ntfy", "sms"}) {
    const std::string address = channel == "sms" ? "+15005550001" : "ann";
    OperatedShop team(ann_has(json::array({{{channel, address}}}).dump()).dump());
    team.fail(channel, 503);
    team.trigger("Disk", "critical");
    team.wait(10s);
    team.recover("Disk");
    team.idle(1min);
    for (std::size_t peer = 0; peer < 3; ++peer) team.cluster.crash(peer);
    team.fault = {};
    for (std::size_t peer = 0; peer < 3; ++peer) team.cluster.start(peer);
    team.wait(30s);
    EXPECT_THAT(team.told(address), ElementsAre(HasSubstr("Missed: Disk")));
  }
}

TEST(SelfSenders, ARevokedTokenIsUrgentOnAPeerThatBeganLater) {
  OperatedShop team;
  team.write("POST", "//admins/revoke?wait=all", {{"name", "monitor"}});
  team.idle(10s);
  team.cluster.crash(2);
  team.cluster.store(2) = node::MemoryStore();
  team.cluster.start(2);
  team.idle(1min);
  send_refused(team, team.token, 2);
  team.wait(25s);
  EXPECT_THAT(team.own(), ElementsAre(std::string("!") + kRevokedTitle));
}

TEST(SelfSenders, ReadingAnAlertIsNoDelivery) {
  OperatedShop team;
  for (const char* role : {"reader", "responder"}) {
    const std::string token = team.grant(std::string("dash-") + role, role);
    EXPECT_EQ(team.call("GET", "/alerts/0123456789ab", {}, {token}).status, 404);
    team.write("POST", "//admins/revoke?wait=all", {{"name", std::string("dash-") + role}});
    EXPECT_EQ(team.call("GET", "/alerts/0123456789ab", {}, {token}).status, 401);
  }
  team.wait(25s);
  EXPECT_THAT(team.own(), IsEmpty());
}

void report_by_twilio(OperatedShop& team, const std::string& channel,
                      const std::map<std::string, std::string>& form) {
  const std::string callback = team.last(channel).fields["StatusCallback"];
  EXPECT_EQ(team.from_twilio(first_match(callback, "https://page.test(.+)"), form).status, 200);
}

TEST(SelfContacts, ABlockedNumberIsQuietIfTheNextPersonIsReached) {
  OperatedShop team(ann_has(R"([{"sms": "+15005550001"}])").dump());
  team.trigger("Disk");
  report_by_twilio(team, "sms", {{"MessageStatus", "undelivered"}, {"ErrorCode", "30007"}});
  team.wait(1min);
  EXPECT_THAT(team.own(), ElementsAre(testing::MatchesRegex("Pages do not reach .* by sms")));
  EXPECT_THAT(team.told(), ElementsAre(HasSubstr("30007")));
  team.apply(ann_has(R"([{"ntfy": "ann"}])"));
  team.idle(7min);
  EXPECT_THAT(team.own(), IsEmpty());
}

TEST(SelfContacts, ACallThatNobodyTakesIsNoTrouble) {
  OperatedShop team(R"({"people": {"U3": {"contacts": [{"voice": "+15005550001"}]}},
                        "services": {"shop": {"policy": "managers"}}})");
  team.trigger("Disk");
  for (int call = 0; call < 2; ++call) {
    report_by_twilio(team, "voice", {{"CallStatus", "no-answer"}});
    team.idle(1min);
  }
  EXPECT_THAT(team.told(), IsEmpty());
}

TEST(SelfRoutes, TheOperatorsArePagedWhenTheScheduleHasEnded) {
  for (const bool is_also_chosen : {false, true}) {
    OperatedShop team(R"({"services": {"shop": {"policy": "over"}}, "schedules": {"over": {"layers":
        [{"start": "2020-01-06", "end": "2020-02-03", "period": "1 week",
          "participants": ["U1"]}]}}})");
    if (is_also_chosen) {
      team.apply(json::parse(
          R"({"alerts": {"rules": [{"match": {"integration": "muster"}, "page": "over"}]}})"));
    }
    team.trigger("Disk", "critical");
    team.wait(59s);
    EXPECT_THAT(team.own(), ElementsAre("!Nobody can be paged for an alert"));
    EXPECT_THAT(team.told(), SizeIs(1));
    team.say("Nobody can be paged for an alert", "ack");
    team.trigger("Queue", "critical");
    team.wait(59s);
    EXPECT_THAT(team.told(), ElementsAre(testing::_, HasSubstr("Queue")));
    for (const char* title : {"Disk", "Queue"}) team.say(title, "ack");
    team.idle(1min);
    EXPECT_THAT(team.own(), IsEmpty());
  }
}

TEST(SelfRoutes, NoCatchAllRuleApplies) {
  for (const char* rule :
       {R"({"ignore": true})", R"({"private": true, "lead": "U1"})",
        R"({"match": {"integration": "*"}, "page": "checkout", "severity": "1"})"}) {
    OperatedShop team(crdt::concat(R"({"alerts": {"rules": [)", rule, "]}}"));
    use_revoked_token(team);
    EXPECT_THAT(team.received(), ElementsAre("email olga@shop.test")) << rule;
    EXPECT_THAT(team.told(), ElementsAre(HasSubstr("revoked token"))) << rule;
    EXPECT_THAT(team.incidents(), IsEmpty());
  }
}

TEST(SelfRoutes, GoToAChosenPolicyOrElseTheFallback) {
  for (const char* file :
       {R"({"alerts": {"rules": [{"page": "checkout"},
                                 {"match": {"integration": "muster"}, "page": "managers"}]}})",
        R"({"people": {"olga": {"email": null}}, "safeguards": {"fallback": "managers"}})"}) {
    OperatedShop team(file);
    EXPECT_EQ(team.doctor("no-operator") + team.doctor("broken-alert-rule"), "");
    use_revoked_token(team);
    EXPECT_THAT(team.received(), ElementsAre("ntfy cy")) << file;
  }
}

TEST(SelfRoutes, AnOperatorInSlackNeedsNoContact) {
  OperatedShop team(R"({"people": {"olga": null, "U3": {"operator": true, "contacts": []}}})",
                    true);
  use_revoked_token(team);
  EXPECT_THAT(team.posts("page", "DU3"), ElementsAre(HasSubstr("revoked token")));
  EXPECT_THAT(team.ir("ack", "U3"), HasSubstr("revoked token"));
}

TEST(ApiSelfAlerts, WarnIfNobodyWouldBeTold) {
  OperatedShop team(R"({"people": {"olga": null}})");
  EXPECT_EQ(team.read("/self-alerts/warnings")["warnings"][0]["code"], "no-operator");
  use_revoked_token(team);
  team.idle(12min);
  EXPECT_THAT(team.own(), SizeIs(1));
  EXPECT_EQ(team.listed(kRevokedTitle)["attention"], "unattended");
}

TEST(SelfRoutes, AFailedSelfAlertCausesNoOther) {
  for (const int status : {421, 550}) {
    OperatedShop team;
    team.fail("email", status);
    use_revoked_token(team);
    team.idle(13min);
    EXPECT_THAT(team.own(), ElementsAre(HasSubstr(kRevokedTitle)));
  }
}

TEST(SelfSenders, ARevokedTokenRaisesOneAlertThatStaysClosed) {
  OperatedShop team;
  use_revoked_token(team);
  const auto send_to_all_and_restart = [&] {
    for (std::size_t peer = 0; peer < 3; ++peer) {
      send_refused(team, team.token, peer);
      team.idle(30s);
      team.cluster.crash(peer);
      team.cluster.start(peer);
    }
    team.idle(11min);
  };
  send_to_all_and_restart();
  EXPECT_THAT(team.own(), ElementsAre(crdt::concat("!", kRevokedTitle)));
  team.apply({{"safeguards", {{"keep_ended", "1m"}, {"mute_after_resolve", "1m"}}}});
  EXPECT_THAT(team.say(kRevokedTitle, "resolve").body.dump(), Not(HasSubstr("it pages in")));
  send_to_all_and_restart();
  EXPECT_EQ(team.listed(kRevokedTitle), nullptr);
  send_to_all_and_restart();
  EXPECT_THAT(team.own(), IsEmpty());
  EXPECT_THAT(team.told(), SizeIs(1));
}

TEST(SelfSenders, ARemovedKeyCountsAsRevoked) {
  OperatedShop team(R"({"services": {"shop": {"keys": ["0123456789abcdef0123456789abcdef"]}}})");
  team.apply({{"services", {{"shop", {{"policy", "checkout"}, {"keys", json::array()}}}}}});
  send_refused(team, "Bearer 0123456789abcdef0123456789abcdef");
  team.idle(30s);
  EXPECT_THAT(team.own(), ElementsAre(HasSubstr("revoked token key:shop")));
}

TEST(SelfSenders, AnyOtherRefusalIsQuietAndEndsAfterAnHour) {
  OperatedShop team;
  EXPECT_EQ(team.call("POST", "/alerts/heartbeats/none", {}, {team.token}).status, 404);
  team.idle(30s);
  EXPECT_THAT(team.own(), ElementsAre("Muster refuses alerts from monitor"));
  for (std::size_t peer = 0; peer < 3; ++peer) team.cluster.set_ahead(peer, 1h);
  team.idle(2min);
  EXPECT_THAT(team.own(), IsEmpty());
}

TEST(SelfSenders, ATokenInAMistypedAddressIsNotRepeated) {
  for (const char* path : {"/alerts/generic&token=", "/alerts/heartbeats/nightly&token="}) {
    OperatedShop team;
    const std::string token = team.token.substr(team.token.find(' ') + 1);
    EXPECT_EQ(team.call("POST", path + token, {{"title", "Disk"}}, {team.token}).status / 100, 4);
    team.idle(30s);
    ASSERT_THAT(team.told(), ElementsAre(HasSubstr("refuses alerts from monitor")));
    const std::string shown = team.told().front() + team.read("/cluster").dump() +
                              testing::PrintToString(team.cluster.notices(0));
    EXPECT_THAT(shown, Not(HasSubstr(token.substr(token.rfind('.') + 1, 8)))) << path;
  }
}

TEST(SelfSenders, AStrangerRaisesNothingEvenWithAKnownName) {
  OperatedShop team;
  for (const char* token : {"", "Bearer x", "Bearer monitor.guess", "Bearer operator.guess"})
    send_refused(team, token);
  for (int i = 0; i < 30; ++i) {
    SignedCommand forged = team.cluster.command("list");
    forged.body += 'x';
    EXPECT_EQ(team.cluster.ask(0, team.cluster.request(forged)).status, 401);
  }
  team.idle(9min);
  EXPECT_THAT(team.own(), IsEmpty());
}

TEST(SelfSenders, CanNeitherForgeNorResolveOne) {
  OperatedShop team(R"({"services": {"muster": {"policy": "managers"}}, "sources":
      {"muster": {"title": "${title}", "key": "${key}", "status": "${status}"}}})");
  const std::string token = team.token_for("other", "Muster");
  use_revoked_token(team);
  for (const char* status : {"firing", "resolved"}) {
    team.write("POST", "/alerts/Muster",
               {{"title", "Forged"}, {"key", "revoked-token monitor"}, {"status", status}},
               {token});
    team.wait(2s);
  }
  EXPECT_EQ(team.listed("Forged")["service"], "muster");
  EXPECT_EQ(team.listed(kRevokedTitle)["state"], "firing");
  EXPECT_THAT(team.told(), SizeIs(1));
}

}  // namespace
}  // namespace tests::paging
