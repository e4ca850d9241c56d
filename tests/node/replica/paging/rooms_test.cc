// Rooms in other chat systems, which a step or a service notifies.
#include <regex>

#include "crdt/base/rng.h"
#include "slack/features/paging/providers/rooms.h"
#include "tests/node/replica/services/shop.h"
#include "tests/support/seed.h"

namespace tests::paging {
namespace {

// The first step notifies `targets`, and the second Bob.
json with_room(const std::string& kind, const std::string& path = "secret-path",
               const std::string& targets = R"([{"room": "ops"}])") {
  json file = json::parse(R"({"policies": {"checkout": {"steps": [
      {"wait": "1m"}, {"notify": [{"person": "U2"}], "wait": "1m"}]}}})");
  file["policies"]["checkout"]["steps"][0]["notify"] = json::parse(targets);
  file["rooms"]["ops"][kind] = "https://rooms.test/" + kind + '/' + path;
  return file;
}

struct EachRoom : testing::TestWithParam<std::string> {
  Pager team{with_room(GetParam())};
};

TEST_P(EachRoom, ItsLinkAcknowledgesAndSignsNobodyIn) {
  const std::string incident = team.fire();
  team.wait(2s);
  ASSERT_THAT(team.received(), ElementsAre(GetParam() + " secret-path"));
  const std::string link = team.last(GetParam()).link();
  const std::string sign_in = "/paging/sign-in" + link.substr(link.find('?'));
  EXPECT_THAT(app::header_of(team.open("POST", sign_in), "Location"), Not(HasSubstr("/link/")));
  EXPECT_EQ(team.open("GET", link).status, 200);
  EXPECT_EQ(team.state_of(incident), "escalating");
  EXPECT_EQ(team.open("POST", link, 1).status, 200);
  team.wait(2min);
  EXPECT_THAT(team.received(), SizeIs(1));
  EXPECT_EQ(team.read(incident)["pages"][0]["acknowledgements"][0]["by"]["name"], "room/ops");
}

TEST_P(EachRoom, AlertTextStaysText) {
  team.fire("checkout", 0,
            {{"alertname", "@everyone <!channel> <users/all> [x](y) <b>**z** {{DATE(1)}}"},
             {"detail", std::string(9000, '<')}});
  team.wait(2s);
  ASSERT_THAT(team.received(), SizeIs(1));
  json fields = team.last(GetParam()).fields;
  fields.erase("fallbackText");  // It is plain.
  const std::string body = fields.dump();
  EXPECT_THAT(body, HasSubstr("everyone"));
  if (GetParam() == "teams") {
    EXPECT_THAT(
        body, AllOf(HasSubstr("TextRun"), Not(HasSubstr("\"TextBlock")), Not(HasSubstr("{{DATE"))));
    return;
  }
  for (const char* markup : {"<!channel>", "<users/all>", "<b>**z"})
    EXPECT_THAT(body, Not(HasSubstr(markup)));
  if (GetParam() != "google_chat") {
    EXPECT_THAT(body, AllOf(Not(HasSubstr("@everyone")), Not(HasSubstr("[x](y)"))));
  }
}

TEST_P(EachRoom, ItsAddressIsShownNowhere) {
  std::string seen = team.apply(with_room(GetParam(), "secret-too")).dump();
  team.fault = [](const Request&) { return slack::HttpResult{404}; };
  const std::string incident = team.fire();
  team.wait(30s);
  seen += team.read(incident + "/timeline").dump() + team.test_page("/rooms/ops").dump();
  for (const char* path : {"//config", "//config/incident/rooms/ops", "/on-call/warnings",
                           "/policies", "/configuration?section=rooms"}) {
    seen += team.call("GET", path, {}, {kReader}).reply.body;
  }
  seen += team.call("GET", "//audit").reply.body;
  for (std::size_t peer = 0; peer < 3; ++peer) seen += json(team.cluster.notices(peer)).dump();
  EXPECT_THAT(seen, AllOf(HasSubstr("has been deleted"), Not(HasSubstr("secret-path")),
                          Not(HasSubstr("secret-too"))));
}

