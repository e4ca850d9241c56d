// `/ir away`.
#include "slack/base/text/calendar.h"
#include "tests/node/replica/services/shop.h"

namespace tests::paging {
namespace {

// Ann (U1) is on call, and Bob (U2) is her backup. Today is Wednesday, 4 August 2027.
struct AwayInSlack : testing::Test {
  AwayInSlack() {
    team.stop_until(slack::parse_rfc3339("2027-08-04T12:00:00Z").value());
    team.wait(10s);
  }

  // Returns "<first day> <day after the last>" of each absence.
  std::vector<std::string> absences() {
    team.wait(1s);
    std::vector<std::string> days;
    for (const json& one : team.read("/people/U1/duties").value("away", json()))
      days.push_back(one["start"].get<std::string>().substr(0, 10) + ' ' +
                     one["end"].get<std::string>().substr(0, 10));
    return days;
  }

  Shop team{R"({
    "people": {"U1": {"zone": "UTC", "contacts": [{"ntfy": "ann"}]}},
    "schedules": {"days": {"name": "<Days>", "layers": [
      {"start": "2026-01-01", "period": {"months": 100}, "participants": ["U1", "U2", "U3"]}]}},
    "policies": {"checkout": {"steps": [{"notify": [{"schedule": "days"}]}]}}})"};
};

TEST_F(AwayInSlack, ListsTheDutiesAndAColleagueCovers) {
  EXPECT_THAT(team.ir("away today to friday"), AllOf(HasSubstr("On call for &lt;Days&gt; from"),
                                                     HasSubstr("asking your colleagues")));
  team.wait(2s);
  EXPECT_THAT(team.ir("shifts", "U2"), HasSubstr("On call for &lt;Days&gt; from"));
  EXPECT_THAT(team.ir("oncall"), HasSubstr("*: <@U2> until"));
  EXPECT_THAT(team.ir("oncall accept", "U3"), HasSubstr("Done."));
  team.wait(2s);
  team.trigger("Disk");
  EXPECT_THAT(team.news(), ElementsAre("ntfy cy"));
  EXPECT_THAT(team.press(team.ir("away"), "I am back"), HasSubstr("no longer away"));
  EXPECT_THAT(absences(), IsEmpty());
}

TEST_F(AwayInSlack, TheListOfShiftsHasTheirRealEnds) {
  EXPECT_THAT(team.ir("shifts"), AllOf(HasSubstr("On call for"), Not(HasSubstr("until"))));
  team.apply(json::parse(R"({"schedules": {"days": {"layers": [
    {"start": "2027-08-02T09:00", "period": "1 week", "participants": ["U1", "U2"]}]}}})"));
  // Ten weeks end on Wednesday, 13 October.
  const auto monday = slack::parse_rfc3339("2027-10-18T09:00:00Z").value();
  EXPECT_THAT(team.ir("shifts"), HasSubstr(std::to_string(monday.time_since_epoch() / 1s)));
}

TEST_F(AwayInSlack, ReadsTheUsualWaysToWriteTwoDays) {
  const std::vector<std::pair<std::string, std::string>> cases{
      {"away 9 aug to 16 aug", "2027-08-09 2027-08-17"},
      {"I'm away from Aug 9th until Aug 16th", "2027-08-09 2027-08-17"},
      {"away 9 to 16 August", "2027-08-09 2027-08-17"},
      {"Away aug 9-16", "2027-08-09 2027-08-17"},
      {"away 9 aug - 16 aug", "2027-08-09 2027-08-17"},
      {"away Mon 9 Aug to Mon 16 Aug", "2027-08-09 2027-08-17"},
      {"away 2027-08-09 2027-08-16", "2027-08-09 2027-08-17"},
      {"away 2 aug to 16 aug", "2027-08-02 2027-08-17"},
      {"away 20 dec to 3 jan", "2027-12-20 2028-01-04"},
      {"away fri to mon", "2027-08-06 2027-08-10"},
      {"away wed to fri", "2027-08-04 2027-08-07"},
      {"away next wed to fri", "2027-08-11 2027-08-14"},
      {"away until friday", "2027-08-04 2027-08-07"},
      {"away tomorrow", "2027-08-05 2027-08-06"},
      {"I am on holiday next week", "2027-08-09 2027-08-16"}};
  for (const auto& [text, days] : cases) {
    team.ir(text);
    EXPECT_THAT(absences(), ElementsAre(days)) << text;
    team.ir("away end");
  }
}

