// A page does not depend on one peer.
#include "tests/node/replica/paging/pager.h"

namespace tests::paging {
namespace {

TEST(PageFailover, TheNextPeerSendsWhenTheOwnerIsDead) {
  Pager team;
  const std::size_t owner = team.owner();
  team.cluster.stall(true);
  team.cluster.crash(owner);
  team.cluster.stall(false);
  team.fire("checkout", (owner + 1) % 3);
  team.wait(2500ms);
  EXPECT_THAT(team.received(), ElementsAre("ntfy ann"));
  team.wait(2min);
  EXPECT_THAT(team.received(), ElementsAre("ntfy ann", "ntfy bob"));
}

TEST(PageFailover, TheNextPeerSendsWhenTheOwnerCannotUseTheProvider) {
  for (const auto& [status, within] : {std::pair(503, 1s), {403, 1s}, {400, 1s}, {0, 9s}}) {
    SCOPED_TRACE(status);
    Pager team;
    const std::size_t owner = team.owner();
    team.fault = [owner, status = status](const Request& request) {
      return request.peer == owner ? std::optional(slack::HttpResult{status}) : std::nullopt;
    };
    team.fire();
    team.wait(within);
    EXPECT_THAT(team.received(), ElementsAre("ntfy ann"));
    team.wait(2min);
    EXPECT_THAT(team.received(), ElementsAre("ntfy ann", "ntfy bob"));
  }
}

TEST(PageFailover, APeerThatHasSteppedAsideSendsWhenTheProviderRefusesAllOthers) {
  Pager team;
  static_cast<void>(team.cluster.driver(2).submit(node::Draining{}));
  team.wait(5s);
  team.fault = [](const Request& request) {
    return request.peer == 2 ? std::nullopt : std::optional(slack::HttpResult{503});
  };
  team.fire();
  team.wait(5s);
  EXPECT_THAT(team.received(), ElementsAre("ntfy ann"));
}

TEST(PageFailover, AnOutageOfSlackDoesNotMoveTheSenderOfOtherProviders) {
  Pager team;
  team.outage = true;
  constexpr std::size_t kAlerts = 4;
  for (std::size_t i = 0; i < kAlerts; ++i) {
    const std::string name = "web" + std::to_string(i);
    team.fire(name, 0, {{"alertname", name}});
    team.wait(12s);
  }
  std::set<std::size_t> senders;
  for (const Request& request : team.requests) senders.insert(request.peer);
  EXPECT_THAT(team.received(), SizeIs(kAlerts));
  EXPECT_THAT(senders, SizeIs(1));
}

TEST(PageFailover, AMessageThatWaitedOutAnOutageIsDroppedIfThePageHasEnded) {
  Pager team;
  team.fault = [](const Request&) { return slack::HttpResult{503}; };
  const std::string answered = team.fire("answered");
  team.fire("other", 0, {{"alertname", "Unanswered"}});
  team.wait(20s);
  EXPECT_THAT(team.read("/on-call/warnings").dump(), HasSubstr("failing-provider"));
  team.write("POST", answered + "/commands", {{"text", "ack"}});
  team.fault = {};
  team.wait(30s);
  EXPECT_THAT(team.received(), ElementsAre("ntfy ann"));
  EXPECT_THAT(team.last("ntfy").fields.value("title", ""), HasSubstr("Unanswered"));
  EXPECT_THAT(team.read("/on-call/warnings").dump(), Not(HasSubstr("failing-provider")));
}

TEST(PageFailover, AMessageGoesOutSoonAfterALongOutage) {
  Pager team;
  team.fault = [](const Request&) { return slack::HttpResult{503}; };
  team.fire();
  team.wait(50s);
  team.fault = {};
  team.wait(4s);
  EXPECT_THAT(team.received(), Contains("ntfy ann"));
}

TEST(PageFailover, AnOutageThatOutlastsARoundLosesNoneOfItsMessages) {
  Pager team(json::parse(R"({"safeguards": {"repeat_after": "10s"}})"));
  team.fault = [](const Request&) { return slack::HttpResult{503}; };
  team.fire();
  team.wait(135s);
  team.fault = {};
  team.wait(10s);
  EXPECT_THAT(team.received(), UnorderedElementsAre("ntfy ann", "ntfy bob"));
}

TEST(PageFailover, ADirectMessageDoesNotLetTheNextRoundDropAnUntriedContact) {
  Pager team(json::parse(R"({"safeguards": {"repeat_after": "1s"},
      "people": {"U1": {"contacts": [{"ntfy": "ann", "after": "15s"}]}},
      "policies": {"checkout": {"steps": [{"notify": [{"person": "U1"}], "wait": "10s"}]}}})"));
  team.fire();
  team.wait(18s);
  EXPECT_THAT(team.received(), ElementsAre("ntfy ann"));
}

TEST(PageFailover, AWrongAddressIsGivenUpAndDelaysNobodyElse) {
  Pager team(json::parse(R"({"people": {"U1": {"contacts": [{"sms": "+15005550009"}]},
                                        "U2": {"contacts": [{"sms": "+15005550002"}]}}})"));
  team.fire();
  team.wait(61s);
  EXPECT_THAT(team.received(), ElementsAre("sms +15005550002"));
  EXPECT_LE(team.requests.size(), 5);
  for (const Request& request : team.requests) EXPECT_EQ(request.peer, team.requests[0].peer);
  EXPECT_EQ(team.only().mentions("could not page <@U1> by sms: HTTP 400, error 21614"), 1);
}

TEST(PageFailover, AnOldRefusalOfOnePeerDoesNotKeepTheOthersFromTrying) {
  Pager team;
  const std::size_t owner = team.owner();
  bool others_fail = false;
  team.fault = [&](const Request& request) -> std::optional<slack::HttpResult> {
    if (request.peer != owner)
      return others_fail ? std::optional(slack::HttpResult{503}) : std::nullopt;
    others_fail = false;
    return slack::HttpResult{400};
  };
  const std::string first = team.fire("first");
  team.wait(2s);
  team.write("POST", first + "/commands", {{"text", "ack"}});
  team.wait(10min);
  others_fail = true;  // Until the ring is back at the refused peer.
  team.fire("second", 0, {{"alertname", "Second"}});
  team.wait(20s);
  EXPECT_THAT(team.received(), ElementsAre("ntfy ann", "ntfy ann"));
}

TEST(PageFailover, TheWarningAboutARefusalNamesTheRecipient) {
  Pager team(json::parse(R"({"people": {"U1": {"contacts": [{"sms": "+15005550009"}]}}})"));
  team.fire();
  team.wait(5s);
  EXPECT_THAT(team.read("/on-call/warnings").dump(),
              AllOf(HasSubstr("error 21614: "), HasSubstr("not a valid mobile number"),
                    HasSubstr("(for U1)"), Not(HasSubstr("5550009"))));
}

TEST(PageFailover, BothSidesOfAPartitionPageAndEitherSidesAnswerEndsIt) {
  Pager team({{"policies", {{"checkout", {{"repeat", 5}}}}}});
  team.fire();
  team.wait(1s);
  const std::string link = team.last("ntfy").link();
  team.split_off(2);
  team.wait(1min);
  EXPECT_THAT(team.received(), ElementsAre("ntfy ann", "ntfy bob", "ntfy bob"));
  EXPECT_EQ(team.open("POST", link, 2).status, 200);
  team.cluster.heal();
  team.wait(5min);
  EXPECT_THAT(team.received(), SizeIs(3));
}

TEST(PageFailover, AnAnswerOutlastsManyRoundsOnTheOtherSideOfAPartition) {
  Pager team(json::parse(R"({"safeguards": {"repeat_after": "1s"}, "policies": {"checkout":
      {"steps": [{"notify": [{"person": "U1"}], "wait": "10s"}]}}})"));
  team.fire();
  team.wait(1s);
  team.split_off(2);
  EXPECT_EQ(team.open("POST", team.last("ntfy").link(), 2).status, 200);
  team.wait(100s);
  ASSERT_GE(team.received().size(), 8);
  team.cluster.heal();
  team.wait(30s);
  EXPECT_THAT(team.attentions(), ElementsAre("acknowledged"));
}

