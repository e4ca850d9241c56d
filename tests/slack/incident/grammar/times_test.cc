#include "tests/slack/incident/grammar/expectations.h"

namespace slack::incident::grammar_cases {
namespace {

TEST(Grammar, ReadsTimesAsPeopleTypeThem) {
  using namespace std::chrono_literals;
  const auto march_first = std::chrono::sys_days(2026y / 3 / 1);
  expect_command({"at 14:05", "AT 14.05", "at 2:05pm", "at 2:05 PM", "at: 14:05", "at 14:05?",
                  "board at 14:05", "show the board at 14:05", "at 14:05:59"},
                 ShowPast{.clock = 14h + 5min + 59s});
  expect_command({"at 12am", "at midnight", "at 0:00"}, ShowPast{.clock = 59s});
  expect_command({"at 12pm", "at noon"}, ShowPast{.clock = 12h + 59s});
  expect_command({"at yesterday 9pm", "at 21:00 yesterday"},
                 ShowPast{.clock = 21h + 59s, .days_back = 1});
  expect_command({"at 2026-03-01 14:05:09 UTC", "at 2026-03-01T14:05:09Z"},
                 ShowPast{.clock = 14h + 5min + 9s, .date = march_first, .utc = true});
  expect_command({"at 90m ago", "at 1h 30m ago", "at 90 minutes ago"}, ShowPast{90min});
  expect_offers({{"at 14", "at 14:00:59"},
                 {"at", "timeline"},
                 {"at 25:00", "add at 25:00"},
                 {"at 2026-02-30 10:00", "add at 2026-02-30 10:00"}});
  for (const char* text : {"at 14:05 PST", "at 3pm ET", "at monday 14:05", "at Dec 24 14:05",
                           "at 30s ago", "at 14:05 UTC+2", "at an hour ago"}) {
    expect_offers({{text, std::string("add ") + text}});
  }
  expect_tasks({"at 14:05 restart the database", "at risk: the backups", "at least 3 are down"});
}

TEST(Grammar, ReadsThePeriodOfStatistics) {
  using std::chrono::days;
  expect_command({"stats", "stats 30d", "Stats 30", "stats for the last 30 days", "stats month"},
                 ShowStats{days(30)});
  expect_command({"stats 1w", "stats last week", "stats this week", "statistics 7 days"},
                 ShowStats{days(7)});
  expect_command({"stats 24h", "stats today"}, ShowStats{days(1)});
  expect_command({"stats all", "stats all time"}, ShowStats{days(0)});
  expect_offers({{"stats 6m", "stats 30d"},
                 {"stats sev1", "stats 30d"},
                 {"stats by severity", "stats 30d"},
                 {"stats 0d", "stats 30d"},
                 {"stats 999y", "stats 30d"}});
}

}  // namespace
}  // namespace slack::incident::grammar_cases
