// What selects a playbook, what it does, and that it does so once.
#include "tests/node/replica/services/shop.h"

namespace tests::paging {
namespace {

constexpr const char* kShopRoutine = R"({
    "teams": {"owners": {"members": ["U3"]}},
    "playbooks": {"shop": {"match": {"service": "shop", "severity": ["SEV1", "SEV2"]},
        "invite": [{"team": "owners"}, {"on_call": true}],
        "announce": ["CNEWS"],
        "links": [{"title": "Graphs", "url": "https://graphs.test/${service}?r=${labels.region}"}],
        "call": "https://meet.test/${incident}",
        "update_every": "15m",
        "tasks": [{"text": "Check ${service} in ${labels.region}", "on_call": true},
                  {"text": "Tell support", "role": "comms"},
                  {"text": "Decide on a rollback", "role": "lead"}]}}})";
constexpr const char* kRoutineHome = "/incidents/T1/C1";

std::vector<std::string> owners_of(const json& task) {
  std::vector<std::string> ids;
  for (const json& one : task["assignees"]) ids.push_back(one["id"]);
  return ids;
}

std::ptrdiff_t timeline_mentions(Shop& team, const std::string& path, const std::string& text) {
  const json timeline = team.read(path + "/timeline")["timeline"];
  return std::ranges::count_if(
      timeline, [&](const json& one) { return one["text"].get<std::string>().contains(text); });
}

TEST(Playbooks, AMatchingOneDoesTheRoutineAndTheTimelineSaysWhy) {
  Shop team(kShopRoutine);
  const std::string path = team.declare({{"title", "Down"},
                                         {"severity", "2"},
                                         {"service", "shop"},
                                         {"labels", {{"region", "eu <!here>/x"}}}});
  team.wait(15s);
  const json incident = team.read(path);
  EXPECT_EQ(incident["tasks"][0]["text"], "Check shop in eu <!here>/x");
  EXPECT_THAT(owners_of(incident["tasks"][0]), ElementsAre("U1"));
  EXPECT_EQ(incident["tasks"][1]["role"], "comms");
  EXPECT_EQ(incident["links"][0]["url"], "https://graphs.test/shop?r=eu%20%3C%21here%3E%2Fx");
  EXPECT_THAT(incident["call_url"].get<std::string>(), HasSubstr("https://meet.test/"));
  EXPECT_EQ(incident["update_every_minutes"], 15);
  EXPECT_EQ(timeline_mentions(team, path, "because its service is shop and its severity is SEV2"),
            1);

  const std::string channel = incident["channel"]["id"];
  EXPECT_THAT(team.slack.directory().at(channel).members, testing::IsSupersetOf({"U1", "U3"}));
  EXPECT_THAT(team.boards(channel).back(), AllOf(HasSubstr("|Graphs>"), Not(HasSubstr("<!here>"))));
  EXPECT_THAT(team.posts("summary", "CNEWS"), ElementsAre(HasSubstr("Down")));
  team.write("POST", path + "/updates", {{"text", "rolling back"}});
  team.wait(5s);
  EXPECT_THAT(team.slack.messages("CNEWS").back().blocks, HasSubstr("Update from"));
  team.stop_until(team.now() + 15min);
  team.wait(15s);
  EXPECT_THAT(team.posts("reminder", channel), Contains(HasSubstr("no status update for 15 min")));
}

TEST(Playbooks, ATaskFollowsItsRoleUntilSomeoneElseTakesIt) {
  Shop team(kShopRoutine);
  team.ir("declare Down sev 1 <@U2>");
  EXPECT_THAT(team.ir("service shop"),
              AllOf(HasSubstr("for the comms role"), HasSubstr("will add further links")));
  const auto owners = [&](int task) { return owners_of(team.read(kRoutineHome)["tasks"][task]); };
  EXPECT_THAT(owners(2), ElementsAre("U2"));
  team.ir("role comms <@U3>");
  EXPECT_THAT(owners(1), ElementsAre("U3"));
  team.ir("reassign 3 <@U3>");
  team.ir("role comms <@U2>\nlead <@U1>");
  EXPECT_THAT(owners(1), ElementsAre("U2"));
  EXPECT_THAT(owners(2), ElementsAre("U3"));
  team.ir("undo");
  team.wait(5s);
  EXPECT_THAT(owners(1), ElementsAre("U3"));
}

