// Schedules through the API, Slack and the calendar feed.
#include <fstream>
#include <regex>

#include "slack/base/text/calendar.h"
#include "slack/domain/oncall/contacts/provider_settings.h"
#include "tests/node/replica/paging/pager.h"
#include "tests/support/places.h"

namespace tests::paging {
namespace {

// In the tests' time, 21 September 2026, it is Ann's week.
const json kPrimary = json::parse(R"({"schedules": {"primary": {"zone": "Europe/Berlin", "layers":
    [{"start": "2026-09-21T09:00", "period": {"weeks": 1}, "participants": ["U1", "U2"]}]}}})");

// The cases call people "ann" and so on.
json with_user_ids(const std::string& line) {
  std::string text = line;
  for (const std::string name : {"ann", "bob", "cy", "dee", "eve", "fay", "gus"}) {
    std::string id = std::string("\"U0").append(name) + '"';
    std::ranges::transform(id, id.begin(),
                           [](char c) { return static_cast<char>(std::toupper(c)); });
    const std::regex quoted(std::string("\"").append(name) + '"');
    text = std::regex_replace(text, quoted, id);
  }
  return json::parse(text);
}

TEST(Schedules, AnswerEveryRecordedCase) {
  const app::OnePeer one_peer;
  Pager team;
  std::ifstream file(source_dir() + "/tests/node/replica/paging/schedule-cases.jsonl");
  int cases = 0;
  for (std::string line; std::getline(file, line); ++cases) {
    const json one = with_user_ids(line);
    SCOPED_TRACE(one["id"].dump() + one["why"].dump());
    // An edit would not apply to the cases' times, which have passed.
    const std::string name = "case-" + std::to_string(cases);
    team.apply({{"schedules", {{name, one["schedule"]}}}});
    for (const char* time : {"instant", "local"}) {
      EXPECT_EQ(team.read("/schedules/" + name + "/on-call?at=" + one.value(time, "")),
                (json{{"person", one["expected"]},
                      {"people",
                       one["expected"].is_null() ? json::array() : json::array({one["expected"]})},
                      {"until", one["until"]}}));
    }
  }
  EXPECT_EQ(cases, 66);
}

TEST(Schedules, RefuseWhatCannotWorkAndWarnOfTheRest) {
  Pager team;
  json wrong = kPrimary;
  wrong["schedules"]["primary"]["zone"] = "Europe/Berln";
  EXPECT_THAT(team.call("POST", "//apply", wrong).reply.body, HasSubstr("Europe/Berln"));
  EXPECT_EQ(team.call("GET", "/schedules/primary/on-call").status, 404);

  json gappy = kPrimary;
  gappy["schedules"]["primary"]["layers"][0]["participants"] = {"U3", nullptr};
  EXPECT_THAT(team.apply(gappy)["warnings"].dump(),
              AllOf(HasSubstr("nobody is on call from Mon 28 Sep 2026 07:00 UTC"),
                    HasSubstr("Cy has no contact besides Slack")));
  EXPECT_THAT(team.read("/on-call/warnings", {kReader}).dump(),
              AllOf(HasSubstr("schedule-gap"), HasSubstr("slack-only-contact")));
  EXPECT_EQ(team.call("GET", "/schedules/primary/on-call?at=soon").status, 400);
  EXPECT_EQ(team.read("/schedules")["schedules"][0]["name"], "primary");
  EXPECT_EQ(team.read("/policies")["policies"][0]["steps"][1]["people"][0], "U2");
}

TEST(Schedules, WarnWhenLinksLeadToTheAdminListener) {
  alerts::Desk team([](slack::AppSettings& app) {
    app.public_url.clear();
    app.console_url = "http://127.0.0.1:8081";
  });
  json file = kPrimary;
  file["people"]["U1"]["contacts"] = json::parse(R"([{"ntfy": "ann"}])");
  EXPECT_THAT(team.write("POST", "//apply", file)["warnings"].dump(),
              HasSubstr("lead to http://127.0.0.1:8081"));
  EXPECT_THAT(Pager().read("/on-call/warnings").dump(), Not(HasSubstr("no-public-url")));
}

TEST(Schedules, WarnWhenOnlyTheConsoleHasNoPublicAddress) {
  alerts::Desk team([](slack::AppSettings& app) {
    app.of<slack::oncall::PagingSettings>().public_url = "https://page.example.com";
    app.console_url = "http://127.0.0.1:8081";
  });
  json file = kPrimary;
  file["people"]["U1"]["contacts"] = json::parse(R"([{"email": "ann@example.com"}])");
  team.write("POST", "//apply", file);
  EXPECT_THAT(team.read("/on-call/warnings").dump(), HasSubstr("no-console-url"));
}

