#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "crdt/base/rng.h"
#include "slack/base/text/csv.h"
#include "slack/domain/incident/fold/totals.h"

namespace slack::incident::definition_cases {
namespace {

using testing::ElementsAre;
using testing::StartsWith;

std::string model_with(const std::string& members) {
  nlohmann::json model = {{"events", "task.added"}, {"aggregate", "count"}};
  model.merge_patch(nlohmann::json::parse('{' + members + '}'));
  return model.dump();
}

std::string csv_of(const std::string& members, const std::vector<Fact>& facts) {
  const Model model = parse_model("m", model_with(members)).value();
  Totals totals;
  for (const Fact& fact : facts) add_fact(model, fact, totals);
  return to_csv(to_table(model, totals));
}

TEST(ModelDefinition, NamesThePathOfEachMistake) {
  const std::pair<const char*, const char*> cases[] = {
      {R"("events": null)", "$.events: this key is required"},
      {R"("events": [])", "$.events: expected an array of 1 to"},
      {R"("events": ["task.added", "task.add"])", "$.events[1]: unknown event type \"task.add\""},
      {R"("aggregate": "sum")", "$.aggregate: expected count, distinct(FIELD)"},
      {R"x("aggregate": "p101(task_age)")x", "$.aggregate: expected count"},
      {R"x("aggregate": "sum(person)")x", "$.aggregate: \"person\" is not one of since_declared"},
      {R"x("aggregate": "max(duration)")x", "$.aggregate: only phase.ended has a duration"},
      {R"("aggregate": ["count", "COUNT"])", "$.aggregate[1]: it is listed twice"},
      {R"("group_by": ["day", "year"])", "$.group_by[1]: \"year\" is not one of type,"},
      {R"("group_by": ["day", "week", "hour", "task", "type"])", "$.group_by: expected an array"},
      {R"("groupby": "day")", "$.groupby: unknown key"},
      {R"("filter": {"sev": 1})", "$.filter.sev: \"sev\" is not one of"},
      {R"("filter": {"phase": "monitorng"})", "$.filter.phase: \"monitorng\" is not one of"},
      {R"("filter": {"person": ["U1", "@ann"]})", "$.filter.person[1]: expected a user's id"},
      {R"("filter": {"incident": "#ops"})", "$.filter.incident: expected a workspace and"},
      {R"("filter": {"type": "note.added"})", "$.filter.type: this type is not among"},
      {R"("filter": {"since": "01/02/2026"})", "$.filter.since: expected a date"},
      {R"("filter": {"since": "2026-02-02", "until": "2026-02-01"})", "$.filter.until: this date"},
      {R"("utc_offset": "Europe/Berlin")", "$.utc_offset: expected an offset"}};
  for (const auto& [members, error] : cases) {
    const auto model = parse_model("m", model_with(members));
    EXPECT_THAT(model ? "accepted" : model.error().message, StartsWith(error));
  }
  for (const char* name : {"stats", "", "Big", "a/b"}) {
    EXPECT_FALSE(parse_model(name, model_with(""))) << name;
  }
}

TEST(ModelDefinition, AcceptsCaseSpacesAndPatterns) {
  const auto model = parse_model(
      "m",
      model_with(R"x("events": [" Note.* ", "phase.ended"], "aggregate": "P90( Duration )")x"));
  ASSERT_TRUE(model) << model.error().message;
  EXPECT_THAT(model->events,
              ElementsAre("note.added", "note.edited", "note.removed", "phase.ended"));
  EXPECT_EQ(model->aggregates.at(0).column, "p90_duration");
  EXPECT_FALSE(parse_model("m", model_with(R"("events": "*")"))->events.contains(kAcknowledged));
}

TEST(ModelDefinition, AcceptsOrLocatesEveryMutation) {
  const std::string original = model_with(
      R"x("filter": {"severity": [1], "since": "2026-03-01"}, "group_by": ["week"],
          "aggregate": ["p90(task_age)", "distinct(task)"], "utc_offset": "-03:30")x");
  const std::string_view pieces = "\"()*,-.0129:[]p{} ";
  crdt::Rng rng(crdt::Rng::Seed{4});
  int accepted = 0;
  for (int round = 0; round < 3'000; ++round) {
    std::string text = original;
    text.replace(rng.below(text.size()), rng.below(3), rng.below(2),
                 pieces[rng.below(pieces.size())]);
    const auto model = parse_model("m", text);
    accepted += model ? 1 : 0;
    ASSERT_TRUE(model ? !model->aggregates.empty() : model.error().message.starts_with('$'))
        << text;
  }
  EXPECT_GT(accepted, 100);
}

TEST(ModelTotals, GroupsByTheCalendarOfTheOffsetAndFiltersByDate) {
  constexpr std::int64_t kSundayAt2230 = 1'772'404'200;  // 2026-03-01, in UTC.
  const std::vector<Fact> facts{{"task.added", kSundayAt2230}, {"task.edited", kSundayAt2230}};
  const std::string calendar = R"("group_by": ["hour", "day", "week", "month"])";
  EXPECT_EQ(csv_of(calendar, facts),
            "hour,day,week,month,count\r\n22,2026-03-01,2026-02-23,2026-03,1\r\n");
  EXPECT_THAT(csv_of(calendar + R"(, "utc_offset": "+02:00")", facts),
              testing::EndsWith("00,2026-03-02,2026-03-02,2026-03,1\r\n"));
  EXPECT_EQ(csv_of(R"("filter": {"since": "2026-03-01", "until": "2026-03-01"})", facts),
            "count\r\n1\r\n");
  EXPECT_EQ(csv_of(R"("filter": {"since": "2026-03-02"})", facts), "count\r\n0\r\n");
}

TEST(ModelTotals, SkipsFactsWithoutTheMeasure) {
  const std::string all = R"x("aggregate": ["count", "sum(task_age)", "min(task_age)",
      "max(task_age)", "mean(task_age)", "median(task_age)", "distinct(person)"])x";
  const std::vector<Fact> facts{{.type = "task.added", .person = "U1", .task_age = 10},
                                {.type = "task.added", .person = "U1", .task_age = 25},
                                {.type = "task.added"}};
  EXPECT_THAT(csv_of(all, facts), testing::EndsWith("\n3,35,10,25,17.5,10,1\r\n"));
  EXPECT_THAT(csv_of(all, {}), testing::EndsWith("\n0,0,,,,,0\r\n"));
}

TEST(ModelTotals, CombinesTheOldestGroupsBeyondTheLimit) {
  const Model model = parse_model("m", model_with(R"("group_by": "day")")).value();
  Totals totals;
  for (std::int64_t day = 0; day < static_cast<std::int64_t>(kGroupsMax) + 3; ++day) {
    add_fact(model, {"task.added", day * 86'400}, totals);
  }
  const Table table = to_table(model, totals);
  ASSERT_TRUE(table.truncated && table.rows.size() == kGroupsMax + 1);
  EXPECT_THAT(table.rows.front(), ElementsAre("1970-01-04", 1));
  EXPECT_THAT(table.rows.back(), ElementsAre("(other)", 3));
}

TEST(ModelTotals, WritesNoFormulaIntoCsv) {
  for (const std::string text : {"=1+1", "+1", "-1", "@ann", "\t=1", "\r=1", "  =1", "＝1"}) {
    EXPECT_EQ(csv_cell(text), "\"'" + text + '"');
  }
  EXPECT_EQ(csv_cell("a;=1,\"b\""), R"("a;=1,""b""")");
  EXPECT_EQ(csv_of(R"("group_by": "value")", {{.type = "task.added", .value = "=cmd()"}}),
            "value,count\r\n\"'=cmd()\",1\r\n");
}

}  // namespace
}  // namespace slack::incident::definition_cases