TEST(Playbooks, TheReplyNamesTheTasksThatGoWithARole) {
  Shop team(R"({"playbooks": {"major": {"severities": ["1"],
      "tasks": [{"text": "Look", "role": "lead"}, {"text": "Tell", "role": "lead"}]}}})");
  team.ir("declare Down sev 1");
  EXPECT_THAT(team.ir("lead"), HasSubstr("You took the lead role with #1 and #2."));
  team.wait(2s);
  EXPECT_THAT(team.ir("lead <@U2>"), HasSubstr("You gave <@U2> the lead role with #1 and #2."));
  team.wait(2s);
  EXPECT_THAT(team.ir("undo"), HasSubstr("took the lead role with #1 and #2."));
}

TEST(Playbooks, AnOnCallTaskFollowsTheServiceUntilSomeoneHasItInHand) {
  Shop team(R"({"services": {"db": {"policy": "managers"}},
      "playbooks": {"major": {"severities": ["1"], "tasks": [{"text": "Look", "on_call": true},
          {"text": "Fix", "on_call": true}, {"text": "Tell", "on_call": true}]}}})");
  const auto owners = [&](int task) { return owners_of(team.read(kRoutineHome)["tasks"][task]); };
  const auto type = [&](const std::string& text) {
    std::string reply = team.ir(text, "U2");
    team.wait(2s);
    return reply;
  };
  for (const char* text : {"declare Down", "service shop", "sev 1", "reassign 2 <@U2>", "3 !red"})
    type(text);
  EXPECT_THAT(type("service db"),
              AllOf(HasSubstr("leaves #2 with <@U2>"), HasSubstr("leaves #3 with <@U1>")));
  EXPECT_THAT(owners(0), ElementsAre("U3"));
  EXPECT_THAT(owners(1), ElementsAre("U2"));
  EXPECT_THAT(owners(2), ElementsAre("U1"));
  type("undo");
  EXPECT_THAT(owners(0), ElementsAre("U1"));
  type("service db");
  EXPECT_THAT(owners(0), ElementsAre("U3"));
  type("service shop");
  EXPECT_THAT(owners(0), ElementsAre("U1"));
}

TEST(Playbooks, ATaskHasOneOwnerAfterBothSidesHaveGivenItsRole) {
  Shop team(kShopRoutine);
  team.ir("declare Down sev 1\nservice shop");
  team.split_off(2);
  team.ir("role comms <@U2>");
  team.wait(2s);
  team.ir("role comms <@U3>", "U3", 2);
  team.cluster.heal();
  team.wait(1min);
  EXPECT_THAT(owners_of(team.read(kRoutineHome)["tasks"][1]), ElementsAre("U3"));
}

constexpr const char* kOnCallRoutine = R"({"services": {"db": {"policy": "managers"}},
    "playbooks": {"major": {"severities": ["1"], "tasks": [{"text": "Look", "on_call": true},
                                                           {"text": "Tell", "role": "comms"}]}}})";

TEST(Playbooks, AnOnCallTaskFollowsAServiceThatTheOtherSideHasSet) {
  Shop team(kOnCallRoutine);
  team.ir("declare Down\nservice shop");
  team.split_off(2);
  team.ir("sev 1");
  team.wait(2s);
  team.ir("service db", "U2", 2);
  team.rejoin();
  team.wait(10s);
  EXPECT_THAT(owners_of(team.read(kRoutineHome)["tasks"][0]), ElementsAre("U3"));
}

TEST(Playbooks, ARolesTaskThatWasDroppedOnTheOtherSideGoesToTheHolder) {
  Shop team(kOnCallRoutine);
  team.ir("declare Down sev 1");
  team.ir("take 2", "U2");
  team.split_off(2);
  team.ir("drop 2", "U2", 2);
  team.wait(2s);
  team.ir("role comms <@U3>");
  team.rejoin();
  team.wait(10s);
  EXPECT_THAT(owners_of(team.read(kRoutineHome)["tasks"][1]), ElementsAre("U3"));
}

TEST(Playbooks, APickOfTheOnCallIsCorrectedAtMostFourTimes) {
  Shop team(kOnCallRoutine);
  team.ir("declare Down sev 1\nservice db");
  std::vector<std::string> owners;
  for (const std::string person : {"U1", "U2", "U1", "U2", "U1"}) {
    json file = json::parse(R"({"policies": {"managers": {"steps": [{"wait": "1m"}]}}})");
    file["policies"]["managers"]["steps"][0]["notify"].push_back({{"person", person}});
    team.apply(file);
    team.ir("role comms <@" + person + ">");
    team.wait(5s);
    owners.append_range(owners_of(team.read(kRoutineHome)["tasks"][0]));
  }
  EXPECT_THAT(owners, ElementsAre("U1", "U2", "U1", "U2", "U2"));
}

