#include "tests/slack/domain/incident/grammar/expectations.h"

namespace slack::incident::grammar_cases {
namespace {

TEST(Grammar, ReadsTimesAsPeopleTypeThem) {
  using namespace std::chrono_literals;
  const auto march_first = std::chrono::sys_days(2026y / 3 / 1);
  expect_command({"at 14:05", "AT 14.05", "at 2:05pm", "at 2:05 PM", "at: 14:05", "at 14:05?",
                  "board at 14:05", "show the board at 14:05", "at 14:05:59"},
                 ShowPast{{.clock = 14h + 5min + 59s}});
  expect_command({"at 12am", "at midnight", "at 0:00"}, ShowPast{{.clock = 59s}});
  expect_command({"at 12pm", "at noon"}, ShowPast{{.clock = 12h + 59s}});
  expect_command({"at yesterday 9pm", "at 21:00 yesterday"},
                 ShowPast{{.clock = 21h + 59s, .days_back = 1}});
  expect_command({"at 2026-03-01 14:05:09 UTC", "at 2026-03-01T14:05:09Z"},
                 ShowPast{{.clock = 14h + 5min + 9s, .date = march_first, .utc = true}});
  expect_command({"at 90m ago", "at 1h 30m ago", "at 90 minutes ago"}, ShowPast{{90min}});
  expect_offers({{"at 14", "at 14:00:59"},
                 {"at", "timeline"},
                 {"at 25:00", "add at 25:00"},
                 {"at 2026-02-30 10:00", "add at 2026-02-30 10:00"}});
  for (const char* text :
       {"at 14:05 PST", "at 3pm ET", "at monday 14:05", "at 30s ago", "at 14:05 UTC+2"}) {
    expect_offers({{text, std::string("add ") + text}});
  }
  expect_tasks({"at least 3 are down"});
  expect_offered_tasks({"at 14:05 restart the database", "at risk: the backups"});
}

TEST(Grammar, ReadsKeyTimes) {
  using namespace std::chrono_literals;
  expect_command({"started 13:50", "Started at 1:50pm", "it started around 13:50.",
                  "the incident began at 13.50", "started: 13:50"},
                 SetTime{KeyTime::kStarted, {.clock = 13h + 50min + 59s}});
  expect_command({"detected yesterday at 9pm UTC"},
                 SetTime{KeyTime::kDetected, {.clock = 21h + 59s, .days_back = 1, .utc = true}});
  expect_command({"resolved 60m ago", "resolve 1h ago", "it was resolved an hour ago"},
                 SetTime{KeyTime::kResolved, {60min}});
  expect_command({"resolved 1 2", "resolve 1, 2"}, TaskAction{Action::kDone, {{1}, {2}}});
  expect_command({"resolve: 14:40"}, SetIncident{.phase = "resolved", .update = "14:40"});
  expect_offered_tasks({"started the failover at 13:50", "detected 3 bad hosts"});
  Vocabulary person = tests::three_tasks();
  person.source = Source::kSlashCommand;
  EXPECT_EQ(offered("started 3pm PST", person), Inputs{"note: started 3pm PST"});
  EXPECT_EQ(to_text(parse("set the start time to 7:50", person).front()), "started 07:50:59");
  EXPECT_EQ(offered("start 7:50", person).front(), "started 07:50:59");
}

TEST(Grammar, ReadsNotesAboutThePastAndChangesToNotes) {
  using namespace std::chrono_literals;
  const TypedTime time{.clock = 13h + 50min + 59s};
  expect_command({"note at 13:50: db-3 restarted", "note at 13:50 - db-3 restarted"},
                 Note{{}, "db-3 restarted", time});
  expect_command({"note 2 at 13:50: sent\nStatus: resolved"},
                 Note{TaskRef{2}, "sent\nStatus: resolved", time});
  expect_command({"note at 13:50 db-3 restarted"},
                 Note{{}, "db-3 restarted", time, "at 13:50 db-3 restarted"});
  Vocabulary person = tests::three_tasks();
  person.source = Source::kSlashCommand;
  EXPECT_TRUE(parse("note 2 5 min ago it fell", person) ==
              (Parsed{Note{TaskRef{2}, "it fell", {{5min}}, "5 min ago it fell"}}));
  expect_command({"note 2 20m ago: it fell"}, Note{TaskRef{2}, "it fell", {{20min}}});
  for (const char* text : {"1.25 - load average", "23:30 - window opens", "09:00: vendor call"}) {
    EXPECT_TRUE(parse(std::string("note ") + text, person) == (Parsed{Note{{}, text}})) << text;
  }
  EXPECT_EQ(offered("delete note 1 2", person).front(), "notes");
  expect_command({"edit note 2: it was db-4", "correct note #2 - it was db-4"},
                 ChangeNote{"2", "it was db-4"});
  expect_command({"remove note", "delete my last note"}, ChangeNote{});
  expect_tasks({"remove note field from the form", "edit note templates"});
}

TEST(Grammar, ReadsMarks) {
  expect_command({"drill", "This is a drill.", "mark as drill"}, SetMark{MarkKind::kDrill});
  expect_command({"false alarm", "it was a false positive"}, SetMark{MarkKind::kFalseAlarm});
  expect_command({"duplicate of <#C2|inc-42>", "mark as a dupe of <#C2>"},
                 SetMark{MarkKind::kDuplicate, "C2"});
  expect_command({"duplicate of T1/C2~3"}, SetMark{MarkKind::kDuplicate, "T1/C2~3"});
  expect_command({"duplicate of the previous incident"}, SetMark{MarkKind::kDuplicate, "previous"});
  expect_command({"mark as real", "this is not a drill"}, SetMark{});
  expect_tasks({"drill into the logs", "duplicate the table", "duplicate orders/payments"});
  expect_offered_tasks({"real"});
}

TEST(Grammar, FindsCommandsForThePreviousIncident) {
  EXPECT_EQ(after_previous(" Previous"), "");
  EXPECT_EQ(after_previous("previous incident export json"), "export json");
  EXPECT_EQ(after_previous("previous: write the report"), "write the report");
  EXPECT_EQ(after_previous("previous lessons: test it"), "lessons: test it");
  for (const char* text : {"previous deploy broke it", "previously done", "list previous",
                           "previous cause of the leak"}) {
    EXPECT_EQ(after_previous(text), std::nullopt) << text;
  }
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
