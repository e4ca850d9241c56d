// A peer that is cut off, and so may also be the sole survivor.
#include "slack/features/paging/providers/http.h"
#include "tests/node/replica/services/shop.h"

namespace tests::paging {
namespace {

// Peer 2 is the one to be cut off.
class CutOffShop : public Shop {
 public:
  using Shop::Shop;

  void cut() {
    cluster.cut(2, 0);
    cluster.cut(2, 1);
  }
  void kill_others() {
    cluster.crash(0);
    cluster.crash(1);
  }
  // Opens an incident that pages Ann, and returns its channel.
  std::string open_incident(const std::string& title, std::size_t peer) {
    trigger(title, "critical", peer);
    for (int waited = 0; waited < 30; ++waited, wait(1s)) {
      for (const auto& one : incidents(peer)) {
        if (one.title == title && !one.channel.empty()) return one.channel;
      }
    }
    throw std::runtime_error("no channel was created for " + title);
  }
  void lose_network() {
    cut();
    fault = [](const Request& request) -> std::optional<slack::HttpResult> {
      if (request.peer != 2) return std::nullopt;
      return slack::HttpResult{.error = "Network is unreachable", .unsent = true};
    };
  }
  // Ends the fault of lose_network(), and waits until peer 2 has noticed. Its links stay cut.
  void restore_provider() {
    fault = {};
    const std::size_t before = requests.size();
    for (int waited = 0; waited < 300 && requests.size() == before; ++waited) wait(100ms);
  }
  void beat(const std::string& name, std::size_t peer) {
    write("POST", "/alerts/heartbeats/" + name, {}, {.peer = peer});
  }
};

TEST(CutOffAnswers, AnUnknownChannelAnswersNoOtherPage) {
  CutOffShop team;
  team.trigger("Old");
  team.split_off(2);
  const std::string channel = team.open_incident("New", 0);
  for (const char* verb : {"ack", "snooze 30m", "escalate", "cancel page"}) {
    EXPECT_THAT(team.ir(verb, "U1", 2, channel),
                AllOf(HasSubstr("is cut off"), HasSubstr("link in your page")))
        << verb;
  }
  EXPECT_EQ(team.listed("Old", 2)["attention"], "escalating");
  EXPECT_THAT(team.ir("ack", "U2", 2, channel), HasSubstr("is cut off"));
  team.ir("ack all", "U1", 2, channel);
  EXPECT_EQ(team.listed("Old", 2)["attention"], "acknowledged");
}

TEST(CutOffAnswers, TheLargerSideDoesNotGuessEither) {
  CutOffShop team;
  team.trigger("Old");
  team.split_off(2);
  const std::string reply = team.ir("ack", "U1", 0, team.open_incident("New", 2));
  EXPECT_THAT(reply, HasSubstr("link in your page"));
  EXPECT_EQ(team.listed("Old")["attention"], "escalating");
  team.press(reply, "Acknowledge all my pages");
  EXPECT_EQ(team.listed("Old")["attention"], "acknowledged");
}

TEST(CutOffAnswers, TheNameOfAChannelShowsAPartitionThatIsNotDetectedYet) {
  CutOffShop team;
  team.trigger("Old");
  const auto ack_in = [&](const std::string& name) {
    std::string body = team.slack.client().command(team.now(), "U1", "/ir ack", "C1");
    const std::string field = first_match(body, "(channel_name=[^&]*)");
    return team.send(body.replace(body.find(field), field.size(), "channel_name=" + name)).body;
  };
  EXPECT_THAT(ack_in("inc-disk-0301-3f2a"), HasSubstr("may be cut off"));
  EXPECT_THAT(ack_in("inc-2027-0042"), HasSubstr("This covers Old"));
  EXPECT_THAT(ack_in("inc-db-0921-1430"), Not(HasSubstr("cut off")));
}

TEST(CutOffAnswers, SurvivorsStillTakeAnswers) {
  CutOffShop team;
  team.cluster.crash(0);
  team.wait(10s);
  team.trigger("First", "error", 2);
  EXPECT_THAT(team.ir("ack", "U1", 2), HasSubstr("This covers First"));
  EXPECT_THAT(team.last("ntfy").call.body, Not(HasSubstr("cut off")));
  team.cluster.crash(1);
  team.wait(10s);
  team.ir("ack", "U1", 2, team.open_incident("Second", 2));
  EXPECT_EQ(team.listed("Second", 2)["attention"], "acknowledged");
  team.write("POST", "//apply",
             {{"services", {{"shop", {{"policy", "checkout"}, {"channel", "C1"}}}}}}, {.peer = 2});
  team.trigger("Third", "error", 2);
  EXPECT_THAT(team.ir("ack", "U1", 2), HasSubstr("This covers Third"));
}

TEST(CutOffAnswers, ASoleSurvivorTakesEachAnswerInATeamsChannel) {
  for (const char* verb : {"ack", "snooze 30m", "escalate", "reassign <@U3>", "cancel page"}) {
    CutOffShop team;
    team.kill_others();
    team.wait(1min);
    team.trigger("Own", "error", 2);
    EXPECT_THAT(team.ir(verb, "U1", 2), HasSubstr("This covers Own")) << verb;
  }
}

TEST(CutOffPages, SaySoEvenInATextOrACallWithALongTitle) {
  CutOffShop team(ann_has(R"([{"ntfy": "ann"}, {"sms": "+15550100001"},
                              {"voice": "+15550100001"}, {"slack": true}])")
                      .dump());
  team.split_off(2);
  std::string title;
  while (title.size() < 240) title += "é";
  team.trigger(title, "error", 2);
  team.wait(3s);
  for (const char* channel : {"ntfy", "sms", "voice"})
    EXPECT_THAT(team.last(channel).call.body, testing::ContainsRegex("peer.{1,3}cut.{1,3}off"));
  EXPECT_THAT(team.last("sms").call.body, Not(HasSubstr("Reply")));
  EXPECT_THAT(team.posts("page", "DU1"),
              Contains(AllOf(HasSubstr("is cut off"), HasSubstr("/paging/ack"))));
}

TEST(CutOffPages, AShortenedTitleKeepsItsMarkAndItsLimit) {
  for (const auto mark : {slack::paging::kCutOffMark, slack::paging::kCutOffBeatMark}) {
    for (std::size_t limit = 4; limit < 300; ++limit) {
      const std::string cut =
          slack::paging::cut_to_bytes(std::string(200, 'x').append(mark), limit);
      EXPECT_LE(cut.size(), limit);
      EXPECT_TRUE(limit < 40 || cut.contains("cut off")) << cut;
    }
  }
}

constexpr const char* kShortCutOffRounds = R"({"safeguards": {"repeat_after": "1m"},
    "policies": {"checkout": {"steps": [{"notify": [{"person": "U1"}], "wait": "10s"}]}}})";