TEST(Playbooks, AnOnCallTaskStaysWhenTheTurnHasPassed) {
  Shop team(R"({"policies": {"pair": {"steps": [{"take_turns": true, "wait": "5m",
                                                "notify": [{"person": "U1"}, {"person": "U2"}]}]}},
      "playbooks": {"major": {"severities": ["1"], "page": "pair",
                              "tasks": [{"text": "Look", "on_call": "pair"}]}}})");
  team.ir("declare Down sev 1", "U3");
  const json first = team.read(kRoutineHome)["tasks"][0];
  team.wait(30s);
  EXPECT_THAT(owners_of(team.read(kRoutineHome)["tasks"][0]),
              AllOf(SizeIs(1), testing::Eq(owners_of(first))));
}

TEST(Playbooks, ANewOneDoesNotRunForAStateBeforeIt) {
  Shop team(R"({"playbooks": {"other": {"match": {"region": "eu"}, "tasks": ["Other"]}}})");
  team.ir("declare Down sev 1");
  team.ir("sev 2");
  team.wait(5s);
  team.apply(json::parse(R"({"playbooks": {"new": {"match": {"severity": 1}, "tasks": ["A"]}}})"));
  team.split_off(2);
  team.ir("label tier=gold");
  team.ir("service shop", "U2", 2);
  team.rejoin();
  team.wait(10s);
  EXPECT_THAT(team.read(kRoutineHome)["tasks"], IsEmpty());
}

TEST(Playbooks, OneThatPagesDeclaresTheIncidentSoThatItsPageRings) {
  Shop team(R"({"playbooks": {"help": {"page": "managers"}}})");
  team.ir("playbook help");
  team.wait(10s);
  EXPECT_THAT(team.news(), Contains("ntfy cy"));
}

TEST(Playbooks, BothSidesOfAPartitionRunItOnce) {
  Shop team(R"({"playbooks": {"major": {"match": {"severity": 1}, "page": "checkout",
      "invite": ["U3"], "announce": "CNEWS", "tasks": ["Look"]}}})");
  team.ir("declare Down");
  team.split_off(2);
  team.ir("sev 1");
  team.ir("sev 1", "U2", 2);
  team.wait(5s);
  team.ir("ack");
  team.cluster.heal();
  team.wait(2min);
  const json incident = team.read(kRoutineHome);
  EXPECT_EQ(incident["tasks"].size(), 1U);
  ASSERT_EQ(incident["pages"].size(), 1U);
  EXPECT_EQ(incident["pages"][0]["state"], "acknowledged");
  EXPECT_THAT(team.received(), Not(Contains("ntfy bob")));
  EXPECT_THAT(team.posts("summary", "CNEWS"), SizeIs(1));
  for (const char* deed : {"ran the major playbook", "paged checkout", "invited"})
    EXPECT_EQ(timeline_mentions(team, kRoutineHome, deed), 1) << deed;
}

TEST(Playbooks, OneRunsWhenOnlyTheMergedIncidentMatches) {
  Shop team(kShopRoutine);
  team.ir("declare Down");
  team.split_off(2);
  team.ir("sev 1");
  team.ir("service shop\nlead me", "U2", 2);
  EXPECT_THAT(team.read(kRoutineHome)["tasks"], IsEmpty());
  team.rejoin();
  team.wait(10s);
  const json tasks = team.read(kRoutineHome)["tasks"];
  ASSERT_EQ(tasks.size(), 3U);
  EXPECT_THAT(owners_of(tasks[2]), ElementsAre("U2"));
  EXPECT_EQ(timeline_mentions(team, kRoutineHome, "ran the shop playbook"), 1);
}

TEST(Playbooks, APrivateIncidentIsNeverAnnounced) {
  Shop team(kShopRoutine);
  const std::string path =
      team.declare({{"title", "Leak"}, {"severity", "1"}, {"service", "shop"}, {"private", true}});
  team.slack.directory().add({"C2", "secret", true, {slack::fake::kBotUserId, "U1"}});
  team.ir("declare Breach sev 1\nservice shop", "U1", 0, "C2");
  team.wait(1min);
  EXPECT_THAT(team.slack.messages("CNEWS"), IsEmpty());
  EXPECT_THAT(team.slack.directory().at(team.read(path)["channel"]["id"]).members, Contains("U3"));
}

