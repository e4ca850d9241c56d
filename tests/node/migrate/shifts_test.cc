// An imported schedule has the same people on call, and the comparison notices if it has not.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "node/migrate/comparison.h"
#include "slack/base/text/calendar.h"
#include "tests/node/migrate/fake_api.h"

namespace tests::migrate {
namespace {

using testing::AllOf;
using testing::HasSubstr;
using testing::Not;

void expect_random_plans_match(Kind kind) {
  // Each fortnight has a change of the clocks. Lord Howe's is half an hour.
  const std::vector<std::pair<std::string, std::string>> places{
      {"Europe/Berlin", "2027-03-21"},       {"Europe/Berlin", "2027-10-24"},
      {"America/New_York", "2027-03-07"},    {"America/New_York", "2027-11-01"},
      {"Australia/Lord_Howe", "2027-09-27"}, {"Asia/Kolkata", "2027-12-25"}};
  const char* more = std::getenv("MUSTER_PLANS");
  for (std::uint64_t seed = 0; seed < (more == nullptr ? 24 : std::stoul(more)); ++seed) {
    const auto& [zone, day] = places.at(seed % places.size());
    FakeApi api(
        random_plan(kind, seed, zone, absl::ToCivilMinute(parse_time(day), absl::UTCTimeZone())));
    const auto result = api.migrate(day, 14).value();
    EXPECT_TRUE(result.is_proven) << "seed " << seed << result.report << result.file;
    EXPECT_THAT(result.report, Not(HasSubstr("cannot express"))) << "seed " << seed;
  }
}

TEST(MigratedShifts, OfRandomPagerDutyLayersMatch) { expect_random_plans_match(Kind::kLayers); }
TEST(MigratedShifts, OfRandomPagerDutyEventsMatch) { expect_random_plans_match(Kind::kShiftBased); }
TEST(MigratedShifts, OfRandomOpsgenieRotationsMatch) { expect_random_plans_match(Kind::kOpsgenie); }
TEST(MigratedShifts, OfRandomOnCallWebSchedulesMatch) { expect_random_plans_match(Kind::kWeb); }
TEST(MigratedShifts, OfRandomOnCallCalendarsMatch) { expect_random_plans_match(Kind::kCalendar); }

const Civil kMonday(2027, 3, 1, 9, 0);
const std::vector<Ids> kThree{{"U0"}, {"U1"}, {"U2"}};
const Rota kWeekly{kMonday, kThree};
const Rota kWeeklyShifts{.anchor = kMonday, .people = kThree, .shift_minutes = 7 * 24 * 60};

Rota with(Rota rota, const std::function<void(Rota&)>& change) {
  change(rota);
  return rota;
}

struct WrongMapping {
  std::string what;
  Plan plan;
  std::string patch;  // Turns the imported schedule into the wrong one.
};

Plan in_berlin(Kind kind, std::vector<Rota> rotas, std::vector<Change> changes = {}) {
  return {kind, "Europe/Berlin", std::move(rotas), std::move(changes)};
}

std::string set_at(const std::string& path, const json& value) {
  return json::array({json{{"op", "add"}, {"path", path}, {"value", value}}}).dump();
}

std::string remove_at(const std::string& path) {
  return json::array({json{{"op", "remove"}, {"path", path}}}).dump();
}

std::vector<WrongMapping> wrong_mappings() {
  const Rota nights{kMonday, {{"U3"}, {"U4"}}, 24, {{0, 22 * 60, 9 * 60}}};
  const Rota weekend{kMonday, {{"U3"}}, 168, {{6, 9 * 60, 48 * 60}}};
  const auto late = [](Rota& rota) { rota.from = Civil(2027, 3, 24, 12, 0); };
  const Rota weekdays{.anchor = kMonday,
                      .people = {{"U0"}, {"U1"}},
                      .turn_hours = 24,
                      .shift_minutes = 600,
                      .days = {1, 2, 3, 4, 5}};
  const Change cover{parse_time("2027-03-23"), parse_time("2027-03-25"), "U5"};
  const std::string swap_layers = R"([{"op": "move", "from": "/layers/0", "path": "/layers/-"}])";
  return {
      {"layers in the order of the response", in_berlin(Kind::kLayers, {nights, kWeekly}),
       swap_layers},
      {"turns counted from the layer's start", in_berlin(Kind::kLayers, {with(kWeekly, late)}),
       set_at("/layers/0/start", "2027-03-24T12:00")},
      {"a layer in effect from its anchor", in_berlin(Kind::kLayers, {with(kWeekly, late)}),
       remove_at("/layers/0/effective_from")},
      {"a layer without its end",
       in_berlin(
           Kind::kLayers,
           {with(nights, [](Rota& rota) { rota.until = Civil(2027, 3, 25, 0, 0); }), kWeekly}),
       remove_at("/layers/1/end")},
      {"restrictions in another zone", in_berlin(Kind::kLayers, {nights}),
       set_at("/layers/0/restrictions/0", {{"from", "21:00"}, {"to", "06:00"}})},
      {"a restriction cut at midnight", in_berlin(Kind::kLayers, {nights}),
       set_at("/layers/0/restrictions/0/to", "24:00")},
      {"days counted from Sunday", in_berlin(Kind::kLayers, {weekend}),
       set_at("/layers/0/restrictions/0/days", {"fri"})},
      {"handoffs in UTC", in_berlin(Kind::kLayers, {kWeekly}), set_at("/zone", "Etc/GMT-1")},
      {"no overrides", in_berlin(Kind::kLayers, {kWeekly}, {cover}), remove_at("/overrides")},
      {"a web schedule on the wall clock", in_berlin(Kind::kWeb, {kWeeklyShifts}),
       R"([{"op": "add", "path": "/zone", "value": "Europe/Berlin"},
          {"op": "add", "path": "/layers/0/start", "value": "2027-03-01T10:00"}])"},
      {"a partial turn that OnCall skips", in_berlin(Kind::kCalendar, {with(kWeeklyShifts, late)}),
       set_at("/layers/0/effective_from", "2027-03-24T12:00")},
      {"idle days that use up turns",
       in_berlin(Kind::kCalendar, {with(weekdays, [](Rota& rota) { rota.people = kThree; })}),
       remove_at("/layers/0/skip_idle_turns")},
      {"no start index",
       in_berlin(Kind::kCalendar, {with(kWeeklyShifts, [](Rota& rota) { rota.first_index = 1; })}),
       set_at("/layers/0/participants", {"u0", "u1", "u2"})},
      {"levels in the order of the response",
       in_berlin(Kind::kCalendar,
                 {with(weekdays, [](Rota& rota) { rota.level = 1; }), kWeeklyShifts}),
       swap_layers},
      {"one person of a group",
       in_berlin(Kind::kWeb,
                 {with(kWeeklyShifts, [](Rota& rota) { rota.people = {{"U0", "U1"}}; })}),
       set_at("/layers/0/participants", {"u0"})},
      {"one shift for each member",
       in_berlin(Kind::kShiftBased,
                 {with(weekdays, [](Rota& rota) { rota.shifts_per_member = 5; })}),
       set_at("/layers/0/participants", {"u0", "u1"})},
      {"overlapping rotations as layers", in_berlin(Kind::kOpsgenie, {kWeekly, nights}),
       remove_at("/layers/1/with_previous")},
      {"an override of all rotations",
       in_berlin(Kind::kOpsgenie, {kWeekly, nights}, {{cover.start, cover.end, "U5", "", 1}}),
       remove_at("/overrides/0/layer")},
      {"a forwarding of everyone",
       in_berlin(Kind::kOpsgenie, {kWeekly, nights}, {{cover.start, cover.end, "U5", "U0"}}),
       remove_at("/overrides/0/replaces")}};
}

TEST(MigratedShifts, DifferAfterEachWrongMapping) {
  const crdt::WallTime from = slack::parse_rfc3339("2027-03-22").value_or(crdt::WallTime());
  for (const auto& [what, plan, patch] : wrong_mappings()) {
    SCOPED_TRACE(what);
    FakeApi api(plan);
    node::migrate::FieldAudit audit(api.product.word);
    node::migrate::Reader reader(api.fetch(), audit);
    node::migrate::Account account("It", {from, from + std::chrono::days(15)}, from);
    api.product.import(reader, account);
    const node::migrate::Entry& entry =
        account.entries(node::migrate::Section::kSchedules).at("s1");
    const auto count = [&](const json& value) {
      const auto schedule = slack::parse_input(value.dump(), slack::oncall::read_schedule).value();
      return differences(schedule, entry.rendering.value_or(node::migrate::Rendering())).size();
    };
    EXPECT_EQ(count(entry.value), 0U);
    EXPECT_GT(count(entry.value.patch(json::parse(patch))), 0U);
  }
}

TEST(MigratedShifts, ThatDifferAreNamedWithTheirHoursAndPeople) {
  FakeApi api(in_berlin(Kind::kLayers, {kWeekly},
                        {{parse_time("2027-03-23"), parse_time("2027-03-25"), "U5"}}));
  api.lists.erase("/schedules/S1/overrides");
  const auto result = api.migrate("2027-03-22", 14).value();
  EXPECT_FALSE(result.is_proven);
  EXPECT_THAT(result.report,
              AllOf(HasSubstr("schedules.s1 differs for 48h:\n  2027-03-23T00:00:00Z to "
                              "2027-03-25T00:00:00Z: PagerDuty has u5; Muster has u0\n"),
                    HasSubstr("0 of 1 schedules")));
}

TEST(MigratedShifts, AreNotProvenWithoutTheProductsOwn) {
  FakeApi api(in_berlin(Kind::kOpsgenie, {kWeekly}));
  api.computed["/v2/schedules/S1/timeline"] = [](const Query&) {
    return json{{"data", json::object()}};
  };
  const auto result = api.migrate("2027-03-22", 14).value();
  EXPECT_FALSE(result.is_proven);
  EXPECT_THAT(result.report, HasSubstr("schedules.s1 was not compared"));
}

TEST(MigratedShifts, FollowElapsedHoursIfTheProductDoes) {
  FakeApi api(Plan{Kind::kOpsgenie, "UTC", {{kMonday, kThree, 12}}});
  api.lists["/v2/schedules"][0]["timezone"] = "Europe/Berlin";
  const auto result = api.migrate("2027-03-22", 14).value();
  EXPECT_TRUE(result.is_proven) << result.report;
  EXPECT_THAT(result.file, HasSubstr("zone: UTC"));
}

TEST(MigratedShifts, ThatMusterCannotExpressAreCopiedWithAWarning) {
  FakeApi api(in_berlin(Kind::kCalendar, {kWeeklyShifts}));
  api.lists["/api/v1/on_call_shifts"][0]["by_month"] = {3, 4};
  const auto result = api.migrate("2027-03-22", 14).value();
  EXPECT_TRUE(result.is_proven) << result.report;
  EXPECT_THAT(result.report,
              AllOf(HasSubstr("chosen months"), HasSubstr("NOBODY IS ON CALL after 2027-04-05")));
}

}  // namespace
}  // namespace tests::migrate