INSTANTIATE_TEST_SUITE_P(Kinds, EachRoom,
                         testing::Values("teams", "mattermost", "discord", "google_chat"));

TEST(Rooms, AreNotWaitedForInPlaceOfPeople) {
  json file = with_room("teams", "ops", R"([{"room": "ops"}, {"person": "U1"}])");
  file.merge_patch(ann_has(R"([{"sms": "+15005550009"}])"));
  Pager team(file);
  team.fire("first");
  team.wait(5s);
  EXPECT_THAT(team.received(), ElementsAre("teams ops", "ntfy bob"));
  team.apply(json::parse(R"({"people": {"U1": {"deactivated": "2020-01-01T00:00:00Z"}}})"));
  team.fire("second");
  team.wait(5s);
  EXPECT_THAT(team.received(), ElementsAre("teams ops", "ntfy bob", "ntfy bob"));
}

TEST(Rooms, AreNotWaitedForOnceThePeopleOfTheirStepHaveLeft) {
  Pager team(with_room("teams", "ops", R"([{"room": "ops"}, {"person": "U1"}])"));
  team.fire();
  team.wait(5s);
  EXPECT_THAT(team.received(), testing::UnorderedElementsAre("teams ops", "ntfy ann"));
  team.apply(json::parse(R"({"people": {"U1": {"deactivated": "2020-01-01T00:00:00Z"}}})"));
  team.wait(5s);
  EXPECT_THAT(team.received(), testing::Contains("ntfy bob"));
}

TEST(Rooms, OneThatIsDeletedOrUnknownIsReportedAndPassedOver) {
  Pager team(with_room("discord", "gone"));
  team.fire("first");
  team.wait(10s);
  EXPECT_THAT(team.received(), ElementsAre("ntfy bob"));
  EXPECT_THAT(team.warning("failing-contact"), HasSubstr("@room/ops by discord"));
  EXPECT_THAT(team.apply({{"rooms", {{"ops", nullptr}}}})["warnings"].dump(),
              HasSubstr("the room ops, which does not exist"));
  team.fire("second");
  team.wait(2s);
  EXPECT_THAT(team.received(), ElementsAre("ntfy bob", "ntfy bob"));
}

TEST(Rooms, OfAServiceAreToldOfEachOfItsPagesOnce) {
  Shop team(R"({"rooms": {"ops": {"mattermost": "https://rooms.test/mattermost/ops"}},
                "services": {"shop": {"rooms": ["Ops"]}, "db": {"policy": "checkout"}}})");
  team.trigger("Disk");
  EXPECT_THAT(team.news(), UnorderedElementsAre("ntfy ann", "mattermost ops"));
  team.wait(1min);
  EXPECT_THAT(team.news(), ElementsAre("ntfy bob"));
  const json typo = json::parse(R"({"services": {"z": {"policy": "checkout", "rooms": "opps"}}})");
  EXPECT_THAT(team.apply(typo)["warnings"].dump(), HasSubstr("the room opps"));
  team.token = team.token_for("other", "db");
  team.trigger("Lag");
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann"));
}

TEST(Rooms, DoNotStandInForThePersonWhomAQuietPageHasMissed) {
  Shop team(R"({"rooms": {"ops": {"discord": "https://rooms.test/discord/ops"}},
                "people": {"U1": {"contacts": [{"pushover": "unknown"}]}},
                "services": {"shop": {"rooms": ["ops"]}}})");
  team.outage = true;
  team.trigger("Disk", "warning");
  team.wait(10s);
  EXPECT_THAT(team.news(), ElementsAre("discord ops", "ntfy bob"));
}

TEST(Rooms, APauseOfOneDelaysNoOther) {
  json file = with_room("discord", "ops", R"([{"room": "busy"}, {"room": "ops"}])");
  file["rooms"]["busy"]["discord"] = "https://rooms.test/discord/busy";
  Pager team(file);
  team.fault = [](const Request& request) {
    return request.to == "busy" ? std::optional(slack::HttpResult{429, 600s}) : std::nullopt;
  };
  for (const char* group : {"first", "second"}) {
    team.fire(group);
    team.wait(10s);
  }
  EXPECT_THAT(team.received(), ElementsAre("discord ops", "discord ops"));
  EXPECT_EQ(team.count("discord"), 3);
}