TEST(PageFailover, ALinkWorksOnAPeerThatHasNotReceivedThePage) {
  Pager team;
  team.split_off(2);
  const std::string incident = team.fire();
  team.wait(3s);
  EXPECT_THAT(team.open("POST", team.last("ntfy").link(), 2).body, HasSubstr("Acknowledged"));
  team.cluster.heal();
  team.wait(3min);
  EXPECT_THAT(team.received(), ElementsAre("ntfy ann"));
  EXPECT_EQ(team.read(incident)["pages"][0]["acknowledgements"][0]["by"]["id"], "U1");
}

TEST(PageFailover, OneAnswerEndsThePagesThatBothSidesBeganForOneAlert) {
  Pager team({{"policies", {{"checkout", {{"repeat", 5}}}}}});
  team.split_off(2);
  const json alert = team.alert("web1", {{"severity", "critical"}});
  team.deliver({alert}, 0);
  team.deliver({alert}, 2);
  team.wait(5s);
  EXPECT_THAT(team.received(), ElementsAre("ntfy ann", "ntfy ann"));
  team.open("POST", team.last("ntfy").link(), 2);
  team.cluster.heal();
  team.wait(5min);
  EXPECT_THAT(team.received(), SizeIs(2));
}

TEST(PageFailover, ARestartOfAllPeersNeitherLosesNorRepeatsAPage) {
  Pager team({{"policies", {{"checkout", {{"repeat", 3}}}}}});
  const auto restart_after = [&](std::chrono::seconds pause) {
    for (std::size_t peer = 0; peer < 3; ++peer) team.cluster.crash(peer);
    team.cluster.pass(pause);
    for (std::size_t peer = 0; peer < 3; ++peer) team.cluster.start(peer);
  };
  team.fire();
  team.wait(10s);
  restart_after(5s);
  team.wait(44s);
  EXPECT_THAT(team.received(), ElementsAre("ntfy ann"));
  team.wait(3s);
  EXPECT_THAT(team.received(), ElementsAre("ntfy ann", "ntfy bob"));
  restart_after(20min);  // Six steps are missed.
  team.wait(1min);
  EXPECT_THAT(team.received(),
              UnorderedElementsAre("ntfy ann", "ntfy bob", "ntfy ann", "ntfy bob"));
}

}  // namespace
}  // namespace tests::paging
