// Absences and notices of duties beside peers of the release.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "slack/base/text/calendar.h"
#include "tests/upgrade/fixture.h"

namespace tests {
namespace {

TEST_F(Upgrade, AbsencesSurviveReleasedPeers) {
  using nlohmann::json;
  const auto day = [](int ahead) {
    return slack::timestamp_text(node::read_clock().wall + std::chrono::days(ahead)).substr(0, 10);
  };
  await_convergence(cluster);
  const json rotation = json::parse(R"({"schedules": {"days": {"layers": [
      {"start": "2026-01-05T09:00", "period": {"weeks": 1},
       "participants": ["UANN", "UBOB"]}]}}})");
  ASSERT_TRUE(cluster[2].admin().ask("POST", "/apply", rotation));
  upgrade(1);
  const json file{{"people", {{"UBOB", {{"away", {{{"start", day(3)}, {"end", day(4)}}}}}}}}};
  EXPECT_TRUE(cluster[1].admin().ask("POST", "/apply", file));
  const json added = api(1, "POST", "/people/UANN/away", {{"start", day(2)}, {"end", day(20)}});
  await_convergence(cluster);
  EXPECT_THAT(api(2, "GET", "/schedules/days")["shifts"], testing::Not(testing::IsEmpty()));

  for (const int peer : {2, 3}) upgrade(peer);
  EXPECT_EQ(api(3, "GET", "/people/UANN/duties")["away"][0]["id"], added["id"]);
  EXPECT_THAT(api(3, "GET", "/schedules/days")["away"], testing::SizeIs(2));
}

}  // namespace
}  // namespace tests
