// The reference fold accepts results that were computed by hand, and rejects altered ones.
#include "simulation/incident/reference_table.h"

#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

namespace simulation {
namespace {

class ReferenceTable : public testing::Test {
 protected:
  ReferenceTable() {
    facts.definitions["m"] = result["definition"].dump();
    facts.severity_labels["1"] = "SEV1";
    const auto add = [&](std::int64_t time, const char* severity, const char* user, int age) {
      facts.events.push_back({time,
                              {{"type", "task.added"}, {"severity", severity}, {"person", user}},
                              {{"task_age", age}}});
    };
    add(0, "1", "U1", 1000);
    add(1, "1", "U1", 10);
    add(2, "1", "U2", 2001);
    add(3, "2", "U3", 5);
    add(23 * 3600L, "1", "", 7);
    facts.events.push_back({0, {{"type", "task.derived"}, {"severity", "1"}}, {}, true});
  }

  [[nodiscard]] bool accepts(const std::string& column, const nlohmann::json& value) const {
    nlohmann::json altered = result;
    altered["rows"][0][column] = value;
    return wrong_result(facts, "m", altered).empty();
  }

  ReferenceFacts facts;
  nlohmann::json result = nlohmann::json::parse(R"json({
    "definition": {"events": "task.*", "filter": {"severity": "sev1"}, "group_by": "day",
                   "utc_offset": "+01:00",
                   "aggregate": ["count", "distinct(person)", "sum(task_age)", "min(task_age)",
                                 "max(duration)", "mean(task_age)", "median(task_age)"]},
    "rows": [{"day": "1970-01-01", "count": 3, "distinct_person": 2, "sum_task_age": 3011,
              "min_task_age": 10, "max_duration": null, "mean_task_age": 1003.7,
              "median_task_age": 1000},
             {"day": "1970-01-02", "count": 1, "distinct_person": 0, "sum_task_age": 7,
              "min_task_age": 7, "max_duration": null, "mean_task_age": 7.0,
              "median_task_age": 7}]})json");
};

TEST_F(ReferenceTable, RejectsAnyWrongCell) {
  ASSERT_EQ(wrong_result(facts, "m", result), "");
  for (const auto& cell : result["rows"][0].items()) {
    const nlohmann::json& value = cell.value();
    EXPECT_FALSE(accepts(cell.key(), value.is_number() ? value.get<double>() - 1 : 0.0)) << value;
  }
  EXPECT_FALSE(accepts("count", 4));
  EXPECT_FALSE(accepts("extra", 0));
}

TEST_F(ReferenceTable, AllowsOnlyTheDocumentedErrors) {
  EXPECT_TRUE(accepts("median_task_age", 1007));
  EXPECT_FALSE(accepts("median_task_age", 1009));
  EXPECT_FALSE(accepts("mean_task_age", 1003.6));
}

TEST_F(ReferenceTable, RejectsAMissingRowAndAnotherDefinition) {
  EXPECT_EQ(wrong_result(facts, "other", result), "is not declared");
  result["rows"].erase(1);
  EXPECT_TRUE(wrong_result(facts, "m", result).starts_with("has 1 rows, not 2"));
  result["definition"]["events"] = "*";
  EXPECT_TRUE(wrong_result(facts, "m", result).starts_with("is not {"));
}

TEST_F(ReferenceTable, ChecksTheBuiltInModel) {
  facts.incidents = {{"1", 20, 90, 2}, {"1", 40}};
  result = nlohmann::json::parse(R"({"rows": [{"severity": "1", "incidents": 2, "resolved": 1,
    "median_acknowledge": 20, "p90_acknowledge": 40, "median_resolve": 90, "p90_resolve": 90,
    "open_follow_ups": 2}]})");
  EXPECT_EQ(wrong_result(facts, "stats", result), "");
  facts.incidents.back().resolved_after = 100;
  EXPECT_NE(wrong_result(facts, "stats", result), "");
}

}  // namespace
}  // namespace simulation