TEST_F(AwayInSlack, ReadsTheUsualWordsForTimeOff) {
  const std::vector<std::pair<std::string, std::string>> cases{
      {"out of office until friday", "2027-08-04 2027-08-07"},
      {"I'll be out of the office on monday", "2027-08-09 2027-08-10"},
      {"day off tomorrow", "2027-08-05 2027-08-06"},
      {"I'm off sick today", "2027-08-04 2027-08-05"},
      {"I'm taking friday off", "2027-08-06 2027-08-07"},
      {"on parental leave from 9 aug for 3 weeks", "2027-08-09 2027-08-30"},
      {"away for 2 weeks", "2027-08-04 2027-08-18"},
      {"away this week", "2027-08-04 2027-08-09"},
      {"away for the rest of the week", "2027-08-04 2027-08-09"},
      {"away mon-fri", "2027-08-09 2027-08-14"},
      {"away between monday and friday", "2027-08-09 2027-08-14"},
      {"away on 9/19", "2027-09-19 2027-09-20"},
      {"away on 19/9/2027", "2027-09-19 2027-09-20"},
      {"away 9/10 to 9/19", "2027-09-10 2027-09-20"}};
  for (const auto& [text, days] : cases) {
    team.ir(text);
    EXPECT_THAT(absences(), ElementsAre(days)) << text;
    team.ir("away end");
  }
}

TEST_F(AwayInSlack, KeepsTheHours) {
  const std::vector<std::array<std::string, 3>> cases{
      {"away tomorrow 2pm-4pm", "08-05T14:00", "08-05T16:00"},
      {"away tomorrow 11-1 pm", "08-05T11:00", "08-05T13:00"},
      {"away 14:00 - 16:30 on friday", "08-06T14:00", "08-06T16:30"},
      {"away friday at noon until monday 9am", "08-06T12:00", "08-09T09:00"},
      {"away today 10pm to 6am", "08-04T22:00", "08-05T06:00"},
      {"away tomorrow from 3pm", "08-05T15:00", "08-06T00:00"},
      {"away for 2 hours", "08-04T12:0", "08-04T14:0"}};
  for (const auto& [text, start, end] : cases) {
    team.ir(text);
    team.wait(1s);
    EXPECT_THAT(team.read("/people/U1/duties").value("away", json()).dump(),
                AllOf(HasSubstr(R"("start":"2027-)" + start), HasSubstr(R"("end":"2027-)" + end)))
        << text;
    team.ir("away end");
  }
}

TEST_F(AwayInSlack, TwoDaysAreNotTheDaysBetweenThem) {
  team.ir("away monday and friday");
  EXPECT_THAT(absences(), ElementsAre("2027-08-09 2027-08-10", "2027-08-13 2027-08-14"));
}

TEST_F(AwayInSlack, AsksWhichNumberIsTheMonth) {
  const std::string question = team.ir("away on 9/10");
  EXPECT_THAT(absences(), IsEmpty());
  EXPECT_THAT(question, HasSubstr("Run away September 10"));
  team.press(question, "Run away October 9");
  EXPECT_THAT(absences(), ElementsAre("2027-10-09 2027-10-10"));
}

TEST_F(AwayInSlack, UnclearDaysChangeNothing) {
  for (const char* text :
       {"away soon", "away 2 weeks", "away 31 feb to 3 mar", "away tomorrow?", "away 3 aug",
        "away 16 aug to 9 aug", "away 2027-08-16 to 2027-08-09", "away 2027-07-01 to 2027-07-02",
        "away from monday", "away tomorrow afternoon", "away tomorrow for 2 hours",
        "away friday and 2027-07-01", "away thursday and friday next week",
        "away wed-fri next week", "away friday in 2 weeks"}) {
    EXPECT_THAT(team.ir(text), Not(HasSubstr("You are away"))) << text;
    EXPECT_THAT(absences(), IsEmpty()) << text;
  }
  EXPECT_THAT(team.ir("away tomorrow", "U4"), HasSubstr("only for members"));
}

}  // namespace
}  // namespace tests::paging
