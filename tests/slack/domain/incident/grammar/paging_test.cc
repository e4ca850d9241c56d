// The commands that start, answer and steer a page, and text that may mean one of them.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <fstream>
#include <nlohmann/json.hpp>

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

void expect_from_people(const Inputs& inputs, const Command& command) {
  expect_from(Source::kSlashCommand, inputs, command);
  expect_from(Source::kMention, inputs, command);
}

void expect_from_anyone(const Inputs& inputs, const Command& command) {
  expect_from_people(inputs, command);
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

TEST(PagingVerbs, LeaveTheTaskCommandsAlone) {
  expect_from_anyone({"reassign 3 @ann", "reassign: 3 @ann", "reassign @ann 3"},
                     Update{.tasks = {{3}}, .assign = {"@ann"}, .reassign = true});
  expect_from_anyone({"cancel 3", "cancel: 3"}, TaskAction{Action::kCancel, {{3}}});
}

TEST(PagingVerbs, TakeSmallWordsFromPeople) {
  expect_from_people({"please escalate this now", "*escalate*"}, SteerPage{Steer::kEscalate});
  expect_from_people({"reassign the page to the payments team"},
                     SteerPage{Steer::kReassign, "", "payments"});
  expect_from_people({"cancel my page"}, SteerPage{Steer::kCancel});
  expect_from_people({"ack all my pages"}, Acknowledge{.everywhere = true});
  expect_from_people({"snooze my page for 30m"}, Snooze{std::chrono::minutes(30)});
  expect_from_people({"snooze this page for 30m", "snooze page 30m"},
                     Snooze{std::chrono::minutes(30), Snooze::Subject::kPages});
  expect_from_people({"oncall checkout", "who is on call for checkout?"}, OnCall{"checkout"});
}

TEST(PagingVerbs, TakeAHandleWithoutItsAtSignFromPeople) {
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
  EXPECT_EQ(read("escalate to ann", Source::kProgram), (Parsed{Add{"escalate to ann"}}));
}

TEST(PagingVerbs, LeaveAProgramsOtherTextAsReleased) {
  for (const std::string text :
       {"escalate to the vendor", "escalate to the payments team", "escalate this", "escalate?",
        "escalate to", "escalated", "please escalate", "unpack", "reassign to paymnts", "mute 30m",
        "stop paging them", "cancel my page", "page checkout is slow", "page chekout",
        "oncall payments", "get payments in here", "snooze the page"}) {
    expect_from(Source::kProgram, {text}, Add{text});
  }
  expect_from(Source::kProgram, {"ack all pages"}, Acknowledge{});
  EXPECT_EQ(parse("fix dns\nescalate", tests::with_paging(Source::kProgram)),
            (Parsed{Add{"fix dns"}, Add{"escalate"}}));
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