TEST(Playbooks, NobodyIsLetIntoAPrivateChannelThatPeopleHaveMade) {
  Shop team(R"({"playbooks": {"all": {"match": {}, "invite": "U3"}}})");
  const api::Via cy{team.sign_in_from_slack("U3")};
  team.slack.directory().add({"C2", "secret", true, {slack::fake::kBotUserId, "U1"}});
  team.ir("declare Breach", "U1", 0, "C2");
  team.wait(1min);
  EXPECT_EQ(team.slack.calls("conversations.invite"), 0U);
  EXPECT_EQ(team.call("GET", "/incidents/T1/C2", {}, cy).status, 404);
  EXPECT_THAT(team.posts("notice", "C2"), Contains(HasSubstr("Please invite them yourself")));
}

TEST(Playbooks, AnAlertPagesItsPolicyOnceAndMaintenanceHoldsThat) {
  Shop team(R"({"playbooks": {"eu": {"match": {"region": "eu"}, "page": "managers",
                                     "tasks": ["Look"]}}})");
  const json first = team.alert("web1", {{"severity", "critical"}});
  team.send_group({first});
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann"));
  team.send_group({first, team.alert("web2", {{"severity", "critical"}, {"region", "eu"}})});
  team.wait(10s);
  EXPECT_EQ(std::ranges::count(team.news(), "ntfy cy"), 1);
  EXPECT_EQ(team.only().mentions("because its region is eu"), 1);

  team.write("POST", "/maintenance",
             {{"services", {"shop"}}, {"duration", "1h"}, {"comment", "move"}});
  team.send_group({team.alert("db1", {{"severity", "critical"}, {"region", "eu"}})}, "other");
  team.wait(10s);
  EXPECT_THAT(team.news(), IsEmpty());
}

TEST(Playbooks, OneThatNeedsAPersonsLabelAndAnAlertsSeverityStillPages) {
  Shop team(R"({"services": {"shop": {"incident": ["sev1", "sev2"]}},
      "playbooks": {"big": {"match": {"type": "loss", "severity": 1}, "page": "managers"}}})");
  const json first = team.alert("web1", {{"severity", "error"}});
  team.send_group({first});
  team.write("PATCH", "/incidents/" + team.only().name, {{"labels", {{"type", "loss"}}}});
  team.send_group({first, team.alert("web2", {{"severity", "critical"}})});
  team.wait(10s);
  EXPECT_THAT(team.news(), Contains("ntfy cy"));
}

TEST(Playbooks, AResolvedIncidentRunsOnlyOneForThatPhaseAndOnlySoon) {
  Shop team(R"({"playbooks": {"after": {"match": {"phase": "resolved"}, "tasks": ["Review"]},
                              "eu": {"match": {"region": "eu"}, "tasks": ["Look"]}}})");
  team.ir("declare Down");
  team.ir("resolve");
  team.ir("label region=eu");
  team.stop_until(team.now() + 48h);
  team.apply(json::parse(R"({"playbooks": {"new": {"match": {"phase": "resolved"},
                                                   "tasks": ["Late"]}}})"));
  team.ir("label region=us");
  team.wait(5s);
  const json tasks = team.read(kRoutineHome)["tasks"];
  ASSERT_EQ(tasks.size(), 1U);
  EXPECT_EQ(tasks[0]["text"], "Review");
}

TEST(Playbooks, AnUndoneOneRunsAgainWithTheSameChange) {
  Shop team(R"({"playbooks": {"major": {"match": {"severity": 1}, "page": "managers",
                                        "tasks": ["Look"], "update_every": "5m"}}})");
  const auto open_tasks = [&] { return team.read(kRoutineHome)["open_tasks"]; };
  team.ir("declare Wrong title sev 1");
  team.wait(5s);
  team.ir("undo");
  team.wait(5s);
  static_cast<void>(team.news());
  team.ir("declare Right title sev 1");
  team.wait(5s);
  EXPECT_EQ(open_tasks(), 1);
  EXPECT_THAT(team.news(), ElementsAre("ntfy cy"));

  team.ir("declare Other", "U1", 0, "C2");
  team.ir("sev 1", "U1", 0, "C2");
  team.ir("undo", "U1", 0, "C2");
  team.wait(5s);
  const json other = team.read("/incidents/T1/C2");
  EXPECT_EQ(other["open_tasks"], 0);
  EXPECT_EQ(other["update_every_minutes"], 30);
  static_cast<void>(team.news());
  team.ir("sev 1", "U1", 0, "C2");
  team.wait(5s);
  EXPECT_EQ(team.read("/incidents/T1/C2")["open_tasks"], 1);
  EXPECT_THAT(team.news(), ElementsAre("ntfy cy"));
}

