// The postmortem's sections, state and key events, in Slack and through the API.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <algorithm>

#include "slack/base/text/calendar.h"
#include "tests/node/replica/api/client.h"

namespace tests::incident {
namespace {

using nlohmann::json;
using testing::SizeIs;

struct ApiPostmortem : testing::Test {
  ApiPostmortem() {
    team.ir("declare Checkout is down sev 1");
    team.run();
  }

  json patch(const json& body, const api::Via& via = {}) {
    return team.write("PATCH", path, body, via);
  }
  json section(const char* name, std::size_t peer = 0) {
    return team.read(path + "?format=sections", {kOperator, peer})["sections"][name];
  }
  std::vector<std::string> texts(const char* name, std::size_t peer = 0) {
    const json read = section(name, peer);
    std::vector<std::string> all;
    for (const json& one : read["texts"]) all.push_back(one["text"]);
    return all;
  }
  std::string markdown() { return team.call("GET", path).reply.body; }
  json timeline() { return team.read(incident + "/timeline", {kOperator, 1})["timeline"]; }
  std::string refusal(const json& body, int status) {
    const api::Answer answer = team.call("PATCH", path, body);
    EXPECT_EQ(answer.status, status) << answer.reply.body;
    return answer.body.value("error", "");
  }
  void rejoin() {
    team.cluster.heal();
    team.run(30s);
  }

