// Whom pages reach while people are away, and how they get cover.
#include "tests/node/replica/away/rota.h"

namespace tests::paging {
namespace {

struct Absences : RotaOfFour {
  std::string history_of(const std::string& title) {
    return team.read("/alerts/" + team.listed(title)["id"].get<std::string>() + "/history").dump();
  }

  void page_only(const std::string& steps, const json& fallback = nullptr) {
    json file =
        json::parse(R"({"policies": {"last": {"steps": [{"notify": [{"person": "oli"}]}]}}})");
    file["policies"]["pay"]["steps"] = json::parse(steps);
    if (!fallback.is_null()) file["safeguards"]["fallback"] = fallback;
    team.apply(file);
  }

  void away_at_once(const std::vector<std::string>& people, int from, int to) {
    for (const std::string& person : people) away(person, from, to);
  }

  void refuse(const std::set<std::string>& topics) {
    team.fault = [topics](const Request& one) {
      return topics.contains(one.to) ? std::optional(slack::HttpResult{.status = 400})
                                     : std::nullopt;
    };
  }
};

TEST_F(Absences, TwoWeeksAwayWithCoverBringNoPage) {
  const api::Via mia = as("mia");
  const json added =
      team.write("POST", "/people/me/away", {{"start", day(2)}, {"end", day(16)}}, mia);
  ASSERT_THAT(added["duties"], SizeIs(2));
  EXPECT_EQ(added["duties"][0]["swap"], added["id"]);
  EXPECT_THAT(told(),
              AllOf(Contains(AllOf(HasSubstr("Mia is away, and asks who can cover"),
                                   HasSubstr("Backup for Payments from")))
                        .Times(3),
                    Contains(to("ned", "You are now backup")), Contains(to("mia", "Ned has it."))));
  team.write("POST", "/schedules/days/swaps/" + added["id"].get<std::string>() + "/accept",
             json::object(), as("oli"));
  EXPECT_THAT(told(),
              UnorderedElementsAre(to("mia", "Oli covers for you"), to("oli", "You are now backup"),
                                   to("ned", "Oli has it.")));
  EXPECT_THAT(duties("mia", 2), ElementsAre("Backup for Payments 1-2"));
  for (const int days : {3, 9}) {
    team.stop_until(time_of(days));
    team.trigger("Disk" + std::to_string(days));
    team.wait(150s);
    team.recover("Disk" + std::to_string(days));
  }
  EXPECT_THAT(team.news(), ElementsAre("ntfy lou", "ntfy oli", "ntfy oli", "ntfy ned"));
  EXPECT_THAT(told(), Not(Contains(HasSubstr("nobody has taken"))));
}

TEST_F(Absences, AColleagueIsAskedUnlessTheyAreAwayForAllOfIt) {
  away("ned", 9, 10);
  away("oli", 7, 14);
  away("mia", 8, 12, true);
  EXPECT_THAT(told(),
              AllOf(Contains(HasSubstr("asks who can")).Times(2),
                    Contains(to("lou", "asks who can")), Contains(to("ned", "asks who can"))));
}

TEST_F(Absences, TheNextPersonStandsInAndTheBackupMovesUp) {
  away("lou", 0, 3);
  const json steps = team.read("/policies/shop/on-call")["steps"];
  EXPECT_EQ(steps[0]["people"][0]["id"], "P-mia");
  EXPECT_EQ(steps[1]["people"][0]["id"], "P-ned");
  team.trigger("Disk");
  team.wait(5s);
  EXPECT_THAT(team.news(), ElementsAre("ntfy mia"));
  EXPECT_THAT(history_of("Disk"), HasSubstr("Lou is away."));
  team.wait(1min);
  EXPECT_THAT(team.news(), ElementsAre("ntfy ned"));
  EXPECT_THAT(team.last("ntfy").text(), HasSubstr("Mia did not answer"));
}

TEST_F(Absences, ListsTheCalendarAndHoursNameTheStandIn) {
  away("mia", 8, 10);
  EXPECT_THAT(duties("mia"), ElementsAre("Backup for Payments 1-7", "On call for Payments 7-8",
                                         "On call for Payments 10-14"));
  EXPECT_THAT(duties("ned"), Contains("On call for Payments 8-10"));
  EXPECT_THAT(duties("oli"), Contains("Backup for Payments 8-10"));
  const json left = team.read("/people/mia/duties")["needs_cover"];
  ASSERT_THAT(left, SizeIs(1));
  EXPECT_EQ(left[0]["start"], day(8));
  EXPECT_EQ(team.read("/schedules/days/on-call?at=" + day(9))["person"], "P-ned");
  EXPECT_THAT(hours(7, 14), AllOf(HasSubstr("days,120.00"), HasSubstr("ned,Ned,UTC,days,48.00")));
  std::string start = day(8);
  std::erase_if(start, [](char c) { return c == '-' || c == ':'; });
  EXPECT_THAT(calendar_of("ned"), HasSubstr("DTSTART:" + start));
}

TEST_F(Absences, AShiftThatIsTakenAfterEnteringTheAbsenceIsTheirs) {
  const api::Via oli = as("oli");
  const json shift{{"person", "oli"}, {"end", day(2)}};
  team.write("POST", "/schedules/days/overrides", shift, oli);
  away("oli", 0, 5);
  EXPECT_EQ(team.read("/schedules/days/on-call")["person"], "P-lou");
  EXPECT_EQ(team.call("POST", "/schedules/days/overrides", shift).status, 422);
  EXPECT_EQ(
      team.write("POST", "/schedules/days/overrides/preview", shift, oli)["shifts"][0]["person"],
      "P-oli");
  team.write("POST", "/schedules/days/overrides", shift, oli);
  team.trigger("Disk");
  team.wait(5s);
  EXPECT_THAT(team.news(), ElementsAre("ntfy oli"));
  EXPECT_THAT(history_of("Disk"), Not(HasSubstr("away")));
}

TEST_F(Absences, WhoeverHasTakenAShiftHasTheirTurnInAStep) {
  page_only(R"([{"notify": [{"person": "mia"}, {"schedule": "days"}], "take_turns": true}])");
  away("oli", 0, 5);
  team.write("POST", "/schedules/days/overrides", {{"person", "oli"}, {"end", day(2)}}, as("oli"));
  // The second page is Mia's turn, but skips her as its sender.
  for (const char* title : {"Refunds fail", "Cards fail"}) {
    team.write("POST", "/incidents", {{"title", title}, {"page", "pay"}}, as("mia"));
    team.wait(5s);
    EXPECT_THAT(team.news(), ElementsAre("ntfy oli")) << title;
  }
}

TEST_F(Absences, AcceptingCoverDoesNotEndOnesOwnAbsence) {
  away("ned", 14, 16);
  const std::string id = away("mia", 12, 16)["id"];
  team.write("POST", "/schedules/days/swaps/" + id + "/accept", json::object(), as("ned"));
  EXPECT_EQ(team.read("/schedules/days/on-call?at=" + day(15))["person"], "P-oli");
}

TEST_F(Absences, IfEveryoneIsAwayThePlannedPeopleRing) {
  away_at_once({"lou", "mia", "ned", "oli"}, 0, 3);
  EXPECT_EQ(team.read("/schedules/days/on-call")["person"], nullptr);
  team.trigger("Disk");
  team.wait(70s);
  EXPECT_THAT(team.news(), ElementsAre("ntfy lou", "ntfy mia"));
}

TEST_F(Absences, AStepForATeamPagesTheOthers) {
  page_only(R"([{"notify": [{"team": "pay"}]}])");
  away("ned", 0, 3);
  team.trigger("Disk");
  team.wait(5s);
  EXPECT_THAT(team.news(), UnorderedElementsAre("ntfy lou", "ntfy mia", "ntfy oli"));
  EXPECT_THAT(history_of("Disk"), HasSubstr("Ned is away."));
}

TEST_F(Absences, TheFallbackComesBeforeSomeoneWhoIsAway) {
  page_only(R"([{"notify": [{"person": "lou"}]}])", "last");
  away("lou", 0, 3);
  team.trigger("Disk");
  team.write("POST", "/incidents", {{"title", "Refunds fail"}, {"page", "shop"}});
  team.wait(20s);
  EXPECT_THAT(team.news(), ElementsAre("ntfy oli", "ntfy oli"));
  EXPECT_THAT(history_of("Disk"), HasSubstr("Nobody was available for pay"));
}

TEST_F(Absences, SomeoneWhoIsAwayIsPagedIfNobodyElseCanBe) {
  page_only(R"([{"notify": [{"person": "lou"}]}])", "last");
  for (const char* person : {"lou", "oli"}) away(person, 0, 3);
  team.trigger("Disk");
  team.wait(5s);
  EXPECT_THAT(team.news(), ElementsAre("ntfy lou"));
  EXPECT_THAT(team.last("ntfy").text(), HasSubstr("nobody else could be paged"));
}

TEST_F(Absences, APageForThePersonOrTheirEmptyScheduleStillArrives) {
  away_at_once({"lou", "mia", "ned", "oli"}, 0, 3);
  for (const char* whom : {"lou", "days"}) {
    team.write("POST", "/incidents", {{"title", "Refunds fail"}, {"page", whom}});
    team.wait(5s);
    EXPECT_THAT(team.news(), ElementsAre("ntfy lou")) << whom;
  }
}

TEST_F(Absences, SomeoneWhoIsAwayIsPagedIfTheOthersCannotBeReached) {
  away("lou", 0, 3);
  refuse({"mia", "ned"});
  team.trigger("Disk");
  team.wait(45s);
  EXPECT_THAT(team.news(), ElementsAre("ntfy lou"));
}

TEST_F(Absences, AFallbackThatCannotBeReachedEndsWithThoseWhoAreAway) {
  page_only(R"([{"notify": [{"person": "lou"}]}])", "last");
  away("lou", 0, 3);
  refuse({"oli"});
  team.trigger("Disk");
  team.wait(45s);
  EXPECT_THAT(team.news(), ElementsAre("ntfy lou"));
}

TEST_F(Absences, AQuietAlertReachesSomeoneWhoIsAwayIfTheOthersTakeOnlyUrgentOnes) {
  for (const char* person : {"mia", "ned", "oli"})
    team.apply(
        {{"people", {{person, {{"contacts", {{{"ntfy", person}, {"urgent_only", true}}}}}}}}});
  away("lou", 0, 3);
  for (const json& fallback : {json(), json("last")}) {
    page_only(R"([{"notify": [{"schedule": "days"}]}, {"notify": [{"next": "days"}]}])", fallback);
    team.trigger("Disk" + std::to_string(fallback.size()), "info");
    team.wait(11min);
    EXPECT_THAT(team.news(), ElementsAre("ntfy lou")) << fallback;
  }
}

TEST_F(Absences, WhoeverPagesSomeoneWhoIsAwayIsTold) {
  away("lou", 0, 3);
  const std::string id =
      team.write("POST", "/incidents", {{"title", "Refunds fail"}})["incident"]["id"];
  EXPECT_THAT(team.write("POST", "/incidents/" + id + "/commands", {{"text", "page @lou"}}).dump(),
              HasSubstr("is away, and may not answer"));
}

TEST_F(Absences, ColleaguesAreAskedOnceForEachTimeThatItIsEntered) {
  const auto asks_three = [&] {
    EXPECT_THAT(told(), Contains(HasSubstr("asks who can")).Times(3));
  };
  const std::string id = away("mia", 8, 12)["id"];
  away("mia", 8, 12, true);
  asks_three();
  away("mia", 8, 12, true);
  EXPECT_THAT(told(), IsEmpty());
  team.write("DELETE", "/people/mia/away/" + id, nullptr);
  away("mia", 8, 12, true);
  asks_three();
}

TEST_F(Absences, NobodyIsTheirOwnBackup) {
  const std::string id = away("mia", 2, 4)["id"];
  EXPECT_EQ(team.call("POST", "/schedules/days/swaps/" + id + "/accept", json::object(), as("lou"))
                .status,
            422);
}

TEST_F(Absences, AManagerCannotTakeSomeoneOffThePagesOfAnotherTeam) {
  team.apply(json::parse(R"({"teams": {"web": {"members": ["mia"], "managers": ["oli"]}}})"));
  const api::Via oli = as("oli");
  EXPECT_EQ(team.call("POST", "/people/mia/away", {{"start", day(8)}, {"end", day(9)}}, oli).status,
            403);
  const std::string id =
      team.write("POST", "/people/mia/away", {{"start", day(15)}, {"end", day(16)}}, oli)["id"];
  EXPECT_THAT(told(), Contains(to("mia", "Oli has marked you as away from")));
  team.write("DELETE", "/people/mia/away/" + id, nullptr, oli);
  EXPECT_THAT(told(), Contains(to("mia", "Oli has ended your absence from")));
  const std::string others = away("mia", 8, 9)["id"];
  EXPECT_EQ(team.call("DELETE", "/people/mia/away/" + others, nullptr, oli).status, 403);
}

TEST_F(Absences, AnUnansweredAlertPagesSomeoneWhoComesBack) {
  team.apply({{"safeguards", {{"repeat_after", "never"}}}});
  team.write("POST", "/people/lou/away",
             {{"start", day(0)}, {"end", slack::timestamp_text(team.now() + 5min)}});
  team.trigger("Disk");
  team.wait(4min);
  EXPECT_THAT(team.news(), ElementsAre("ntfy mia", "ntfy ned"));
  team.wait(70s);
  EXPECT_THAT(team.news(), ElementsAre("ntfy lou"));
}

TEST_F(Absences, ADutyWithoutAStandInIsReportedOnceDaysAhead) {
  const auto is_report = HasSubstr(" away, and nobody has taken these duties");
  away("mia", 2, 4);
  away_at_once({"lou", "mia", "oli"}, 14, 21);
  EXPECT_THAT(told(), Not(Contains(is_report)));
  team.stop_until(time_of(9) + 1h);
  EXPECT_THAT(told(), Contains(is_report).Times(4));
  EXPECT_THAT(team.read("/on-call/warnings").dump(),
              HasSubstr("Oli is away, and nobody else is backup for Payments"));
  team.stop_until(time_of(10) + 2h);
  EXPECT_THAT(told(), Not(Contains(is_report)));
}

TEST_F(Absences, ADutyThatLosesItsCoverGoesToTheStandInAgain) {
  const std::string id = away("mia", 2, 4)["id"];
  team.write("POST", "/schedules/days/swaps/" + id + "/accept", json::object(), as("oli"));
  EXPECT_THAT(told(), Contains(to("mia", "Oli covers for you")));
  team.write("DELETE",
             "/schedules/days/overrides/" +
                 team.read("/schedules/days")["overrides"][0]["id"].get<std::string>(),
             nullptr);
  EXPECT_THAT(told(), Contains(to("ned", "You are now backup")));
  const json request = team.read("/schedules/days")["swaps"][0];
  EXPECT_EQ(request["taken_by"], nullptr);
  EXPECT_EQ(request["duties"], (json{{{"kind", "backup"}, {"start", day(2)}, {"end", day(4)}}}));
}

TEST_F(Absences, AStepIsUncoveredOnlyWhileAllOfItsPeopleAreAway) {
  page_only(R"([{"notify": [{"person": "lou"}, {"person": "mia"}]}])");
  team.apply({{"schedules", {{"days", nullptr}}}});
  away("lou", 2, 9);
  EXPECT_THAT(told(), Not(Contains(HasSubstr("nobody has taken"))));
  away("mia", 3, 4);
  EXPECT_THAT(told(), Contains(to("mia", "In step 1 of pay from")));
}

TEST_F(Absences, DatesInAFileIncludeTheLastDayInThePersonsZone) {
  team.apply(json::parse(R"({"people": {"mia": {"zone": "Asia/Tokyo", "contacts": [{"ntfy": "mia"}],
    "away": [{"start": "2090-08-02", "end": " 2090-08-16"}]}}})"));
  const auto listed = [&] { return team.read("/people/mia/duties")["away"]; };
  EXPECT_EQ(
      listed(),
      json::parse(
          R"([{"id": null, "start": "2090-08-01T15:00:00Z", "end": "2090-08-16T15:00:00Z"}])"));
  team.write("PUT", "/people/me/zone", {{"zone", "utc"}}, as("mia"));
  EXPECT_EQ(listed()[0]["end"], "2090-08-17T00:00:00Z");
  EXPECT_EQ(team.call("PUT", "/people/mia/zone", {{"zone", "Mars/Base"}}).status, 400);
  EXPECT_EQ(team.call("PUT", "/people/mia/zone", {{"zone", "UTC"}}, as("lou")).status, 403);
  team.apply({{"people", {{"mia", {{"zone", "Europe/Berlin"}}}}}});
  EXPECT_EQ(team.read("/people/mia/duties")["zone"], "Europe/Berlin");
}

