// Stored values are read as far as they are understood.
#include "slack/base/json/read_value.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "crdt/base/rng.h"
#include "slack/domain/incident/settings/settings.h"
#include "slack/domain/oncall/entries/schedule.h"
#include "tests/support/seed.h"

namespace slack {
namespace {

using testing::ElementsAre;
using testing::StartsWith;

const nlohmann::json kStoredSchedule = nlohmann::json::parse(R"({"zone": "UTC",
    "layers": [{"start": "2026-01-05", "period": {"weeks": 1}, "participants": ["U1", "U2", "U3"],
                "restrictions": [{"days": ["mon"], "from": "09:00", "to": "17:00"}]},
               {"start": "2026-01-05", "period": {"days": 1}, "participants": ["U4"]}],
    "overrides": [{"user": "U5", "start": "2026-01-06T00:00:00Z",
                   "end": "2026-01-07T00:00:00Z"}]})");

TEST(StoredValue, AnUnknownParticipantKeepsTheOthersTurns) {
  nlohmann::json value = kStoredSchedule;
  value["layers"][0]["participants"][1] = "team:db";
  EXPECT_THAT(parse_stored(value.dump(), oncall::read_schedule).value().layers[0].participants,
              ElementsAre(ElementsAre("U1"), testing::IsEmpty(), ElementsAre("U3")));
  EXPECT_THAT(skipped_parts(value.dump(), oncall::read_schedule),
              ElementsAre(StartsWith("$.layers[0].participants[1]: expected")));
}

TEST(StoredValue, ALayerOrAnOverrideThatLosesItsLimitsHidesNobody) {
  nlohmann::json value = kStoredSchedule;
  value["layers"][1]["restrictions"] = {{{"from", "sunrise"}, {"to", "12:00"}}};
  value["overrides"][0]["replaces"] = "local:eve";
  const auto schedule = parse_stored(value.dump(), oncall::read_schedule).value();
  EXPECT_THAT(schedule.layers.at(0).participants, ElementsAre(ElementsAre("U4")));
  EXPECT_TRUE(schedule.overrides.empty());
}

TEST(StoredValue, AnUnknownPermissionAllowsNobody) {
  const auto settings =
      parse_stored(R"({"permissions": {"declare": ["team:db"]}})", incident::read_settings).value();
  EXPECT_FALSE(settings.declare.permits("U1", ""));
  EXPECT_TRUE(settings.resolve.permits("U1", ""));
}

TEST(StoredValue, ALongListIsCutAtItsLimit) {
  const auto read = [](const ValueReader& root) { return root.items(1, 2).size(); };
  EXPECT_EQ(parse_stored("[1, 2, 3]", read).value(), 2U);
  EXPECT_THAT(skipped_parts("[1, 2, 3]", read), ElementsAre(StartsWith("$[2]: ")));
  EXPECT_FALSE(parse_input("[1, 2, 3]", read));
  EXPECT_FALSE(parse_stored("[]", read));
}

TEST(StoredValue, TheNumberOfPassesIsLimited) {
  const auto read = [](const ValueReader& root) {
    const std::vector<std::string> keys = root.keys();
    return keys.empty() || root[keys.front()].boolean();
  };
  nlohmann::json invalid;
  for (int i = 0; i < 2'000; ++i) invalid[std::to_string(i)] = 0;
  EXPECT_FALSE(parse_stored(invalid.dump(), read));
  EXPECT_TRUE(parse_stored(R"({"a": 0, "b": 0})", read));
}

TEST(StoredValue, OneDamagedPartLeavesTheRestAndIsReportedIfInputWouldBeRefused) {
  const nlohmann::json leaves = kStoredSchedule.flatten();
  const nlohmann::json damage = {nullptr, true, -1, "?", {1}, {{"new", 1}}};
  crdt::Rng rng(tests::seed_of(1));
  for (int i = 0; i < 500; ++i) {
    auto leaf = leaves.begin();
    std::advance(leaf, rng.below(leaves.size()));
    nlohmann::json::json_pointer part(leaf.key());
    if (rng.below(3) == 0 && !part.parent_pointer().empty()) part = part.parent_pointer();
    nlohmann::json value = kStoredSchedule;
    value[part] = damage[rng.below(damage.size())];
    const std::string text = value.dump();
    const auto schedule = parse_stored(text, oncall::read_schedule);
    ASSERT_TRUE(schedule) << text;
    EXPECT_GE(schedule->layers.size() + schedule->overrides.size(), 2U) << text;
    EXPECT_EQ(skipped_parts(text, oncall::read_schedule).empty(),
              parse_input(text, oncall::read_schedule).has_value())
        << text;
  }
}

}  // namespace
}  // namespace slack