TEST(CutOffPages, OneAnswerStopsAPageThatHasEndedElsewhere) {
  CutOffShop team;
  team.trigger("Disk");
  team.split_off(2);
  team.say("Disk", "ack");
  team.recover("Disk");
  team.wait(1min);
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann", "ntfy bob"));
  EXPECT_THAT(team.last("ntfy").call.body, HasSubstr("may already be answered or resolved"));
  EXPECT_EQ(team.open("POST", team.last("ntfy").link(), 2).status, 200);
  EXPECT_EQ(team.listed("Disk", 2)["attention"], "acknowledged");
}

TEST(CutOffRepeats, SlowDownOnlyWhileNoProxyOrSenderReachesThePeer) {
  const auto rounds_with = [](const std::string& probe,
                              node::Listener listener = node::Listener::kPublic) {
    CutOffShop team(kShortCutOffRounds);
    team.kill_others();
    team.trigger("Disk", "error", 2);
    for (int i = 0; i < 9; ++i) {
      const node::HttpRequest check{.listener = listener,
                                    .method = "GET",
                                    .target = probe,
                                    .from_google_check = probe == "/"};
      probe.empty() ? void(team.recover("Other", 2)) : void(team.cluster.ask(2, check));
      team.wait(29s);
    }
    return team.received().size();
  };
  EXPECT_EQ(rounds_with("/readyz"), 4);
  EXPECT_EQ(rounds_with("/", node::Listener::kAdmin), 4);
  EXPECT_EQ(rounds_with(""), 4);
  EXPECT_EQ(rounds_with("/healthz"), 2);
  EXPECT_EQ(rounds_with("/readyz?from=local"), 2);
}

