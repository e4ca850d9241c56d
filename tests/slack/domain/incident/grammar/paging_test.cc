// The commands that start, answer and steer a page, and text that may mean one of them.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <fstream>
#include <map>
#include <nlohmann/json.hpp>

#include "crdt/base/rng.h"
#include "tests/slack/domain/incident/grammar/expectations.h"
#include "tests/support/places.h"

namespace slack::incident::grammar_cases {
namespace {

using Steer = SteerPage::Kind;

void expect_from(Source source, const Inputs& inputs, const Command& command) {
  for (const std::string& text : inputs) {
    const Parsed commands = parse(text, tests::with_paging(source));
    EXPECT_TRUE(commands == Parsed{command})
        << text << " was read as " << input_or_ask(commands.front());
  }
}

void expect_from_anyone(const Inputs& inputs, const Command& command) {
  expect_from(Source::kSlashCommand, inputs, command);
  expect_from(Source::kMention, inputs, command);
  expect_from(Source::kProgram, inputs, command);
}

TEST(PagingVerbs, AreReadFromPeopleAndPrograms) {
  expect_from_anyone({"ack", "ack the page"}, Acknowledge{});
  expect_from_anyone({"ack all", "Acknowledge everything."}, Acknowledge{.everywhere = true});
  expect_from_anyone({"escalate", "Escalate!"}, SteerPage{Steer::kEscalate});
  expect_from_anyone({"escalate to <@U1|ann>", "escalate <@U1>"},
                     SteerPage{Steer::kEscalate, "U1"});
  expect_from_anyone({"escalate to checkout", "escalate Checkout"},
                     SteerPage{Steer::kEscalate, "", "checkout"});
  expect_from_anyone({"reassign <@U1>", "reassign to <@U1>"}, SteerPage{Steer::kReassign, "U1"});
  expect_from_anyone({"reassign primary"}, SteerPage{Steer::kReassign, "", "primary"});
  expect_from_anyone({"unack", "unacknowledge"}, SteerPage{Steer::kUnacknowledge});
  expect_from_anyone({"cancel page", "cancel the page", "stop paging"}, SteerPage{Steer::kCancel});
  expect_from_anyone({"snooze 5s"}, Snooze{std::chrono::seconds(5)});
  expect_from_anyone({"page checkout"}, StartPage{.name = "checkout"});
}

TEST(PagingVerbs, CanNameTheirPage) {
  const Acknowledge ack{.page_for = "checkout"};
  expect_from_anyone({"ack for checkout", "ack checkout", "ack the page for Checkout"}, ack);
  const std::map<std::string, Command> answers{
      {"ack for <@U1>", Acknowledge{.page_for = "U1"}},
      {"snooze page 30m for primary",
       Snooze{std::chrono::minutes(30), Snooze::Subject::kPages, "primary"}},
      {"escalate to <@U1> for checkout", SteerPage{.user = "U1", .page_for = "checkout"}},
      {"cancel page for <@U1>", SteerPage{.kind = Steer::kCancel, .page_for = "U1"}}};
  for (const auto& [text, command] : answers) {
    expect_from_anyone({text}, command);
    EXPECT_EQ(to_text(command), text);
  }
  for (const char* text : {"ack for nobody", "snooze reminders for checkout",
                           "cancel 3 for primary", "ack for primary for checkout"}) {
    EXPECT_FALSE(is_answer(parse(text, tests::with_paging(Source::kProgram)).front())) << text;
  }
}

TEST(PagingVerbs, LeaveTheTaskCommandsAlone) {
  expect_from_anyone({"reassign 3 @ann", "reassign: 3 @ann", "reassign @ann 3"},
                     Update{.tasks = {{3}}, .assign = {"@ann"}, .reassign = true});
  expect_from_anyone({"cancel 3", "cancel: 3"}, TaskAction{Action::kCancel, {{3}}});
}

TEST(PagingVerbs, TakeSmallWords) {
  expect_from_anyone({"please escalate this now", "*escalate*"}, SteerPage{Steer::kEscalate});
  expect_from_anyone({"reassign the page to the payments team"},
                     SteerPage{Steer::kReassign, "", "payments"});
  expect_from_anyone({"cancel my page"}, SteerPage{Steer::kCancel});
  expect_from_anyone({"ack all my pages"}, Acknowledge{.everywhere = true});
  expect_from_anyone({"snooze my page for 30m"}, Snooze{std::chrono::minutes(30)});
  expect_from(Source::kSlashCommand, {"snooze this page for 30m", "snooze the alert 30m"},
              Snooze{std::chrono::minutes(30), Snooze::Subject::kPages});
  expect_from_anyone({"snooze page 30m"},
                     Snooze{std::chrono::minutes(30), Snooze::Subject::kPages});
  expect_from_anyone({"oncall checkout", "who is on call for checkout?"}, OnCall{"checkout"});
}

TEST(PagingVerbs, TakeAHandleWithoutItsAtSign) {
  const auto read = [](std::string_view text, Source source) {
    Vocabulary vocabulary = tests::with_paging(source);
    OnCallNames names = vocabulary.on_call_names();
    names.find_person = [](std::string_view typed) {
      return typed == "ann" || typed == "primary" ? "U1" : "";
    };
    vocabulary.on_call_names = [names] { return names; };
    return parse(text, vocabulary);
  };
  EXPECT_EQ(read("escalate this to ann now", Source::kSlashCommand),
            (Parsed{SteerPage{Steer::kEscalate, "U1"}}));
  EXPECT_EQ(read("reassign ann", Source::kSlashCommand),
            (Parsed{SteerPage{Steer::kReassign, "U1"}}));
  EXPECT_EQ(read("reassign primary", Source::kSlashCommand),
            (Parsed{SteerPage{Steer::kReassign, "", "primary"}}));
  EXPECT_EQ(read("reassign ann 3", Source::kSlashCommand),
            parse("reassign ann 3", tests::with_paging(Source::kSlashCommand)));
  EXPECT_EQ(read("escalate to ann", Source::kProgram), (Parsed{SteerPage{Steer::kEscalate, "U1"}}));
}

TEST(ProgramsText, GetsTheSameChoicesAsAPersons) {
  for (const std::string text : {"escalate to the vendor", "escalate?", "reassign to paymnts",
                                 "mute 30m", "page chekout", "get payments in here", "dns"}) {
    EXPECT_EQ(offered(text, tests::with_paging(Source::kProgram)),
              offered(text, tests::with_paging(Source::kSlashCommand)))
        << text;
  }
}

TEST(ProgramsText, PagesAKnownNameAndAddsAfterAddWithoutAQuestion) {
  const std::pair<std::string, Command> cases[] = {
      {"page checkout is slow", StartPage{{}, "checkout", "is slow"}},
      {"page <@U2> in 5 minutes the disk is full",
       StartPage{{"U2"}, "", "in 5 minutes the disk is full"}},
      {"add payments to the call", Add{"payments to the call"}}};
  for (const auto& [text, command] : cases) {
    expect_from(Source::kProgram, {text}, command);
    EXPECT_FALSE(offered(text, tests::with_paging(Source::kSlashCommand)).empty()) << text;
  }
}

TEST(ProgramsText, SnoozesAPageOnlyAsSnoozePage) {
  for (const char* text : {"snooze the alert", "snooze this page for 1h"})
    EXPECT_THAT(offered(text), testing::ElementsAre(testing::StartsWith("snooze page "))) << text;
}

TEST(PagingVerbs, AskWhomAndOfferNearNamesFirst) {
  const Vocabulary person = tests::with_paging(Source::kSlashCommand);
  EXPECT_THAT(offered("reassign", person), testing::Contains("reassign to primary"));
  EXPECT_THAT(offered("reassign", tests::with_paging(Source::kProgram)),
              testing::Contains("reassign to primary"));
  EXPECT_EQ(offered("escalate to paymnts", person).at(0), "escalate to payments");
  EXPECT_EQ(offered("reassign to bill", person).at(0), "reassign to billing");
  EXPECT_EQ(offered("page serch", person).at(0), "page search");
  const Ask ask = std::get<Ask>(parse("escalate to the vendor", person).front());
  EXPECT_THAT(ask.message, testing::HasSubstr("no policy, schedule or service “vendor”"));
  EXPECT_EQ(ask.choices.at(1).label, "Escalate to primary");
  EXPECT_EQ(ask.choices.back().label, "Add as task");
}

TEST(PagingText, OffersNoCommandThatLeavesOutATime) {
  const Vocabulary person = tests::with_paging(Source::kSlashCommand);
  for (const char* text :
       {"override primary 10 jan to 11 jan <@U2>", "override primary <@U2>, 10 jan to 11 jan",
        "override primary 2027-01-10T09:00:00Z 2027-01-11T09:00:00Z <@U2>",
        "override primary <@U2> in 2 hours", "put <@U2> on call from 9 to 5",
        "put <@U2> on call on fri for 2h", "put <@U2> on call for the weekend",
        "oncall give primary <@U2> 10 jan to 11 jan"}) {
    EXPECT_THAT(offered(text, person),
                testing::Each(testing::Not(testing::ContainsRegex("^oncall (give|take)"))))
        << text;
    EXPECT_THAT(std::get<Ask>(parse(text, person).front()).message, testing::HasSubstr("console"))
        << text;
  }
  EXPECT_EQ(offered("cover me on 10 jan", person).at(0), "help away");
  for (const char* text :
       {"mute until 9am", "ack until 9am", "ack in 10 minutes", "ack for 2 hours"})
    EXPECT_EQ(offered(text, person).at(0), "help snooze") << text;
  EXPECT_THAT(std::get<Ask>(parse("who is on call tomorrow", person).front()).message,
              testing::HasSubstr("For other times"));
  for (const char* text :
       {"wake <@U2> up at 6am", "get payments in 20 min", "page <@U2> on friday",
        "escalate to payments tomorrow", "page primary on friday",
        "page primary on friday about the certificate", "page <@U2> at 6am for the cutover",
        "page <@U2> at about 6am", "sev1 at 18:00", "sev1 at 18:00 if it goes on"})
    EXPECT_THAT(offered(text, person).at(0), testing::StartsWith("add ")) << text;
  EXPECT_THAT(offered("ack until 9am", person), testing::Contains("ack"));
  for (const std::string text :
       {"about friday", "on friday we broke the cache", "at risk", "503", "on 3 hosts", "at db-3"})
    expect_from_anyone({"page <@U2> " + text}, StartPage{{"U2"}, "", text});
}

TEST(PagingText, AQuestionOffersNoPageFirst) {
  const Vocabulary person = tests::with_paging(Source::kSlashCommand);
  expect_from_anyone({"am I on call?", "am i on-call right now", "is <@U2> on call?"}, OnCall{});
  expect_from_anyone({"am I on call for primary?"}, OnCall{"primary"});
  expect_from_anyone({"when am I on call?", "am I on call next week?"},
                     PagerCommand{PagerCommand::Kind::kShifts});
  for (const char* text : {"should we page payments?", "is anyone from billing around?",
                           "do we need to wake <@U2>?", "is the on-call awake?"}) {
    EXPECT_THAT(offered(text, person).at(0), testing::Not(testing::ContainsRegex("^(page|esc)")))
        << text;
  }
  EXPECT_EQ(offered("can you get payments in here?", person).at(0), "page payments");
}

TEST(AwayText, AsksForTheDaysOfTimeOffThatItCannotRead) {
  for (const char* text : {"out sick", "I'm out", "half day tomorrow", "half day off tomorrow",
                           "ooo next week except wednesday", "on leave from 1 feb"})
    EXPECT_EQ(offered(text, tests::with_paging(Source::kSlashCommand)).at(0), "away") << text;
}

TEST(AwayText, LeavesOtherTextAlone) {
  for (const std::string text : {"leave the flag on until friday", "take db-3 out tomorrow",
                                 "fix the holiday banner", "turn off the cron job today"})
    expect_from(Source::kSlashCommand, {text}, Add{text});
  EXPECT_EQ(offered("off tomorrow", tests::with_paging(Source::kSlashCommand)).at(0),
            "away tomorrow");
}

// Every absence that is read or offered must survive being written on a button.
TEST(AwayText, KeepsTheLawsOfParsing) {
  const Inputs words{"monday", "fri",   "next", "this", "week",  "today", "tomorrow", "9",
                     "aug",    "9/10",  "6/19", "2pm",  "14:30", "2-4pm", "mon-fri",  "-",
                     "to",     "until", "and",  "from", "for",   "2h",    "3 days",   "2027-08-09"};
  crdt::Rng random(crdt::Rng::Seed{1});
  for (int round = 0; round < 3000; ++round) {
    std::string text = "away";
    for (std::uint64_t left = 1 + random.below(5); left > 0; --left)
      text.append(" ").append(words.at(random.below(words.size())));
    EXPECT_EQ(tests::broken_parse_law(text, Source::kSlashCommand), "") << text;
  }
}

// The inputs are model-labelled, and the rules were written with their help. A result is the start
// of the command, or "? " and the start of the first button's.
TEST(PagingText, GivesTheResultsOfTheSamples) {
  std::ifstream file(tests::source_dir() + "/tests/slack/domain/incident/grammar/paging.jsonl");
  int count = 0;
  for (std::string line; std::getline(file, line); ++count) {
    const auto row = nlohmann::json::parse(line);
    const std::string typed = row.at("text");
    const std::string text = typed.substr(typed.find(' '));
    EXPECT_EQ(tests::broken_parse_law(text), "") << typed;
    const Source source = typed.starts_with('/') ? Source::kSlashCommand : Source::kMention;
    const Command command = parse(text, tests::with_paging(source)).front();
    const Ask* ask = std::get_if<Ask>(&command);
    EXPECT_THAT(ask == nullptr ? to_text(command) : "? " + ask->choices.at(0).command,
                testing::StartsWith(row.at("result").get<std::string>()))
        << typed;
  }
  EXPECT_GE(count, 200);
}

}  // namespace
}  // namespace slack::incident::grammar_cases
