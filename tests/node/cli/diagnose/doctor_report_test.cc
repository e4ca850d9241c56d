#include "node/cli/diagnose/doctor_report.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

namespace {

TEST(DoctorReport, ListsProblemsBeforeNotesAndWrapsOnlyOnRequest) {
  const node::cli::DoctorReport report{
      .peer = "a",
      .running = true,
      .not_ready = "draining",
      .findings = {{"idle", "It is idle", "Wait", false},
                   {"broken", "It is broken", "Turn it off and then on again"}},
      .checked = {"disk", "clock"}};
  EXPECT_EQ(report.to_text(0),
            "a: 1 problem found. The peer is NOT READY (draining).\n"
            "\nProblem: broken\n  It is broken.\n  Action: Turn it off and then on again.\n"
            "\nNote: idle\n  It is idle.\n  Action: Wait.\n"
            "\nChecked: disk, clock.\n");
  EXPECT_THAT(report.to_text(30),
              testing::HasSubstr("  Action: Turn it off and then\n          on again.\n"));
  const nlohmann::json json = report.to_json();
  EXPECT_EQ(json["findings"][0]["name"], "broken");
  EXPECT_EQ(json["healthy"], false);
  EXPECT_EQ(json["ready"], false);
}

}  // namespace
