// No change alters the shifts that have passed, and a file says when it alters the present one.
#include "slack/domain/oncall/past.h"

#include "node/admin/apply_review.h"
#include "tests/node/replica/away/rota.h"

namespace tests::paging {
namespace {

// Five weeks have passed, so Mia is on call for the second time.
struct PastShifts : RotaOfFour {
  PastShifts() { team.stop_until(time_of(36)); }

  // Returns the hours, the shifts and the backups of those weeks.
  std::string past(std::size_t peer = 0, const std::string& name = "days") {
    team.wait(2s);
    const json schedule =
        team.read("/schedules/" + name + "?from=" + day(0) + "&to=" + day(36), {.peer = peer});
    return hours(0, 36, peer) + schedule["shifts"].dump() + schedule["backup"].dump();
  }

  [[nodiscard]] json with_pam() const {
    json file = rotation({"lou", "mia", "ned", "oli", "pam"});
    file["people"]["pam"] = {{"name", "Pam"}, {"contacts", {{{"ntfy", "pam"}}}}};
    return file;
  }

  std::vector<std::string> risks_in(const json& file) {
    return node::risks_of(team.write("POST", "//apply?dry_run=true", file));
  }

  // Returns the entry that a risk prints.
  static json edit_in(const std::string& risk) {
    const std::size_t start = risk.find('{');
    return json::parse(risk.substr(start, risk.rfind('}') + 1 - start));
  }