TEST(CutOffRepeats, ResumeWhenAProxyIsBack) {
  CutOffShop team(kShortCutOffRounds);
  team.kill_others();
  team.trigger("Disk", "error", 2);
  team.wait(90s);
  EXPECT_THAT(team.news(), SizeIs(1));
  team.open("GET", "/readyz?for=alerts", 2);
  team.wait(1min);
  EXPECT_THAT(team.news(), SizeIs(1));
}

TEST(CutOffRepeats, DoNotSlowDownAfterARoundThatReachedNobody) {
  CutOffShop team(kShortCutOffRounds);
  team.kill_others();
  team.outage = true;
  team.fault = [](const Request&) { return slack::HttpResult{500}; };
  const std::string incident =
      "/incidents/" + team.trigger("Disk", "critical", 2).value("incident", "");
  team.wait(90s);
  EXPECT_THAT(team.read(incident, {.peer = 2})["pages"], SizeIs(2));
}

constexpr const char* kCutOffBeats = R"({"services": {"db": {"policy": "managers"}}, "heartbeats": {
    "backup": {"every": "20s", "grace": "1s", "service": "db", "severity": "warning"},
    "cron": {"every": "20s", "grace": "1s", "service": "shop"},
    "dump": {"every": "30s", "grace": "1s", "service": "db"}}})";

TEST(CutOffHeartbeats, ShareOnePageThatEscalatesAndEndsAfterHealing) {
  CutOffShop team(kCutOffBeats);
  const auto beat_for = [&](std::chrono::seconds time) {
    for (; time > 0s; time -= 10s) {
      for (const char* name : {"backup", "cron", "dump"}) team.beat(name, 0);
      team.wait(10s);
    }
  };
  team.cut();
  beat_for(90s);
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann", "ntfy bob"));
  EXPECT_THAT(team.last("ntfy").call.body, AllOf(HasSubstr("may be reaching the other peers"),
                                                 HasSubstr("Also missing: backup and dump")));
  team.cluster.heal();
  beat_for(20s);
  EXPECT_THAT(team.news(), IsEmpty());
  EXPECT_THAT(team.attentions(), IsEmpty());
}

TEST(CutOffHeartbeats, APeerThatStartsAfterDaysWithoutLinksSendsOnePage) {
  CutOffShop team(kCutOffBeats);
  team.kill_others();
  team.cluster.crash(2);
  team.cluster.pass(72h);
  team.cluster.start(2);
  team.wait(1min);
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann"));
}

TEST(CutOffHeartbeats, EachPagesOnceBeatsArriveOrAPeerReturns) {
  for (const bool returns : {false, true}) {
    CutOffShop team(kCutOffBeats);
    team.kill_others();
    team.wait(40s);
    team.say("The heartbeat cron is missing", "ack", {.peer = 2});
    team.wait(3s);
    EXPECT_THAT(team.news(), ElementsAre("ntfy ann"));
    returns ? void(team.cluster.start(0)) : team.beat("backup", 2);
    team.wait(10s);
    EXPECT_EQ(team.listed("The heartbeat dump is missing", 2)["attention"], "escalating");
    EXPECT_THAT(team.news(), AllOf(Contains("ntfy cy"), Not(Contains("ntfy ann"))));
  }
}

TEST(CutOffHeartbeats, AnAnswerCoversNoLaterOneOfAnotherPolicy) {
  for (const std::string service : {"db", "shop"}) {
    json file = json::parse(kCutOffBeats);
    file["heartbeats"]["dump"].update({{"every", "50s"}, {"service", service}});
    CutOffShop team(file.dump());
    team.kill_others();
    team.wait(40s);
    team.say("The heartbeat cron is missing", "ack", {.peer = 2});
    EXPECT_THAT(team.news(), ElementsAre("ntfy ann"));
    team.wait(25s);
    EXPECT_EQ(team.news(),
              service == "db" ? std::vector<std::string>{"ntfy cy"} : std::vector<std::string>{});
  }
}