  api::ApiTeam team;
  std::string incident = "/incidents/T1/C1";
  std::string path = incident + "/postmortem";
};

TEST_F(ApiPostmortem, SectionsAndStateReachEveryPeerAndExport) {
  EXPECT_EQ(section("cause"), json::parse(R"({"text": "", "texts": [], "version": ""})"));
  const std::string ann = team.sign_in_from_slack("U1");
  const json saved =
      patch({{"summary", "It **broke**."}, {"cause", "DNS"}, {"lessons", "- a\n- b"}}, {ann});
  EXPECT_EQ(saved["state"], "draft");
  EXPECT_EQ(patch({{"cause", nullptr}, {"state", "in_review"}})["state"], "in_review");
  team.run();
  EXPECT_EQ(section("summary", 2), saved["sections"]["summary"]);
  EXPECT_EQ(section("summary")["texts"][0]["html"], "<p>It <strong>broke</strong>.</p>\n");
  EXPECT_EQ(section("summary")["texts"][0]["by"]["name"], "Ann");
  EXPECT_THAT(texts("cause", 1), IsEmpty());
  EXPECT_THAT(team.posts("notice").back(), HasSubstr("marked the postmortem as in review"));

  patch({{"state", "published"}});
  EXPECT_EQ(team.read(incident)["postmortem"]["state"], "published");
  for (const std::string& file : {markdown(), team.exported()}) {
    EXPECT_THAT(file, AllOf(HasSubstr("**Postmortem:** published"), Not(HasSubstr("## Cause")),
                            HasSubstr("## Summary\n\nIt **broke**.\n\n## Lessons\n")));
  }
  const json exported = team.read(path + "?format=json");
  EXPECT_EQ(exported["state"], "published");
  EXPECT_EQ(exported["lessons"], "- a\n- b");
  EXPECT_EQ(exported["cause"], nullptr);
}

TEST_F(ApiPostmortem, TextStaysText) {
  const std::string typed = "<!channel> <@U2> <img src=x> &amp; [a](javascript:b)\n# Title\n```\nc";
  patch({{"impact", typed}, {"cause", "DNS"}});
  EXPECT_EQ(section("impact")["text"], typed);
  EXPECT_EQ(team.read(path + "?format=json")["impact"], typed);
  EXPECT_THAT(section("impact")["texts"][0]["html"].get<std::string>(),
              AllOf(HasSubstr("&lt;img src=x&gt;"), Not(HasSubstr("href"))));
  EXPECT_THAT(markdown(), AllOf(HasSubstr("\\<img src=x\\>"), HasSubstr("\n### Title\n"),
                                HasSubstr("\nc\n```\n\n## Cause\n")));
}

TEST_F(ApiPostmortem, KeepsTheLinesAndIndentationOfPastedText) {
  for (const auto& [typed, stored] :
       {std::pair{"a\r\n\r\nb\r\n", "a\n\nb"},
        {"a\rb", "a\nb"},
        {"-\ta\n\t-\tb", "-   a\n    -   b"},
        {" \n    code\n    more \n", "    code\n    more"},
        {"#\u00A0a\u00A0b\n\u00A0\u00A0-\u00A0c", "# a\u00A0b\n  - c"},
        {"\u00A0\r\n", ""}}) {
    EXPECT_EQ(patch({{"cause", typed}})["sections"]["cause"]["text"].get<std::string>(), stored);
  }
}

TEST_F(ApiPostmortem, BadInputNamesItsCauseAndChangesNothing) {
  std::string wide;
  for (int i = 0; i < 6000; ++i) wide += "障";
  const std::tuple<json, int, const char*> cases[] = {
      {{{"impcat", "x"}}, 400, "did you mean \"impact\""},
      {{{"cause", 7}}, 400, "$.cause"},
      {{{"cause", std::string(10'001, 'x')}}, 400, "at most 10000 characters"},
      {{{"cause", wide}}, 422, "cause would be too long"},
      {{{"state", "done"}}, 400, "draft, in_review, published"},
      {{{"versions", {{"summary", "?"}}}}, 400, "$.versions.summary"},
      {{{"versions", {{"title", ""}}}}, 400, "$.versions.title"},
      {{{"versions", {{"summary", "00000000000000ff.9"}}}}, 409, "has not reached this peer"},
      {{{"add_key_events", {"n1"}}}, 400, "$.add_key_events[0]"},
      {{{"remove_key_events", "all"}}, 400, "$.remove_key_events"}};
  for (auto [body, status, cause] : cases) {
    body["summary"] = "valid";
    EXPECT_THAT(refusal(body, status), HasSubstr(cause));
  }
  EXPECT_THAT(texts("summary"), IsEmpty());
  EXPECT_EQ(team.call("GET", path + "?format=pdf").status, 400);

  team.ir("add only a task", "U1", 0, "C2");
  EXPECT_EQ(team.call("PATCH", "/incidents/T1/C2/postmortem", {{"cause", "x"}}).status, 422);
  EXPECT_THAT(team.ir("cause: x", "U1", 0, "C2"), HasSubstr("No incident has been declared"));
}

TEST_F(ApiPostmortem, ACommandCannotGrowASectionBeyondWhatCanBeSaved) {
  patch({{"cause", std::string(9'997, 'x')}});
  EXPECT_THAT(team.ir("cause: yz"), HasSubstr("would be too long"));
  team.ir("cause: y");
  const json full = section("cause")["text"];
  EXPECT_THAT(full.get<std::string>(), SizeIs(10'000));
  patch({{"cause", full}});
}

TEST_F(ApiPostmortem, ARetryDoesNotUndoALaterEdit) {
  const json first = {{"impact", "first"}, {"versions", {{"impact", ""}}}};
  patch(first, {kOperator, 0, "key"});
  patch({{"impact", "second"}});
  const api::Answer again = team.call("PATCH", path, first, {kOperator, 1, "key"});
  EXPECT_EQ(app::header_of(again.reply, "Idempotent-Replayed"), "true");
  EXPECT_EQ(again.body["sections"]["impact"]["text"], "second");

  team.split_off(2);
  for (const std::size_t peer : {0, 2}) patch({{"cause", "once"}}, {kOperator, peer, "other"});
  rejoin();
  EXPECT_THAT(texts("cause"), ElementsAre("once"));
}

TEST_F(ApiPostmortem, KeyEventsAreChosenFromTheTimeline) {
  team.ir("note the graphs look odd");
  team.ir("sev 2\nlead <@U2>");
  std::map<std::string, std::string> chosen;  // The texts, by id.
  for (const json& entry : timeline()) {
    if (entry["type"] == "note.added") chosen[entry["id"]] = entry["text"];
  }
  const json last = timeline().back();
  chosen[last["id"]] = last["text"];
  ASSERT_THAT(chosen, SizeIs(2));
  patch({{"add_key_events", {chosen.begin()->first, chosen.rbegin()->first}}});
  std::map<std::string, std::string> flagged;
  for (const json& entry : timeline()) {
    if (entry["key_event"] == true) flagged[entry["id"]] = entry["text"];
  }
  EXPECT_EQ(flagged, chosen);
  EXPECT_EQ(timeline().back()["id"], last["id"]);

  patch({{"remove_key_events", {last["id"]}}});
  team.ir("edit note 1: errors began");
  const std::string file = markdown();
  EXPECT_THAT(file.substr(0, file.find("## Timeline")),
              AllOf(HasSubstr("## Key events"), HasSubstr("errors began")));
  EXPECT_THAT(team.read(path + "?format=json")["key_events"], SizeIs(1));
  team.ir("remove note 1");
  EXPECT_THAT(markdown(), Not(HasSubstr("## Key events")));
}

TEST_F(ApiPostmortem, EditsAcrossAPartitionAreBothKeptUntilSomeoneCombinesThem) {
  const std::string ann = team.sign_in_from_slack("U1");
  const std::string bob = team.sign_in_from_slack("U2");
  const json seen = {{"cause", patch({{"cause", "Intro"}})["sections"]["cause"]["version"]}};
  team.split_off(2);
  patch({{"cause", "Intro\n\nDNS"}, {"versions", seen}}, {ann, 0});
  team.run(2s);
  patch({{"cause", "Intro\n\nBGP"}, {"versions", seen}, {"impact", "EU"}}, {bob, 2});
  rejoin();
  for (const std::size_t peer : {0, 1, 2})
    EXPECT_THAT(texts("cause", peer), ElementsAre("Intro\n\nDNS", "Intro\n\nBGP"));
  EXPECT_EQ(section("cause")["text"], "Intro\n\nDNS\n\nBGP");
  EXPECT_EQ(team.read(incident)["postmortem"]["conflicts"], json({"cause"}));
  EXPECT_THAT(markdown(), AllOf(HasSubstr("*Version by Ann:*\n\nIntro\n\nDNS\n"),
                                HasSubstr("*Version by Bob:*\n\nIntro\n\nBGP\n")));
  EXPECT_THAT(refusal({{"cause", "blind"}}, 409), HasSubstr("several versions"));
  EXPECT_THAT(team.ir("undo"), HasSubstr("edited that section too"));

  patch({{"cause", "Both"}, {"versions", {{"cause", section("cause")["version"]}}}}, {ann, 1});
  team.run(30s);
  EXPECT_THAT(texts("cause", 2), ElementsAre("Both"));
  EXPECT_THAT(team.read(incident)["postmortem"]["conflicts"], IsEmpty());
  EXPECT_THAT(team.dms("U1"), IsEmpty());
  EXPECT_THAT(team.dms("U2"), ElementsAre(AllOf(HasSubstr("edited the cause"),
                                                HasSubstr("/ui/#/incidents/T1/C1/postmortem"))));
}

TEST_F(ApiPostmortem, AStaleEditReplacesOnlyWhatItsAuthorHasSeen) {
  const json seen = {{"impact", section("impact")["version"]}};
  team.ir("impact: from Slack");
  patch({{"impact", ""}, {"versions", seen}});
  EXPECT_THAT(texts("impact"), ElementsAre("from Slack"));
  for (const char* text : {"b", "c", "d"}) patch({{"impact", text}, {"versions", seen}});
  EXPECT_THAT(texts("impact"), ElementsAre("from Slack", "b", "c", "d"));
  EXPECT_THAT(refusal({{"impact", "e"}, {"versions", seen}}, 422), HasSubstr("Combine them"));
  team.run();
  EXPECT_THAT(team.dms("U1"), ElementsAre(HasSubstr("edited the impact")));
}

TEST_F(ApiPostmortem, MoreVersionsThanOneRequestCanNameAreCombinedInSteps) {
  team.split_off(2);
  for (const std::size_t peer : {0, 2}) {
    for (const std::string text : {"a", "b", "c", "d"}) {
      patch({{"cause", text + std::to_string(peer)}, {"versions", {{"cause", ""}}}},
            {kOperator, peer});
    }
  }
  rejoin();
  EXPECT_THAT(texts("cause"), SizeIs(8));
  for (int i = 0; i < 3; ++i)
    patch({{"cause", "all"}, {"versions", {{"cause", section("cause")["version"]}}}});
  EXPECT_THAT(texts("cause"), ElementsAre("all"));
}

TEST_F(ApiPostmortem, CommandsAppendAndCanBeUndone) {
  EXPECT_THAT(team.ir("impact: EU orders, ask <@U1>"),
              HasSubstr("updated the postmortem's impact"));
  team.ir("impact: a &lt; b\ncause: DNS", "U2", 1);
  EXPECT_THAT(texts("impact"), ElementsAre("EU orders, ask @Ann\n\na < b"));
  EXPECT_THAT(texts("cause"), ElementsAre("DNS"));
  team.ir("undo");  // Bob has added to the section since.
  EXPECT_THAT(texts("impact"), ElementsAre("EU orders, ask @Ann\n\na < b"));
  team.ir("undo", "U2");
  EXPECT_THAT(texts("impact"), ElementsAre("EU orders, ask @Ann"));
  EXPECT_THAT(texts("cause"), IsEmpty());

  team.write("POST", incident + "/commands", {{"text", "cause: BGP"}});
  team.ir("resolve");
  EXPECT_THAT(team.ir("cause: a typo"), Not(HasSubstr("Reopen it")));
  team.ir("declare The next one");
  team.ir("previous lessons: test it");
  EXPECT_THAT(texts("cause"), ElementsAre("BGP\n\na typo"));
  EXPECT_THAT(texts("lessons"), ElementsAre("test it"));
  EXPECT_THAT(team.read(incident)["tasks"], IsEmpty());
}

TEST_F(ApiPostmortem, ACodeBlockFromSlackKeepsItsFirstLineAndEnds) {
  team.ir("cause: the log said ```pool exhausted\nretrying``` twice");
  team.ir("cause: ```unclosed");
  team.ir("cause: a deploy");
  EXPECT_EQ(section("cause")["texts"][0]["html"],
            "<p>the log said</p>\n<pre><code>pool exhausted\nretrying\n</code></pre>\n"
            "<p>twice</p>\n<pre><code>unclosed\n</code></pre>\n<p>a deploy</p>\n");
}

TEST_F(ApiPostmortem, ACommandJoinsTheVersionsThatCommandsLeftInAPartition) {
  team.ir("impact: a");
  team.split_off(2);
  team.ir("impact: b");
  team.run(2s);
  team.ir("impact: c", "U2", 2);
  rejoin();
  team.ir("impact: d", "U3", 1);
  EXPECT_THAT(texts("impact"), ElementsAre("a\n\nb\n\nc\n\nd"));
}

TEST_F(ApiPostmortem, IncidentsThatMergeKeepVersionsThatAreTooLongToJoin) {
  team.split_off(2);
  std::vector<std::string> written;
  for (const std::size_t peer : {0, 2}) {
    const json alert = {{"fingerprint", std::to_string(peer)},
                        {"status", "firing"},
                        {"labels", {{"alertname", "A"}}},
                        {"startsAt", slack::timestamp_text(team.now())}};
    const api::Via via{kOperator, peer};
    const json fired =
        team.write("POST", "/alerts/alertmanager", {{"groupKey", "g"}, {"alerts", {alert}}}, via);
    path = "/incidents/" + fired["incident"].get<std::string>() + "/postmortem";
    for (const char letter : {'a', 'b'}) {
      written.emplace_back(9000, static_cast<char>(letter + peer));
      patch({{"cause", written.back()}, {"versions", {{"cause", ""}}}}, via);
    }
    team.run();
  }
  rejoin();
  EXPECT_TRUE(std::ranges::is_permutation(texts("cause", 1), written));
  patch({{"cause", "all"}, {"versions", {{"cause", section("cause")["version"]}}}});
  team.run(30s);
  EXPECT_THAT(texts("cause", 2), ElementsAre("all"));
}

TEST_F(ApiPostmortem, IncidentsThatMergeKeepEveryVersion) {
  team.split_off(2);
  for (const std::size_t peer : {0, 2}) {
    const json alert = {{"fingerprint", std::to_string(peer)},
                        {"status", "firing"},
                        {"labels", {{"alertname", "A"}}},
                        {"startsAt", slack::timestamp_text(team.now())}};
    const api::Via via{kOperator, peer};
    const json fired =
        team.write("POST", "/alerts/alertmanager", {{"groupKey", "g"}, {"alerts", {alert}}}, via);
    path = "/incidents/" + fired["incident"].get<std::string>() + "/postmortem";
    for (const std::string text : {"a", "b"})
      patch({{"cause", text + std::to_string(peer)}, {"versions", {{"cause", ""}}}}, via);
    team.run();
  }
  rejoin();
  EXPECT_EQ(section("cause", 1)["text"], "a0\n\nb0\n\na2\n\nb2");
  patch({{"cause", "all"}, {"versions", {{"cause", section("cause")["version"]}}}});
  team.run(30s);
  EXPECT_THAT(texts("cause", 2), ElementsAre("all"));
}

}  // namespace
}  // namespace tests::incident
