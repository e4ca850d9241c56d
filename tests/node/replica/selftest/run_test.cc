// A self-test covers what Muster uses, disturbs nobody else, and leaves nothing behind.
#include <filesystem>
#include <regex>

#include "node/os/text_file.h"
#include "slack/domain/oncall/contacts/provider_settings.h"
#include "tests/node/replica/selftest/tester.h"
#include "tests/support/places.h"

namespace tests::paging {
namespace {

using testing::StartsWith;

// Finds the literals that name a method of any family in Slack's reference.
std::set<std::string> slack_methods_in_source() {
  const std::regex method(
      R"re("((?:admin|api|apps|assistant|auth|blocks|bookmarks|bots|calls|canvases|chat|)re"
      R"re(conversations|dialog|dnd|emoji|files|functions|oauth|openid|pins|reactions|reminders|)re"
      R"re(rtm|search|stars|team|usergroups|users|views|workflows)\.[a-z][a-zA-Z0-9.]+)")re");
  std::set<std::string> found{"response_url", "upload_url"};
  for (const char* folder : {"/slack/workspace", "/node/cli", "/node/net", "/node/replica",
                             "/node/server", "/node/socket"}) {
    for (const auto& file : std::filesystem::recursive_directory_iterator(source_dir() + folder)) {
      if (!file.is_regular_file()) continue;
      const std::string text = node::read_text_file(file.path()).value().text;
      for (std::size_t at = 0; (at = text.find('"', at)) != text.npos; ++at) {
        std::smatch match;
        const std::string part = text.substr(at, 50);
        if (std::regex_search(part, match, method, std::regex_constants::match_continuous))
          found.insert(match[1]);
      }
    }
  }
  // These are a file and the keys of settings.
  std::erase_if(found, [](const std::string& name) {
    return name == "users.json" || name == "admin.listen" || name == "admin.token";
  });
  return found;
}

TEST(Selftest, PassesAndHasAStepForEachMethodThatMusterUses) {
  Tester team;
  team.apply(json::parse(kWithUserGroup));
  EXPECT_EQ(team.consent("U1").status, 200);
  team.wait(20s);
  const crdt::WallTime began = team.now();
  const json run = team.run_selftest({{"user", "U1"}, {"persona", true}});
  EXPECT_EQ(run.at("state"), "passed") << run.dump(1);
  EXPECT_LT(team.now() - began, 2min);
  const std::set<std::string> methods = slack_methods_in_source();
  EXPECT_GE(methods.size(), 39U);
  for (const std::string& method : methods) {
    // That one passes in a test with real sockets.
    const char* state = method == "apps.connections.open" ? "skipped" : "passed";
    EXPECT_THAT(steps_in(run, state), Contains(testing::AnyOf(method, StartsWith(method + " ("))));
  }
  EXPECT_THAT(steps_in(run, "passed"),
              testing::IsSupersetOf({"command", "button", "form", "shortcut", "event message.im",
                                     "event group_archive", "page by ntfy", "answer"}));
  EXPECT_EQ(team.profile(), app::Profile("Ann", ""));
  EXPECT_EQ(team.slack.user_groups().by_id["S0ONCALL1"].users, "U1");
  EXPECT_EQ(team.report(2), run);
  for (const std::string& secret : team.slack.oauth().issued())
    EXPECT_THAT(run.dump(), Not(HasSubstr(secret)));
}

// Slack allows some distributed apps one call of conversations.history a minute.
TEST(Selftest, WaitsOutALimitOfOneCallAMinute) {
  Tester team;
  team.retry_after = 60s;
  team.start();
  std::uint64_t reads = 0;
  for (crdt::WallTime free_at; team.report().at("state") == "running"; team.step()) {
    if (const std::uint64_t calls = team.slack.calls("conversations.history");
        std::exchange(reads, calls) != calls)
      free_at = team.now() + 59s;
    team.rate_limited = team.now() < free_at ? "conversations.history" : "";
  }
  const json run = team.report();
  EXPECT_THAT(steps_in(run, "failed"), IsEmpty());
  EXPECT_THAT(outcome_of(run, "conversations.history (private)"),
              AllOf(StartsWith("passed"), HasSubstr("rate limit")));
}

// Returns the arguments of all calls of the method.
std::string sent_to(const Tester& team, std::string_view method) {
  std::string sent;
  for (const node::ApiCall& call : team.calls) {
    if (call.method == method) sent += call.body;
  }
  return sent;
}

TEST(Selftest, ShowsSlackEachKindOfInputThatAFormCanHave) {
  Tester team;
  static_cast<void>(team.run_selftest(json::object()));
  const std::string sent = sent_to(team, "blocks.validate");
  for (const char* part : {"option_groups", "label.", "Page nobody", "datepicker"})
    EXPECT_NE(sent.find(part), std::string::npos) << part;
}

TEST(Selftest, ShowsSlackTheWholeFormOfALargeOrganization) {
  Tester team(R"({"fields": [{"name": "region", "choices": ["Île-de-France"]}]})");
  json file;
  for (int i = 1000; i < 1990; ++i)
    file["services"]["payments-" + std::to_string(i)]["policy"] = "managers";
  team.apply(file);
  EXPECT_THAT(steps_in(team.run_selftest(), "failed"), IsEmpty());
  for (const char* method : {"blocks.validate", "views.open"}) {
    const std::string sent = sent_to(team, method);
    for (const char* part : {"payments-1000", "payments-1500", "payments-1989", "Île-de-France"})
      EXPECT_NE(sent.find(part), std::string::npos) << method << ' ' << part;
  }
}

TEST(ApiSelftest, PagesNobodyElseAndStoresNoIncidentOrAlert) {
  Tester team;
  EXPECT_THAT(team.read("/selftest").dump(), HasSubstr("creates a public and a private"));
  const std::string health = team.read("/health").at("findings").dump();
  EXPECT_EQ(team.run_selftest().at("state"), "passed");
  team.wait(10min);
  EXPECT_THAT(team.received(), ElementsAre("ntfy ann"));
  EXPECT_THAT(team.slack.direct_messages("U1"), SizeIs(1));  // The test page.
  EXPECT_THAT(team.slack.direct_messages("U2"), IsEmpty());
  EXPECT_THAT(team.open_channels(), IsEmpty());
  EXPECT_THAT(team.incidents(), IsEmpty());
  EXPECT_THAT(team.read("/alerts?state=all").at("alerts"), IsEmpty());
  EXPECT_EQ(team.read("/health").at("findings").dump(), health);
  EXPECT_EQ(team.run_selftest().at("state"), "passed");
  EXPECT_EQ(team.write("DELETE", "/selftest", {}).at("run").at("state"), "passed");
}

TEST(Selftest, LeavesOtherChannelsAndThePersonsPhotoAlone) {
  Tester team;
  team.slack.users().set_photo(team.now(), "U1", app::kOwnPhoto);
  EXPECT_EQ(team.consent("U1").status, 200);
  team.start({{"user", "U1"}, {"persona", true}});
  for (int second = 0; second < 10; ++second) team.step();
  EXPECT_THAT(team.ir("add real work"), HasSubstr("Added *#1*"));
  EXPECT_THAT(outcome_of(team.finish(), "users.setPhoto"),
              HasSubstr("only of someone who has none"));
  EXPECT_EQ(team.profile(), app::kOwnProfile);
}

TEST(Selftest, WithoutAPersonPagesNobodyAndStillTriesEventsAndAddresses) {
  Tester team;
  const json run = team.run_selftest(json::object());
  EXPECT_EQ(run.at("state"), "passed") << run.dump(1);
  EXPECT_THAT(steps_in(run, "passed"), testing::IsSupersetOf({"event pin_added", "alert address"}));
  EXPECT_THAT(outcome_of(run, "answer"), HasSubstr("--user"));
  EXPECT_THAT(team.received(), IsEmpty());
}

TEST(Selftest, WorksWithoutSlackAndTakesAnAnswerByText) {
  Tester team(R"({"people": {"dee": {"contacts": [{"sms": "+15005550001"}]}}})",
              [](slack::AppSettings& app) { app.has_slack = false; });
  team.acknowledge = [&] {
    const std::string code = first_match(team.last("sms").text(), R"(ACK (\w+))");
    team.from_twilio("/paging/twilio/sms", {{"From", "+15005550001"}, {"Body", "ACK " + code}});
  };
  const json run = team.run_selftest({{"user", " Dee "}});
  EXPECT_THAT(steps_in(run, "passed"),
              ElementsAre("alert address", "link address", "test page", "page by sms", "answer"))
      << run.dump(1);
}

TEST(Selftest, RefusesAnUnknownPersonASecondRunAndAForeignAlert) {
  Tester team;
  EXPECT_EQ(team.call("POST", "/selftest", {{"user", "nobody here"}}).status, 400);
  team.start();
  team.wait(1s);
  EXPECT_EQ(team.call("POST", "/selftest", json::object(), {.peer = 1}).status, 409);
  const std::string id = team.report().at("id");
  EXPECT_EQ(team.call("POST", "/alerts/selftest/" + id, json::object(), {"Bearer guess"}).status,
            404);
  team.wait(1s);
  EXPECT_THAT(team.received(), IsEmpty());
}

TEST(Selftest, CleansUpWheneverItIsStopped) {
  Tester team;
  EXPECT_EQ(team.consent("U1").status, 200);
  for (const auto after : {0ms, 1'500ms, 9'000ms, 14'000ms}) {
    team.start({{"user", "U1"}, {"persona", true}});
    team.wait(after);
    team.write("DELETE", "/selftest", {}, {.peer = after == 0ms ? 0U : 1U});
    EXPECT_EQ(team.finish().at("state"), "stopped");
    EXPECT_THAT(team.open_channels(), IsEmpty());
    EXPECT_THAT(team.slack.direct_messages("U1"), IsEmpty());
    EXPECT_EQ(team.profile().second, "");
    team.wait(1min);
  }
  EXPECT_THAT(team.received(), IsEmpty());
}

TEST(Selftest, IsCleanedUpAfterItsPeerHasRestartedOrDied) {
  for (const bool returns : {true, false}) {
    Tester team;
    team.start();
    while (team.open_channels().size() < 2) team.step();
    team.step();
    team.cluster.crash(0);
    if (returns) team.cluster.start(0);
    EXPECT_EQ(team.finish(1).at("state"), "stopped");
    EXPECT_THAT(team.open_channels(), IsEmpty());
    EXPECT_THAT(team.received(), IsEmpty());
  }
}

TEST(Selftest, ArchivesAChannelWhoseCreationGotNoAnswer) {
  Tester team;
  team.loses_response = "conversations.create";
  const json run = team.run_selftest();
  EXPECT_THAT(outcome_of(run, "conversations.create"),
              StartsWith("failed: Slack is not answering"));
  EXPECT_THAT(outcome_of(run, "form"), StartsWith("passed"));
  EXPECT_THAT(team.open_channels(), IsEmpty());
}

}  // namespace
}  // namespace tests::paging
