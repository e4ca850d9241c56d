// Lists of duties, and the notices when they change.
#include "tests/node/replica/away/rota.h"

namespace tests::paging {
namespace {

using DutyLists = RotaOfFour;
using DutyNotices = RotaOfFour;

TEST_F(DutyLists, HaveShiftsTheBackupAndSteps) {
  EXPECT_THAT(duties("mia"), ElementsAre("Backup for Payments 1-7", "On call for Payments 7-14"));
  team.apply(json::parse(R"({"policies": {"pay": {"name": "Pay day", "steps": [
    {"notify": [{"schedule": "days"}]}, {"notify": [{"team": "pay"}]}]}}})"));
  EXPECT_THAT(duties("mia"), ElementsAre("In step 2 of Pay day 1-28", "On call for Payments 7-14"));
  EXPECT_THAT(team.read("/schedules/days")["backup"], IsEmpty());
}

TEST_F(DutyLists, TheCalendarHasTheBackup) {
  const std::string url =
      team.write("POST", "/people/me/calendar", json::object(), as("mia"))["url"];
  const std::string target = url.substr(url.find("/paging/"));
  EXPECT_THAT(team.open("GET", target).body, AllOf(HasSubstr("SUMMARY:Backup for Payments"),
                                                   HasSubstr("SUMMARY:On call for Payments")));
  EXPECT_THAT(team.open("GET", target + "&schedule=days").body,
              HasSubstr("SUMMARY:Ned backup for Payments"));
}

TEST_F(DutyLists, BeingTheBackupCanBeHandedOver) {
  const std::string id =
      team.write("POST", "/schedules/days/swaps", {{"end", day(3)}}, as("mia"))["id"];
  team.write("POST", "/schedules/days/swaps/" + id + "/accept", json::object(), as("oli"));
  EXPECT_THAT(duties("mia"), ElementsAre("Backup for Payments 3-7", "On call for Payments 7-14"));
  team.trigger("Disk");
  team.wait(70s);
  EXPECT_THAT(team.news(), ElementsAre("ntfy lou", "ntfy oli"));
}

TEST_F(DutyLists, APreviewHasAWholeCycleAndNamesWhoCannotBePaged) {
  team.apply({{"people", {{"pam", {{"name", "Pam"}}}}}});
  const json edited = rotation({"P-lou", "P-mia", "P-ned", "P-oli", "P-pam"})["schedules"]["days"];
  const json preview = team.write("POST", "/schedules/days/preview", edited);
  EXPECT_EQ(preview["shifts"][4]["person"], "P-pam");
  EXPECT_EQ(preview["backup"][3]["person"], "P-pam");
  EXPECT_EQ(preview["unreachable"], json{"P-pam"});
}

TEST_F(DutyLists, APreviewOfAnOverrideStoresNothing) {
  const json change{{"person", "oli"}, {"replaces", "mia"}, {"start", day(6)}, {"end", day(8)}};
  const json preview = team.write("POST", "/schedules/days/overrides/preview", change);
  EXPECT_EQ(preview["shifts"][1]["person"], "P-oli");
  EXPECT_EQ(preview["backup"][0]["person"], "P-oli");
  EXPECT_THAT(team.read("/schedules/days")["overrides"], IsEmpty());
}

TEST_F(DutyNotices, NewPeopleHearOfTheirDutiesOnce) {
  EXPECT_THAT(first_notices, IsEmpty());
  json file = rotation({"lou", "mia", "ned", "pam"});
  file["people"]["pam"]["contacts"] = {{{"ntfy", "pam"}}};
  team.apply(file);
  EXPECT_THAT(told(), UnorderedElementsAre(to("pam", "You are now on call for Payments from"),
                                           to("oli", "pam has it.")));
  team.stop_until(team.now() + 1h);
  EXPECT_THAT(told(), IsEmpty());
}

TEST_F(DutyNotices, AReorderedRotationTellsOnlyThoseWhoseDutiesMove) {
  team.apply(
      json::parse(R"({"policies": {"pay": {"steps": [{"notify": [{"schedule": "days"}]}]}}})"));
  EXPECT_THAT(told(), AllOf(SizeIs(4), testing::Each(HasSubstr("no longer backup for Payments"))));
  team.apply(rotation({"lou", "mia", "oli", "ned"}));
  EXPECT_THAT(told(), UnorderedElementsAre(to("ned", ". Oli has it."), to("oli", ". Ned has it.")));
}

TEST_F(DutyNotices, AnEditThatIsTakenBackAtOnceTellsNobody) {
  team.apply(rotation({"lou", "mia", "oli", "ned"}));
  team.apply(rotation({"lou", "mia", "ned", "oli"}));
  EXPECT_THAT(told(), IsEmpty());
}

TEST_F(DutyNotices, DeletingAnAcceptedRequestTellsBoth) {
  const std::string id = team.write("POST", "/schedules/days/swaps",
                                    {{"start", day(8)}, {"end", day(9)}}, as("mia"))["id"];
  EXPECT_THAT(told(), SizeIs(3));
  team.write("POST", "/schedules/days/swaps/" + id + "/accept", json::object(), as("lou"));
  EXPECT_THAT(told(), UnorderedElementsAre(to("mia", "A colleague covers for you"),
                                           to("lou", "You are now on call")));
  const std::string override = team.read("/schedules/days")["overrides"][0]["id"];
  team.write("DELETE", "/schedules/days/overrides/" + override, nullptr);
  EXPECT_THAT(told(),
              UnorderedElementsAre(to("mia", "You are now on call"), to("lou", ". Mia has it.")));
}

TEST_F(DutyNotices, JoiningATeamThatAStepNamesIsTold) {
  team.apply(json::parse(R"({"people": {"pam": {"contacts": [{"ntfy": "pam"}]}},
    "policies": {"all": {"steps": [{"notify": [{"team": "pay"}]}]}}})"));
  EXPECT_THAT(told(), SizeIs(4));
  team.apply(json::parse(R"({"teams": {"pay": {"members": ["lou", "mia", "ned", "pam"]}}})"));
  EXPECT_THAT(told(), UnorderedElementsAre(to("pam", "You are now in step 1 of all."),
                                           to("oli", "You are no longer in step 1 of all.")));
}

TEST_F(DutyNotices, ARenameAndThePassingOfMonthsAreNoChange) {
  json file = rotation({"lou", "mia", "ned", "oli"});
  file["schedules"] = {{"weeks", file["schedules"]["days"]}};
  file["schedules"]["weeks"]["renamed_from"] = "days";
  team.apply(file);
  EXPECT_THAT(told(), IsEmpty());
  for (const int days : {60, 400}) {
    team.stop_until(time_of(days));
    EXPECT_THAT(told(2min), Not(Contains(HasSubstr("duties have changed"))));
  }
  team.write("POST", "/schedules/weeks/overrides",
             {{"person", nullptr}, {"start", day(700)}, {"end", day(701)}});
  EXPECT_THAT(told(), Contains(to("lou", "no longer on call")));
}

TEST_F(DutyNotices, APlannedDepartureIsNotAnnouncedToThatPerson) {
  team.apply(
      {{"people", {{"oli", {{"contacts", {{{"ntfy", "oli"}}}}, {"deactivated", day(10)}}}}}});
  EXPECT_THAT(told(),
              AllOf(Contains(to("lou", "You are now backup")), Not(Contains(to("oli", "")))));
}

}  // namespace
}  // namespace tests::paging