TEST_F(Absences, BadRequestsAreRefusedAndStoreNothing) {
  const json good{{"start", day(2)}, {"end", day(3)}};
  EXPECT_EQ(team.call("POST", "/people/mia/away", good, as("lou")).status, 403);
  EXPECT_EQ(team.call("POST", "/people/pam/away", good).status, 404);
  EXPECT_EQ(team.call("POST", "/people/mia/away?dry_run=true", good).status, 200);
  for (const json& body :
       {json{{"start", day(3)}, {"end", day(2)}}, json{{"start", day(3)}},
        json{{"start", "2027-02-30"}, {"end", day(3)}}, json{{"start", 1}, {"end", 2}}})
    EXPECT_EQ(team.call("POST", "/people/mia/away", body).status, 400) << body;
  for (const auto& [from, until] : {std::pair(-3, -2), std::pair(1, 800)})
    EXPECT_EQ(
        team.call("POST", "/people/mia/away", {{"start", day(from)}, {"end", day(until)}}).status,
        422);
  EXPECT_THAT(team.read("/people/mia/duties")["away"], IsEmpty());
}

TEST_F(Absences, AManagerAddsOneAndItsEndWithdrawsTheRequest) {
  team.apply(json::parse(R"({"teams": {"pay": {"members": ["mia"], "managers": ["lou"]}}})"));
  const json days{{"start", day(0)}, {"end", day(3)}};
  const std::string id = team.write("POST", "/people/mia/away", days, as("lou"))["id"];
  EXPECT_EQ(team.write("POST", "/people/mia/away", days)["id"], id);
  EXPECT_EQ(team.call("DELETE", "/schedules/days/swaps/" + id, nullptr).status, 422);
  away("oli", 2, 3);
  EXPECT_EQ(team.call("POST", "/schedules/days/swaps/" + id + "/accept", json::object(), as("oli"))
                .status,
            422);
  team.write("DELETE", "/people/me/away/" + id, nullptr, as("mia"));
  EXPECT_THAT(team.read("/schedules/days")["swaps"], IsEmpty());
  team.trigger("Disk");
  team.wait(70s);
  EXPECT_THAT(team.news(), ElementsAre("ntfy lou", "ntfy mia"));
}

TEST_F(Absences, AServicesHoursAreClosedOnHolidays) {
  json hours =
      json::parse(R"({"zone": "UTC", "from": "00:00", "to": "24:00", "hold_urgent": true})");
  for (int days = 1; days <= 9; ++days) hours["holidays"].push_back(day(days).substr(0, 10));
  team.apply({{"services", {{"shop", {{"policy", "pay"}, {"hours", hours}}}}}});
  team.trigger("Disk");
  team.wait(5s);
  EXPECT_THAT(team.news(), IsEmpty());
  EXPECT_EQ(team.listed("Disk")["silence"]["until"], day(10).substr(0, 10) + "T00:00:00Z");
  team.stop_until(time_of(10));
  team.wait(10s);
  EXPECT_THAT(team.news(), ElementsAre("ntfy mia"));
}

}  // namespace
}  // namespace tests::paging