TEST(Schedules, TheNewestOverrideWinsAndTheOlderOneResumes) {
  Pager team(kPrimary);
  const auto in = [&](std::chrono::hours time) { return slack::timestamp_text(team.now() + time); };
  const api::Via bob{team.sign_in_from_slack("U2")};
  team.write("POST", "/schedules/primary/overrides", {{"person", "U2"}, {"end", in(8h)}}, bob);
  const json newer = team.write("POST", "/schedules/primary/overrides",
                                {{"person", nullptr}, {"start", in(1h)}, {"end", in(2h)}});
  const auto people = [&] {
    json found;
    const json schedule = team.read("/schedules/primary?to=" + in(10h), {.peer = 1});
    for (const json& shift : schedule["shifts"]) found.push_back(shift["person"]);
    return found;
  };
  EXPECT_EQ(people(), json::parse(R"(["U2", null, "U2", "U1"])"));
  const std::string path = "/schedules/primary/overrides/" + newer.value("id", "");
  EXPECT_EQ(team.call("DELETE", path, {}, {team.sign_in_from_slack("U3")}).status, 403);
  team.write("DELETE", path, {}, bob);
  team.apply(kPrimary);
  EXPECT_EQ(people(), json::parse(R"(["U2", "U1"])"));
}

TEST(Schedules, AnOverrideCannotBeginAfterItsPersonHasLeft) {
  Pager team(kPrimary);
  const auto in = [&](std::chrono::hours time) { return slack::timestamp_text(team.now() + time); };
  team.apply({{"people", {{"U2", {{"deactivated", in(4h)}}}}}});
  const std::string path = "/schedules/primary/overrides";
  const json late{{"person", "U2"}, {"start", in(5h)}, {"end", in(8h)}};
  EXPECT_EQ(team.call("POST", path, late).status, 422);
  team.write("POST", path, {{"person", "U2"}, {"end", in(8h)}});
  EXPECT_EQ(team.read("/schedules/primary")["shifts"][0]["person"], "U2");
}

TEST(Schedules, APeerThatIsCutOffAndAYearAheadExpiresNoOverrideAndNoWindow) {
  Pager team(kPrimary);
  const auto add_both = [&](std::size_t peer, std::chrono::hours ahead) {
    const std::string end = slack::timestamp_text(team.now() + ahead + 8h);
    team.write("POST", "/schedules/primary/overrides", {{"person", "U2"}, {"end", end}},
               {.peer = peer});
    team.write("POST", "/maintenance", {{"match", json::object()}, {"end", end}}, {.peer = peer});
    team.wait(1s);
  };
  add_both(0, 0h);
  team.split_off(2);
  team.cluster.crash(2);  // It forgets the other peers' clocks.
  team.cluster.set_ahead(2, std::chrono::days(365));
  team.cluster.start(2);
  team.wait(30s);
  add_both(2, std::chrono::days(365));
  team.cluster.set_ahead(2, 0s);
  team.cluster.heal();
  team.wait(1min);
  EXPECT_THAT(team.read("/maintenance")["windows"], SizeIs(2));
  EXPECT_EQ(team.read("/schedules/primary")["shifts"][0]["person"], "U2");
}

TEST(Schedules, AShiftChangesHandsInSlackAndBothPeopleAreToldOnce) {
  Pager team(kPrimary);
  team.wait(15s);
  const auto messages = [&](const std::string& user) {
    std::vector<std::string> texts;
    for (const auto& message : team.slack.messages('D' + user)) texts.push_back(message.blocks);
    return texts;
  };
  EXPECT_THAT(messages("U1"), IsEmpty());
  EXPECT_THAT(team.ir("oncall"), AllOf(HasSubstr("<@U1> until"), HasSubstr("then <@U2>")));
  EXPECT_THAT(team.ir("oncall take", "U3"), HasSubstr("Only people who are set up"));
  EXPECT_THAT(team.ir("oncall give <@U2|bob> 10m"), HasSubstr("Done"));
  team.wait(11min);
  EXPECT_THAT(messages("U2"),
              ElementsAre(HasSubstr("You are on call for *primary*"), HasSubstr("has ended")));
  EXPECT_THAT(messages("U1"), ElementsAre(HasSubstr("has ended"), HasSubstr("You are on call")));
}

