// Notices and pages for people without Slack.
#include "slack/base/json/json_reader.h"
#include "slack/base/text/calendar.h"
#include "tests/node/replica/services/shop.h"

namespace tests::paging {
namespace {

// Lou is on call, and Mia is next.
struct ApiNotices : testing::Test {
  ApiNotices() { told(20s); }

  // Returns "<recipient> <text>" for each notice since the last call.
  std::vector<std::string> told(std::chrono::seconds wait = 5s) {
    team.wait(wait);
    std::vector<std::string> texts;
    for (const Request& one : std::exchange(team.notices, {})) {
      EXPECT_NE(slack::number_at(one.fields, "priority"), 5);
      texts.push_back(crdt::concat(one.to, " ", one.text()));
    }
    return texts;
  }

  static auto to(const char* who, const char* text) {
    return AllOf(testing::StartsWith(who), HasSubstr(text));
  }

  api::Via as(const std::string& person) {
    const std::string url = team.write("POST", "/sign-ins", {{"user", person}}).at("url");
    return {team.sign_in({{"link", url.substr(url.rfind('/') + 1)}})};
  }

  [[nodiscard]] std::string in(std::chrono::hours time) const {
    return slack::timestamp_text(team.now() + time);
  }

  Shop team{R"({
    "people": {"lou": {"name": "Lou", "contacts": [{"ntfy": "lou"}, {"sms": "+15005550101"}]},
               "ned": {"name": "Ned"},
               "mia": {"name": "Mia", "zone": "Asia/Tokyo",
                       "contacts": [{"email": "mia@example.com"}, {"webhook": true}]}},
    "teams": {"pay": {"members": ["lou", "mia"]}, "mute": {"members": ["ned"]}},
    "schedules": {"days": {"layers": [
      {"start": "2026-01-01", "period": {"months": 100}, "participants": ["lou", "mia"]}]}},
    "services": {"shop": {"policy": "days"}}})"};
};

TEST_F(ApiNotices, ASwapAnOverrideAndAShiftReachQuietContactsOnce) {
  const std::string swap = team.write("POST", "/schedules/days/swaps",
                                      {{"start", in(100h)}, {"end", in(101h)}}, as("lou"))
                               .at("id");
  EXPECT_THAT(told(),
              ElementsAre(AllOf(to("mia", "Lou asks who can cover"), HasSubstr("(Asia/Tokyo)"))));
  team.write("POST", "/schedules/days/swaps/" + swap + "/accept", json::object(), as("mia"));
  EXPECT_THAT(told(20s),
              UnorderedElementsAre(to("lou", "Mia has it."), to("mia", "You are now on call")));
  team.write("POST", "/schedules/days/overrides",
             {{"person", "mia"}, {"start", in(30h)}, {"end", in(40h)}});
  EXPECT_THAT(told(20s),
              UnorderedElementsAre(to("mia", ", set by "), to("lou", "no longer on call")));
  team.stop_until(team.now() + 7h);
  EXPECT_THAT(told(), ElementsAre(to("mia", "Your shift begins in a day")));
  team.stop_until(team.now() + 23h);
  EXPECT_THAT(told(15s), UnorderedElementsAre(to("mia", "You are on call for days until"),
                                              to("lou", "has ended")));
  EXPECT_THAT(team.received(), IsEmpty());
}

TEST_F(ApiNotices, RolesAndTasksAreToldUnlessTurnedOff) {
  const std::string incident = team.declare({{"title", "Down"}, {"lead", "P-mia"}});
  EXPECT_THAT(told(), ElementsAre(to("mia", "gave you the lead role")));
  EXPECT_EQ(team.write("PATCH", "/people/me/notices", {{"task", false}}, as("mia"))["task"], false);
  team.write("POST", incident + "/commands", {{"text", "add Roll back @mia @lou"}});
  EXPECT_THAT(told(), ElementsAre(to("lou", "Roll back")));
  EXPECT_EQ(team.read("/people/mia/notices", {.peer = 2})["task"], false);
  EXPECT_EQ(team.call("PATCH", "/people/mia/notices", {{"task", true}}, as("lou")).status, 403);
  for (const char* body : {R"({"tasks": false})", R"({"task": 3})", "[1]"})
    EXPECT_EQ(team.call("PATCH", "/people/mia/notices", json::parse(body)).status, 400);
}

TEST_F(ApiNotices, OnlyAnAlertThatWokeSomeoneTellsThemOfItsEnd) {
  team.trigger("Disk");
  team.trigger("Slow", "warning");
  team.trigger("Mine");
  team.say("Mine", "close", as("lou"));
  for (const char* key : {"Disk", "Slow"}) team.recover(key);
  EXPECT_THAT(told(25s), ElementsAre(to("lou", "Ended: Disk\n")));
}

TEST_F(ApiNotices, AlertsThatHaveReturnedAreNotCalledEnded) {
  for (const char* key : {"Disk", "Slow"}) team.trigger(key);
  for (const char* key : {"Disk", "Slow"}) team.recover(key);
  team.wait(8s);
  for (const char* key : {"Disk", "Slow"}) team.trigger(key);
  EXPECT_THAT(told(25s), IsEmpty());
}

TEST_F(ApiNotices, APersonATeamOrAServiceIsPagedWithAReason) {
  for (const char* whom : {"paay", "mute", "ned"})
    EXPECT_EQ(team.call("POST", "/incidents", {{"title", "Down"}, {"page", whom}}).status, 400);
  EXPECT_THAT(team.titles(), IsEmpty());
  const std::string incident = team.declare({{"title", "Refunds fail"}, {"page", "Shop"}});
  team.write("POST", incident + "/pages", {{"to", "mia"}, {"reason", "You know the queue"}});
  team.wait(2s);
  EXPECT_THAT(team.last("ntfy").text(), HasSubstr("Refunds fail"));
  EXPECT_THAT(team.last("email").text(), HasSubstr("You know the queue"));
  const std::vector<std::string> both = team.news();
  team.declare({{"title", "All hands"}, {"page", "pay"}});
  team.wait(5s);
  EXPECT_THAT(team.news(), testing::UnorderedElementsAreArray(both));
}

}  // namespace
}  // namespace tests::paging