TEST(Playbooks, WhatNeedsTheServiceOrALabelWaitsForIt) {
  Shop team(R"({"playbooks": {"major": {"severities": ["1"], "invite": {"on_call": true},
      "links": {"title": "Graphs", "url": "https://graphs.test/${labels.region}"},
      "tasks": [{"text": "Look", "on_call": true}]}}})");
  EXPECT_THAT(team.ir("declare Down sev 1", "U2"), HasSubstr("once you set the service"));
  team.ir("service shop", "U2");
  team.ir("label region=eu", "U2");
  const json incident = team.read(kRoutineHome);
  EXPECT_THAT(owners_of(incident["tasks"][0]), ElementsAre("U1"));
  EXPECT_EQ(incident["invited"][0]["id"], "U1");
  EXPECT_EQ(incident["links"][0]["url"], "https://graphs.test/eu");

  EXPECT_THAT(team.ir("declare Slow sev 1\nservice shop", "U2", 0, "C2"),
              Not(HasSubstr("once you set the service")));
  EXPECT_THAT(owners_of(team.read("/incidents/T1/C2")["tasks"][0]), ElementsAre("U1"));
}

TEST(Playbooks, ConditionsSeeTheValuesOfAllAlerts) {
  Shop team(R"({"playbooks": {"web": {"match": {"host": "web*"}, "tasks": ["Look"]},
      "real": {"match": {"host": {"not": "canary*"}}, "page": "managers"}}})");
  const auto from = [&](const std::string& host) {
    return team.alert(host, {{"severity", "critical"}, {"host", host}});
  };
  team.send_group({from("canary1")});
  team.send_group({from("canary1"), from("canary2")});
  team.wait(10s);
  EXPECT_THAT(team.news(), Not(Contains("ntfy cy")));
  team.send_group({from("canary1"), from("canary2"), from("web1"), from("web2")});
  team.wait(10s);
  EXPECT_EQ(team.only().mentions("because its host is web1"), 1);
}

TEST(Playbooks, MistakesInAFileAreNamed) {
  Shop team(R"({"fields": [{"name": "type", "choices": ["security"]}]})");
  const auto answer = [&](const std::string& playbook) {
    return team.call("POST", "//apply", {{"playbooks", {{"p", json::parse(playbook)}}}}).reply.body;
  };
  EXPECT_THAT(answer(R"({"invite": ["nobody"]})"), HasSubstr("there is no person"));
  EXPECT_THAT(answer(R"({"invite": [{"team": "ghosts"}]})"), HasSubstr("ghosts"));
  EXPECT_THAT(answer(R"({"invite": [{"on_call": "ghosts"}]})"), HasSubstr("ghosts"));
  EXPECT_THAT(answer(R"({"announce": "#ops"})"), HasSubstr("a channel's id"));
  EXPECT_THAT(answer(R"({"call": "https://meet.test/${name}"})"), HasSubstr("no placeholder"));
  EXPECT_THAT(answer(R"({"call": "javascript:${service}"})"), HasSubstr("expected an address"));
  EXPECT_THAT(answer(R"({"match": {"phase": "done"}, "tasks": ["a"]})"), HasSubstr("monitoring"));
  EXPECT_THAT(answer(R"({"match": {"type": "secruity"}, "tasks": ["a"]})"),
              HasSubstr("the choices for type are security"));
  EXPECT_THAT(answer(R"({"match": {"severity": "high"}, "tasks": ["a"]})"),
              HasSubstr("not a configured severity"));
  EXPECT_THAT(answer(R"({"match": {"service": "shpo", "tpye": "a"}, "tasks": ["a"]})"),
              AllOf(HasSubstr(R"(for \"shop\")"), HasSubstr(R"(for \"type\")")));
  EXPECT_THAT(answer(R"({"match": {"phase": "resolved"}, "page": "managers"})"),
              HasSubstr("a resolved incident pages nobody"));
  // A released playbook has no placeholders.
  answer(R"({"tasks": ["echo ${HOME}"]})");
  EXPECT_THAT(team.ir("playbook p"), HasSubstr("echo ${HOME}"));
}

}  // namespace
}  // namespace tests::paging