std::vector<std::string> direct_messages(Pager& team, const std::string& user) {
  std::vector<std::string> texts;
  for (const auto& message : team.slack.messages('D' + user)) texts.push_back(message.blocks);
  return texts;
}

TEST(Schedules, OnlyTheLatestHandoffIsToldAfterAnOutageOfSlack) {
  Pager team(kPrimary);
  team.wait(15s);
  team.outage = true;
  for (int i = 0; i < 3; ++i) {
    team.ir("oncall give <@U2|bob> 1m");
    team.wait(90s);
  }
  team.outage = false;
  team.wait(2min);
  // Two peers can send the same message at the end of an outage.
  for (const auto& [user, latest] : {std::pair("U1", "You are on call"), {"U2", "has ended"}}) {
    EXPECT_THAT(direct_messages(team, user),
                AllOf(Not(IsEmpty()), testing::Each(HasSubstr(latest))));
  }
}

TEST(Schedules, AClockThatIsBehindDoesNotUndoAHandoff) {
  Pager team(kPrimary);
  team.wait(15s);
  team.ir("oncall give <@U2|bob> 1h");
  team.wait(15s);
  for (std::size_t peer = 0; peer < 3; ++peer) team.cluster.set_ahead(peer, -5min);
  team.apply(
      {{"schedules",
        {{"primary",
          {{"zone", "Europe/Paris"}, {"layers", kPrimary["schedules"]["primary"]["layers"]}}}}}});
  team.wait(6min);
  EXPECT_THAT(direct_messages(team, "U2"), ElementsAre(HasSubstr("You are on call")));
}

TEST(Schedules, APersonaFollowsTheShift) {
  Pager team;
  team.enroll("U2");
  team.onboard("U2", {{":pager:", {{"name", "Bob (on call)"}}}});
  json file = kPrimary;
  file["schedules"]["primary"]["persona"] = "pager";
  team.apply(file);
  team.run();
  EXPECT_EQ(team.profile("U2").first, "Bob");
  team.ir("oncall take 2m", "U2");
  team.run();
  EXPECT_EQ(team.profile("U2").first, "Bob (on call)");
  EXPECT_EQ(team.status(":palm_tree:", "U2").first, app::kAwayProfile.first);
  EXPECT_EQ(team.status("", "U2").first, "Bob (on call)");
  team.run(2min);
  EXPECT_EQ(team.profile("U2").first, "Bob");
}

TEST(Schedules, SomeoneWhomSlackDeactivatesIsNoLongerPaged) {
  Pager team(kPrimary);
  const auto report = [&](bool deleted) {
    const json user{{"id", "U1"}, {"deleted", deleted}};
    team.act(json{{"type", "event_callback"},
                  {"team_id", "T1"},
                  {"api_app_id", "A1"},
                  {"event_id", deleted ? "Ev1" : "Ev2"},
                  {"event_time", team.now().time_since_epoch() / 1s},
                  {"event", {{"type", "user_change"}, {"user", user}}}}
                 .dump());
  };
  report(true);
  EXPECT_EQ(team.read("/schedules/primary/on-call")["person"], nullptr);
  team.fire();
  team.wait(1s);
  EXPECT_THAT(team.received(), ElementsAre("ntfy bob"));
  report(false);
  EXPECT_EQ(team.read("/schedules/primary/on-call")["person"], "U1");
}

TEST(Schedules, TheFeedHasAPersonsShiftsUntilItsAddressIsRevoked) {
  Pager team(kPrimary);
  const api::Via bob{team.sign_in_from_slack("U2")};
  const std::string url = team.write("POST", "/people/me/calendar", {}, bob)["url"];
  EXPECT_EQ(team.write("POST", "/people/me/calendar", {}, bob)["url"], url);
  const std::string target = url.substr(url.find("/paging/"));
  const std::string own = team.open("GET", target, 1).body;
  EXPECT_THAT(own,
              AllOf(HasSubstr("DTSTART:20260928T070000Z\r\nDTEND:20261005T070000Z\r\n"),
                    HasSubstr("DTSTART:20261026T080000Z"), Not(HasSubstr("DTSTART:20260921"))));
  EXPECT_EQ(team.open("GET", target, 2).body, own);
  EXPECT_THAT(team.open("GET", target + "&schedule=primary").body, HasSubstr("DTSTART:20260921"));
  EXPECT_EQ(team.open("GET", target + '0').status, 404);
  team.write("DELETE", "/people/me/calendar", {}, bob);
  EXPECT_EQ(team.open("GET", target, 1).status, 404);
}

}  // namespace
}  // namespace tests::paging
