#include <gtest/gtest.h>

#include <algorithm>
#include <string>
#include <vector>

#include "slack/domain/incident/grammar/help.h"
#include "tests/slack/domain/incident/grammar/parse_laws.h"
#include "tests/support/property.h"

namespace slack::incident::grammar_laws {
namespace {

using Strings = std::vector<std::string>;

// Pieces of commands, which make text that is easy to misread.
const Strings kCommandPieces{"add",
                             "+",
                             "done",
                             "take",
                             "list",
                             "note",
                             "declare",
                             "status",
                             "resolve",
                             "role",
                             "lead",
                             "update",
                             "title",
                             "sev",
                             "sev2",
                             "snooze",
                             "playbook",
                             "incident",
                             "reassign",
                             "help",
                             "doen",
                             "1",
                             "#3",
                             "7b",
                             "1-3",
                             "12",
                             "2h",
                             "at",
                             "stats",
                             "14:05",
                             "ago",
                             ":",
                             "3:",
                             "!red",
                             "!x",
                             "!",
                             "@ann",
                             "-@ann",
                             "<@U1|a b>",
                             "me",
                             "none",
                             "to",
                             "and",
                             "please",
                             "page",
                             "escalate",
                             "unack",
                             "ack",
                             "all",
                             "cancel",
                             "get",
                             "wake",
                             "payments",
                             "primary",
                             "team",
                             "on call",
                             "who",
                             "override",
                             "mute",
                             "started",
                             "13:50",
                             "20m ago",
                             "at",
                             "drill",
                             "impact:",
                             "Cause",
                             "lessons",
                             "duplicate of",
                             "previous",
                             "monitoring",
                             "in a new channel",
                             "--new",
                             "--text",
                             "--title",
                             "/ir",
                             "-",
                             "•",
                             "1.",
                             ",",
                             "?",
                             "\"",
                             "”",
                             "`",
                             "```",
                             "*",
                             "_",
                             "(",
                             ")",
                             "\n",
                             "\n  ",
                             "✅",
                             ":pray:",
                             "\u200B",
                             "３",
                             "&lt;",
                             "<https://a.example|x>",
                             "disk",
                             "hosts",
                             "é"};

std::string any_input() {
  std::string text;
  for (int count = *rc::gen::inRange(1, 9); count > 0; --count) {
    text += *rc::gen::elementOf(kCommandPieces);
    if (*rc::gen::inRange(0, 5) != 1) text += ' ';
  }
  return text;
}

// Markup that has a visible character.
std::string any_text() {
  return *rc::gen::element<std::string>("x ", "3 ", "", "") + any_input() +
         *rc::gen::element<std::string>("x", "me", "@ann", "!red", ".");
}

std::string any_line() {
  std::string text = any_text();
  std::replace(text.begin(), text.end(), '\n', ' ');
  return text;
}

Strings any_users() {
  Strings users;
  for (const char* user : {"U1", "me", "W2", "S3", "@ann", "@é.b-c_d"}) {
    if (*rc::gen::inRange(0, 4) == 1) users.emplace_back(user);
  }
  return users;
}

std::optional<std::string> any_of_or_none(const Strings& values) {
  if (*rc::gen::arbitrary<bool>()) return std::nullopt;
  return *rc::gen::elementOf(values);
}

TaskRef any_ref() {
  return *rc::gen::element(TaskRef{1}, TaskRef{3}, TaskRef{7, 'b'}, TaskRef{7, 'b', "3f2a"},
                           TaskRef{kTaskNumberMax});
}

Update any_update() {
  Update update{{any_ref()}, std::nullopt, any_users(), {}, any_of_or_none({"red", "done"})};
  if (*rc::gen::arbitrary<bool>()) update.unassign = {"U9", "@bob"};
  update.reassign = *rc::gen::inRange(0, 4) == 1;
  if (*rc::gen::arbitrary<bool>() || update == Update{update.tasks}) {
    update.text = any_text();
  } else if (*rc::gen::arbitrary<bool>()) {
    update.tasks.push_back({2});
  }
  return update;
}

SetIncident any_incident_change() {
  SetIncident set{std::nullopt, any_of_or_none({"1", "4"}), any_of_or_none({"", "me", "U1"}),
                  any_of_or_none({"monitoring", "resolved"})};
  if (*rc::gen::arbitrary<bool>()) set.title = any_line();
  if (*rc::gen::arbitrary<bool>() || set == SetIncident{}) set.update = any_text();
  return set;
}

TypedTime any_moment() {
  if (*rc::gen::arbitrary<bool>()) return {std::chrono::minutes(*rc::gen::inRange(0, 100'000))};
  TypedTime show{.clock = std::chrono::seconds(*rc::gen::inRange(0, 86'400)),
                 .utc = *rc::gen::arbitrary<bool>()};
  const int day = *rc::gen::inRange(0, 4);
  if (day < 2) show.days_back = day;
  if (day == 2) show.date = std::chrono::sys_days(std::chrono::days(*rc::gen::inRange(0, 30'000)));
  return show;
}

// One command of each type.
std::vector<Command> any_commands() {
  using enum SteerPage::Kind;
  const std::optional<TaskRef> task =
      *rc::gen::arbitrary<bool>() ? std::optional(any_ref()) : std::nullopt;
  const auto page = *rc::gen::inRange<std::uint32_t>(1, 4);
  const Strings names{"comms", "customer liaison", "r&d", "none", "list", "3", "ünï"};
  return {Add{any_text(), any_users(), any_of_or_none({"red", "assigned"})},
          any_update(),
          TaskAction{static_cast<Action>(*rc::gen::inRange(0, 8)), {any_ref(), {2}}},
          Note{task, any_text()},
          RunPlaybook{*rc::gen::elementOf(names)},
          Undo{},
          Declare{any_of_or_none({any_line()}).value_or(""), any_of_or_none({"2"}),
                  any_of_or_none({"me", "U1"}), static_cast<Place>(*rc::gen::inRange(0, 3))},
          any_incident_change(),
          ReopenIncident{},
          SetRole{*rc::gen::elementOf(names), any_of_or_none({"me", "S1"}).value_or("")},
          Snooze{std::chrono::seconds(*rc::gen::element(0, 5, 60, 90, 5400, 7 * 24 * 3600)),
                 *rc::gen::element(Snooze::Subject::kUnnamed, Snooze::Subject::kReminders)},
          Acknowledge{*rc::gen::arbitrary<bool>()},
          *rc::gen::element(SteerPage{kEscalate}, SteerPage{kEscalate, "U1"},
                            SteerPage{kReassign, "me"}, SteerPage{kReassign, "@ann"},
                            SteerPage{kUnacknowledge}, SteerPage{kCancel}),
          List{static_cast<Scope>(*rc::gen::inRange(0, 6)), any_users(),
               *rc::gen::element(Strings{}, Strings{"red", "done"}), page},
          ShowTask{any_ref()},
          ShowTimeline{task, page},
          ShowPast{any_moment()},
          Note{task, "x " + any_text(), any_moment()},
          ChangeNote{*rc::gen::element<std::string>("", "2", "a01e6836a2b232fd-1"),
                     any_of_or_none({"x " + any_text()})},
          AddToPostmortem{std::string(*rc::gen::elementOf(std::vector<std::string_view>(
                              std::begin(kPostmortemSections), std::end(kPostmortemSections)))),
                          "x " + any_line()},
          SetTime{static_cast<KeyTime>(*rc::gen::inRange(0, 3)), any_moment()},
          *rc::gen::element(SetMark{}, SetMark{MarkKind::kDrill}, SetMark{MarkKind::kFalseAlarm},
                            SetMark{MarkKind::kDuplicate, "C2"},
                            SetMark{MarkKind::kDuplicate, "T1/C2~2"}),
          ShowStats{std::chrono::days(*rc::gen::element(0, 1, 30, 36'500))},
          Show{*rc::gen::element(Report::kOverview, Report::kPlaybooks, Report::kSettings,
                                 Report::kHealth)},
          task ? OpenForm{FormKind::kEditTask, task}
               : OpenForm{*rc::gen::element(FormKind::kAddTask, FormKind::kDeclare,
                                            FormKind::kUpdateIncident)},
          Export{static_cast<ExportFormat>(*rc::gen::inRange(0, 2))},
          Help{any_of_or_none(help_topics()).value_or("")}};
}

TEST(GrammarLaws, ReadsBackEveryCommand) {
  EXPECT_EQ("", tests::counterexample(300, [] {
              for (const Command& command : any_commands()) {
                const std::string text = to_text(command);
                RC_LOG() << text << '\n';
                RC_ASSERT(parse(text) == std::vector{command});
                RC_ASSERT(parse(text, tests::three_tasks()) == std::vector{command});
              }
            }));
}

TEST(GrammarLaws, ReadsBackEveryCommandThatHasAName) {
  using enum SteerPage::Kind;
  for (const Source source : {Source::kProgram, Source::kSlashCommand, Source::kMention}) {
    for (const char* name : {"payments", "primary", "checkout"}) {
      for (const Command& command :
           std::vector<Command>{SteerPage{kEscalate, "", name}, SteerPage{kReassign, "", name},
                                StartPage{{}, name}, StartPage{{"U1"}, name, "it is down"}}) {
        EXPECT_TRUE(parse(to_text(command), tests::with_paging(source)) == std::vector{command})
            << to_text(command);
      }
    }
  }
}

TEST(GrammarLaws, HoldForInputsThatOnceBrokeThem) {
  for (const char* text : {"sev &lt;", "role ,", "* status: x", "@a--text --text -@ann"}) {
    EXPECT_EQ(tests::broken_parse_law(text), "") << text;
  }
}

TEST(GrammarLaws, HoldForAnyBytes) {
  EXPECT_EQ("", tests::counterexample(500, [](const std::string& text) {
              RC_ASSERT(tests::broken_parse_law(text) == "");
            }));
}

TEST(GrammarLaws, HoldForAnyMixOfCommandPieces) {
  EXPECT_EQ("", tests::counterexample(3000, [] {
              const std::string text = any_input();
              RC_LOG() << text;
              RC_ASSERT(tests::broken_parse_law(text) == "");
            }));
}

TEST(GrammarLaws, AddAlwaysAdds) {
  EXPECT_EQ("", tests::counterexample(2000, [] {
              const std::string text = "add " + any_text();
              RC_LOG() << text;
              // A later line that repeats the slash command is a command of its own.
              RC_PRE(text.find("/ir", text.find('\n')) == std::string::npos);
              RC_ASSERT(std::holds_alternative<Add>(parse(text, tests::three_tasks()).front()));
            }));
}

}  // namespace
}  // namespace slack::incident::grammar_laws