TEST(CutOffHeartbeats, AnUnansweredPagePassesToTheNextPolicy) {
  json file = json::parse(kCutOffBeats);
  file["policies"] = json::parse(kShortCutOffRounds)["policies"];
  CutOffShop team(file.dump());
  team.kill_others();
  team.wait(50s);
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann", "ntfy cy"));
}

TEST(CutOffHeartbeats, AMoreSevereOnePagesToo) {
  json file = json::parse(kCutOffBeats);
  file["heartbeats"]["dump"]["severity"] = "critical";
  CutOffShop team(file.dump());
  team.kill_others();
  team.wait(40s);
  EXPECT_THAT(team.news(), Contains("ntfy cy"));
}

TEST(CutOffHeartbeats, OneInMaintenanceStandsForNoOther) {
  CutOffShop team(kCutOffBeats);
  team.write("POST", "/maintenance", {{"match", {{"heartbeat", "cron"}}}, {"duration", "1h"}});
  team.wait(1s);
  team.kill_others();
  team.wait(40s);
  EXPECT_EQ(team.listed("The heartbeat dump is missing", 2)["attention"], "escalating");
}

TEST(CutOffReturn, APeerSynchronizesBeforeItRings) {
  for (const auto links_later : {0s, 5s}) {
    CutOffShop team(
        R"({"heartbeats": {"cron": {"every": "20s", "grace": "1s", "service": "shop"}}})");
    team.trigger("Disk");
    team.lose_network();
    team.recover("Disk");
    for (int i = 0; i < 8; ++i) {
      team.wait(10s);
      team.beat("cron", 0);
    }
    team.restore_provider();
    team.wait(links_later);
    team.beat("cron", 0);
    team.cluster.heal();
    team.wait(18s);
    EXPECT_THAT(team.news(), ElementsAre("ntfy ann"));
  }
}

TEST(CutOffReturn, ASoleSurvivorRingsAfterABoundedWait) {
  CutOffShop team;
  team.kill_others();
  team.lose_network();
  team.trigger("Disk", "error", 2);
  team.wait(20s);
  team.restore_provider();
  EXPECT_EQ(team.requests.back().call.method, "OPTIONS");
  EXPECT_THAT(team.requests.back().call.headers, IsEmpty());
  team.wait(13s);
  EXPECT_THAT(team.news(), Contains("ntfy ann"));
}

TEST(CutOffReturn, ADirectMessageWaitsToo) {
  CutOffShop team;
  team.kill_others();
  team.outage = true;
  team.trigger("Disk", "error", 2);
  team.wait(5s);
  team.outage = false;
  team.wait(9s);
  EXPECT_THAT(team.posts("page", "DU1"), IsEmpty());
  team.wait(40s);
  EXPECT_THAT(team.posts("page", "DU1"), SizeIs(1));
}

TEST(CutOffClosing, AnAnsweredKeyPagesAgainAfterCloseAfterWhilePeersAreDead) {
  for (const bool is_alone : {false, true}) {
    for (const char* severity : {"error", "critical"}) {
      CutOffShop team(R"({"services": {"shop": {"close_after": "30s"}}})");
      team.trigger("Disk", severity);
      team.say("Disk", "ack");
      is_alone ? team.kill_others() : team.cluster.crash(0);
      team.wait(15s);
      EXPECT_EQ(team.trigger("Disk", severity, 2)["action"], "repeated");
      team.wait(40s);
      EXPECT_NE(team.trigger("Disk", severity, 2)["action"], "repeated");
      team.wait(3s);
      EXPECT_THAT(team.news(), ElementsAre("ntfy ann", "ntfy ann")) << is_alone << severity;
    }
  }
}

}  // namespace
}  // namespace tests::paging