TEST(Rooms, LearnNothingOfAPrivateIncident) {
  json file = with_room("discord");
  file["alerts"]["rules"] = json::parse(R"([{"private": true, "lead": "U2", "page": "checkout"}])");
  Pager team(file);
  team.fire("checkout", 0, {{"alertname", "Breach"}});
  team.wait(2s);
  const Request message = team.last("discord");
  EXPECT_THAT(message.call.body, AllOf(HasSubstr("private incident"), Not(HasSubstr("Breach"))));
  EXPECT_THAT(team.open("GET", message.link()).body, Not(HasSubstr("Breach")));
}

TEST(PageContacts, OnlyAnOperatorTestsARoomAndMistakesInOneAreNamed) {
  Pager team(with_room("teams"));
  EXPECT_EQ(team.call("POST", "/rooms/ops/test-page", {}, {team.sign_in_from_slack("U1")}).status,
            403);
  EXPECT_EQ(team.call("POST", "/rooms/other/test-page").status, 404);
  EXPECT_EQ(team.test_page("/rooms/ops")["results"][0]["error"], nullptr);
  for (const auto& [room, error] : {std::pair(R"({"teams": "rooms.test/secret"})", "whole address"),
                                    {R"({"teams": "http://rooms.test/secret"})", "allow_http"},
                                    {R"({"team": "https://rooms.test/secret"})", "teams"},
                                    {R"({"teams:https://rooms.test/secret": null})", "a space"},
                                    {"{}", "exactly one of"}}) {
    EXPECT_THAT(team.call("POST", "//apply", {{"rooms", {{"x", json::parse(room)}}}}).reply.body,
                AllOf(HasSubstr(error), Not(HasSubstr("secret"))));
  }
}

// Without the escapes and the zero-width spaces it is the text again, and no mark is left bare.
TEST(InertMarkdown, EscapesEveryMarkAndLosesNothing) {
  constexpr std::string_view kAlphabet = "ab \n\\`*_~[]()<>#|-!@:";
  crdt::Rng rng(tests::seed_of(1));
  for (int round = 0; round < 300; ++round) {
    std::string text;
    for (int i = 0; i < 12; ++i) text += kAlphabet[rng.below(kAlphabet.size())];
    const std::string inert = slack::paging::to_inert_markdown(text);
    const std::regex escape(R"(\\([^ab \n@]))");
    EXPECT_EQ(std::regex_replace(std::regex_replace(inert, escape, "$1"), std::regex("\u200b"), ""),
              text);
    const std::string bare = std::regex_replace(inert, escape, "");
    EXPECT_EQ(std::regex_replace(bare, std::regex("[ab \n]|@?\u200b"), ""), "") << text;
  }
  EXPECT_EQ(slack::paging::to_inert_markdown("see https://a.test/b_c?d=<@e>) now"),
            "see <https://a.test/b_c?d=%3c%40e%3e%29> now");
}

TEST(RoomLimits, APostFollowsAsSoonAsTheLimitOfASecondIsOver) {
  for (const std::string kind : {"discord", "google_chat"}) {
    Pager team(with_room(kind, "api/webhooks/1/a"));
    team.fault = [&](const Request& request) -> std::optional<slack::HttpResult> {
      if (request.channel != kind || team.count(kind) > 0) return std::nullopt;
      // Without a version in the address, Discord counts milliseconds.
      const bool has_version = request.call.url.contains("/api/v10/");
      return slack::HttpResult{429, kind != "discord" ? 0s : has_version ? 1s : 1000s};
    };
    team.cluster.crash(1);
    team.cluster.crash(2);
    team.fire();
    team.wait(8s);
    EXPECT_THAT(team.received(), ElementsAre(kind + " api"));
  }
}

}  // namespace
}  // namespace tests::paging
