// The built-in sources whose bodies say when a failure began.
#include <gtest/gtest.h>

#include "slack/features/alerts/formats/monitors.h"
#include "tests/support/alert_samples.h"

namespace slack::alerts {
namespace {

std::optional<crdt::WallTime> failure_start(const char* source, const char* sample,
                                            const char* change = "{}") {
  const nlohmann::json body = tests::changed_sample(sample, change);
  return apply_mapping(monitors().find(source)->second.mapping, body).value().failing_since;
}

TEST(FailingSince, IsTheCheckWithWhichUptimeKumaWentDown) {
  const auto start = [](const char* change) {
    return failure_start("uptime-kuma", "uptime-kuma", change);
  };
  const auto expected = parse_alert_time("2026-03-01T14:05:09.120Z");
  EXPECT_EQ(start("{}"), expected);
  EXPECT_EQ(start(R"({"heartbeat": {"time": "2026-03-01T15:05:09.12+01:00"}})"), expected);
  for (const char* change :
       {R"({"heartbeat": {"important": false}})", R"({"heartbeat": {"important": 0}})",
        R"({"heartbeat": {"status": 1}})", R"({"heartbeat": {"time": "noon"}})",
        R"({"heartbeat": null})"}) {
    EXPECT_FALSE(start(change)) << change;
  }
}

TEST(FailingSince, IsTheChangeOfAnAlarmOrTheStartOfAMetricAlert) {
  const auto expected = parse_alert_time("2020-03-01T14:05:09.250Z");
  EXPECT_EQ(failure_start("cloudwatch", "cloudwatch"), expected);
  EXPECT_EQ(failure_start("sentry", "sentry-metric-alert"), expected);
  EXPECT_FALSE(failure_start("cloudwatch", "cloudwatch", R"({"Message": "Job failed"})"));
  EXPECT_FALSE(failure_start("sentry", "sentry-issue-alert"));
}

}  // namespace
}  // namespace slack::alerts