  json on_call(int days) { return team.read("/schedules/days/on-call?at=" + day(days))["person"]; }
};

TEST_F(PastShifts, ANewColleagueGetsNoHoursOfLastMonth) {
  const std::string before = past();
  ASSERT_THAT(before, HasSubstr("lou,Lou,UTC,days,336.00"));
  team.apply(with_pam());
  EXPECT_EQ(past(2), before);
  EXPECT_EQ(on_call(30), "P-lou");
  EXPECT_EQ(on_call(64), "P-pam");
  EXPECT_THAT(team.apply(with_pam())["changes"], IsEmpty());
  const json stored = team.read("/configuration?section=schedules")["value"];
  EXPECT_THAT(team.apply({{"schedules", stored}})["changes"], IsEmpty());
}

TEST_F(PastShifts, OutlastEveryEditOfTheSchedule) {
  const std::string before = past();
  json file = rotation({"oli", "lou"});
  json& schedule = file["schedules"]["days"];
  schedule["layers"][0]["period"] = "1 hour";
  schedule["overrides"] = {{{"user", "ned"}, {"start", day(1)}, {"end", day(40)}}};
  team.apply(file);
  EXPECT_EQ(past(), before);
  team.write("PUT", "//config/incident/schedules/days",
             {{"value", rotation({"ned"})["schedules"]["days"]}});
  EXPECT_EQ(past(), before);
  const std::string shifts = before.substr(before.find('['));
  team.apply(json::parse(R"({"schedules": {"weeks": {"renamed_from": "days"}}})"));
  EXPECT_THAT(past(0, "weeks"), testing::EndsWith(shifts));
}

TEST_F(PastShifts, StayInTheCalendarOfSomeoneWhoIsRemoved) {
  team.apply(rotation({"lou", "mia"}));
  EXPECT_THAT(calendar_of("oli"), HasSubstr("SUMMARY:On call for Payments"));
  EXPECT_EQ(team.read("/schedules/days?from=" + day(20))["names"]["P-oli"], "Oli");
}

TEST_F(PastShifts, OutlastADeletedSchedule) {
  const std::string before = hours(0, 36);
  team.apply(json::parse(R"({"schedules": {"days": null},
    "policies": {"pay": {"steps": [{"notify": [{"team": "pay"}]}]}}})"));
  EXPECT_EQ(hours(0, 36), before);
  team.stop_until(time_of(40));
  team.apply(rotation({"ned"}));
  EXPECT_EQ(hours(0, 36), before);
  EXPECT_EQ(on_call(38), nullptr);
}

TEST_F(PastShifts, OutlastChangesOfPeople) {
  const std::string before = past();
  const json absence{{"start", day(0)}, {"end", day(50)}};
  team.apply({{"people", {{"lou", {{"name", "Lou"}, {"away", {absence}}}}}}});
  EXPECT_EQ(past(), before);
  team.stop_until(time_of(44));
  team.apply({{"people", {{"ned", {{"name", "Ned"}, {"deactivated", day(1)}}}}}});
  EXPECT_EQ(past(), before);
  EXPECT_EQ(on_call(43), "P-ned");
  team.stop_until(time_of(46));
  team.apply({{"people", {{"ned", {{"name", "Ned"}}}}}});
  EXPECT_EQ(on_call(45), nullptr);
}

TEST_F(PastShifts, AnAbsenceCountsFromWhenItIsEnteredUntilItIsEnded) {
  const std::string id = away("mia", 0, 50)["id"];
  team.stop_until(time_of(38));
  team.write("DELETE", "/people/mia/away/" + id, nullptr);
  EXPECT_EQ(on_call(35), "P-mia");
  EXPECT_EQ(on_call(37), "P-ned");
  EXPECT_EQ(on_call(39), "P-mia");
}

TEST_F(PastShifts, OutlastTheRemovalOfOldOverrides) {
  team.write("POST", "/schedules/days/overrides", {{"person", "oli"}, {"end", day(38)}});
  team.stop_until(time_of(140));
  team.write("POST", "/schedules/days/overrides", {{"person", "ned"}, {"end", day(141)}});
  EXPECT_THAT(team.read("/schedules/days?from=" + day(36))["overrides"], SizeIs(1));
  EXPECT_EQ(on_call(37), "P-oli");
}

TEST_F(PastShifts, DoNotPassToWhoeverGetsTheHandleOfADeletedPerson) {
  json file = rotation({"lou", "mia", "ned"});
  file["teams"]["pay"]["members"] = {"lou"};
  file["people"]["oli"] = nullptr;
  team.apply(file);
  EXPECT_EQ(on_call(22), "P-oli");
  team.apply({{"people", {{"oli", {{"name", "Oliver"}}}}}});
  EXPECT_EQ(on_call(22), nullptr);
}

TEST_F(PastShifts, ConvergeAfterChangesOnBothSidesOfAPartition) {
  const std::string before = past();
  team.split_off(2);
  team.apply(with_pam());
  team.wait(5min);
  team.write("POST", "//apply", rotation({"oli", "ned"}), {.peer = 2});
  team.wait(5min);
  team.cluster.heal();
  team.wait(30s);
  for (const std::size_t peer : {0U, 1U, 2U}) {
    EXPECT_EQ(past(peer), before);
    EXPECT_EQ(hours(36, 37, peer), hours(36, 37));
  }
}

TEST_F(PastShifts, AreKeptForABoundedTime) {
  using slack::oncall::kPastPeriod;
  const int kept = static_cast<int>(kPastPeriod.count()) * slack::oncall::kPastPeriodsKept;
  team.apply(rotation({"ned"}));
  team.stop_until(time_of(kept));
  team.apply(rotation({"oli"}));
  EXPECT_EQ(on_call(1), "P-lou");
  team.stop_until(time_of(kept + 30));
  team.apply(rotation({"mia"}));
  EXPECT_EQ(on_call(1), "P-mia");
}

TEST_F(PastShifts, APeriodThatExceedsAValueIsKeptInPart) {
  json file = rotation({});
  json turn = json::array();
  for (int i = 0; i < 60; ++i) turn.push_back("U" + std::to_string(100 + i));
  json& layer = file["schedules"]["days"]["layers"][0];
  layer["period"] = "1 hour";
  layer["participants"] = json::array({turn, "lou"});
  file["schedules"] = {{"crowd", file["schedules"]["days"]}};
  team.apply(file);
  team.stop_until(time_of(70));
  file["schedules"]["crowd"]["layers"][0]["participants"] = {"mia"};
  team.apply(file);
  EXPECT_THAT(team.read("/schedules/crowd?from=" + day(0) + "&to=" + day(70))["shifts"].size(),
              AllOf(testing::Gt(24 * 14), testing::Lt(24 * 70)));
}

TEST_F(PastShifts, AFileThatReplacesWhoIsOnCallIsARiskWhoseEditAvoidsIt) {
  json file = with_pam();
  const std::vector<std::string> risks = risks_in(file);
  ASSERT_THAT(risks, ElementsAre(AllOf(HasSubstr("who is on call now, from Mia to Lou"),
                                       HasSubstr("to layers[0].edits"))));
  file["schedules"] = rotation({"lou", "mia", "ned", "oli"})["schedules"];
  file["schedules"]["days"]["layers"][0]["edits"].push_back(edit_in(risks.front()));
  EXPECT_THAT(risks_in(file), IsEmpty());
  team.apply(file);
  EXPECT_EQ(on_call(37), "P-mia");
  EXPECT_EQ(on_call(57), "P-pam");
}

TEST_F(PastShifts, ATurnAlsoRunsUnderAnOverride) {
  team.write("POST", "/schedules/days/overrides", {{"person", "oli"}, {"end", day(37)}});
  json file = with_pam();
  const std::vector<std::string> risks = risks_in(file);
  ASSERT_THAT(risks, ElementsAre(HasSubstr("whose turn it is in layers[0], from Mia to Lou")));
  file["schedules"] = rotation({"lou", "mia", "ned", "oli"})["schedules"];
  file["schedules"]["days"]["layers"][0]["edits"].push_back(edit_in(risks.front()));
  EXPECT_THAT(risks_in(file), IsEmpty());
}

TEST_F(PastShifts, TheRiskAlsoPrintsTheStoredEditsThatTheFileLacks) {
  json file = rotation({"lou", "mia", "ned", "oli"});
  json edited = file;
  edited["schedules"]["days"]["layers"][0]["edits"] = {
      {{"at", day(8)}, {"participants", {"mia", "ned", "oli"}}}};
  team.apply(edited);
  const std::vector<std::string> risks = risks_in(file);
  ASSERT_THAT(risks, SizeIs(1));
  const std::size_t start = risks[0].find('{');
  file["schedules"]["days"]["layers"][0]["edits"] =
      json::parse('[' + risks[0].substr(start, risks[0].rfind('}') + 1 - start) + ']');
  EXPECT_THAT(file["schedules"]["days"]["layers"][0]["edits"], SizeIs(2));
  EXPECT_THAT(risks_in(file), IsEmpty());
}

TEST_F(PastShifts, TheEditThatRemovesWhoIsOnCallWaitsForTheHandoff) {
  const std::vector<std::string> risks = risks_in(rotation({"lou", "ned", "oli"}));
  ASSERT_THAT(risks, SizeIs(1));
  EXPECT_EQ(edit_in(risks.front()),
            (json{{"at", day(42)}, {"participants", {"lou", "ned", "oli"}}}));
}

TEST_F(PastShifts, NoEditIsPrintedIfNoneHelps) {
  json file = rotation({"lou", "mia", "ned", "oli"});
  file["schedules"]["days"]["layers"][0]["period"] = "2 weeks";
  EXPECT_THAT(risks_in(file),
              ElementsAre(AllOf(HasSubstr("from Mia to Ned"), Not(HasSubstr("edits")))));
  EXPECT_THAT(risks_in(rotation({"oli", "mia", "ned", "lou"})), IsEmpty());
}

}  // namespace
}  // namespace tests::paging
