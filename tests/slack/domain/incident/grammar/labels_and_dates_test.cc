// `service`, `label`, `due` and `ticket`.
#include <gtest/gtest.h>

#include "tests/slack/domain/incident/grammar/expectations.h"
#include "tests/support/property.h"

namespace slack::incident::grammar_cases {
namespace {

using namespace std::chrono_literals;

Vocabulary typed_by(Source source) {
  Vocabulary vocabulary = tests::three_tasks();
  vocabulary.source = source;
  vocabulary.on_call_names = [] { return OnCallNames{{}, {}, {"checkout"}}; };
  vocabulary.label_choices = [] {
    return std::map<std::string, std::vector<std::string>>{{"type", {"Data loss", "Security"}},
                                                           {"region", {}}};
  };
  return vocabulary;
}

void expect_reading(const Inputs& inputs, const Command& command) {
  for (const std::string& text : inputs) {
    const Parsed commands = parse(text, typed_by(Source::kSlashCommand));
    EXPECT_TRUE(commands == Parsed{command})
        << text << " was read as " << input_or_ask(commands.front());
    EXPECT_TRUE(parse(text, typed_by(Source::kProgram)) == commands) << text;
  }
  EXPECT_TRUE(parse(to_text(command), typed_by(Source::kSlashCommand)) == Parsed{command})
      << to_text(command);
}

TEST(LabelGrammar, AServiceMustExist) {
  expect_reading({"service checkout", "Service: Checkout", "set the service to checkout"},
                 SetService{"checkout"});
  expect_reading({"service none", "remove the service"}, SetService{});
  EXPECT_EQ(offered("service chekout", typed_by(Source::kSlashCommand)).at(0), "service checkout");
}

TEST(LabelGrammar, ALabelNeedsASignOrAField) {
  expect_reading({"label region=eu", "label Region = eu", "tag region: eu", "label region eu"},
                 SetLabels{{{"region", "eu"}}});
  expect_reading({"label data loss", "label type=Data loss"}, SetLabels{{{"type", "Data loss"}}});
  expect_reading({"label a=1, b=x &amp; y", "labels a=1 b=x &amp; y"},
                 SetLabels{{{"a", "1"}, {"b", "x & y"}}});
  expect_reading({"unlabel region", "remove label region", "label region=", "label region none"},
                 SetLabels{{{"region", ""}}});
  expect_reading({"unlabel region type", "unlabel region and security"},
                 SetLabels{{{"region", ""}, {"type", ""}}});
  EXPECT_EQ(offered("label tpye=security", typed_by(Source::kSlashCommand)).at(0),
            "label type: security");
}

TEST(LabelGrammar, ProseIsNoCommand) {
  for (const char* text : {"label the cables", "service checkout is down", "tag the release",
                           "remove tag v1.2", "ticket 4521", "ticket system is down",
                           "due diligence for the vendor", "create a ticket with the vendor"}) {
    const Command command = parse(text, typed_by(Source::kSlashCommand)).front();
    EXPECT_TRUE(std::holds_alternative<Add>(command) || std::holds_alternative<Ask>(command))
        << text << " was read as " << input_or_ask(command);
  }
}

TEST(FollowUpGrammar, ADueDateHasManyForms) {
  const auto due = [](DueDay day) { return SetDue{{{3}}, day}; };
  expect_reading({"due 3 friday", "3 due Fri", "#3 is due on friday", "task 3 due next friday"},
                 due({.weekday = std::chrono::Friday}));
  expect_reading({"due 3 today"}, due({}));
  expect_reading({"due 3 tomorrow", "3 due in 1 day"}, due({.ahead = std::chrono::days(1)}));
  expect_reading({"due 3 next week", "3 due in 1 week", "due 3 7d"},
                 due({.ahead = std::chrono::days(7)}));
  expect_reading({"due 3 march 5", "due 3 5 mar", "3 due by the 5th of March"},
                 due({.in_year = std::chrono::March / 5}));
  expect_reading({"due 3 2027-03-01"}, due({.date = 2027y / 3 / 1}));
  expect_reading({"due 3 none"}, SetDue{{{3}}});
  expect_reading({"due 1-2 friday", "due 1, 2 friday", "1 and 2 are due friday"},
                 SetDue{{{1}, {2}}, DueDay{.weekday = std::chrono::Friday}});
  for (const char* text :
       {"due 9 friday", "due friday 1", "due 3", "due 3 soon", "3 due feb 30", "due 3 2h"})
    EXPECT_EQ(offered(text, typed_by(Source::kSlashCommand)).size(), 1U) << text;
}

TEST(FollowUpGrammar, TicketsAreForTasksThatExist) {
  expect_reading({"ticket 3", "create a ticket for #3"}, CreateTickets{{{3}}});
  expect_reading({"tickets 1, 2 and 3", "ticket 1-3"}, CreateTickets{{{1}, {2}, {3}}});
  expect_reading({"ticket all", "create tickets for all follow-ups"}, CreateTickets{});
  expect_reading({"ticket 3 --confirm"}, CreateTickets{{{3}}, true});
}

TEST(FollowUpGrammar, WhatIsReadCanBeWrittenAgain) {
  EXPECT_EQ("", tests::counterexample(500, [] {
              const Inputs pieces{"label",     "unlabel", "service", "due", "ticket", "3",
                                  "1",         "a=b",     "c=",      "=",   ":",      ",",
                                  "all",       "none",    "in",      "2w",  "march",  "29",
                                  "feb",       "fri",     "region",  "é",   "&lt;",   "checkout",
                                  "--confirm", "Security"};
              std::string text =
                  *rc::gen::element<std::string>("label", "due 3", "3 due", "ticket", "service");
              for (int count = *rc::gen::inRange(0, 5); count > 0; --count)
                text += ' ' + *rc::gen::elementOf(pieces);
              const Vocabulary vocabulary = typed_by(Source::kSlashCommand);
              const Command command = parse(text, vocabulary).front();
              if (!std::holds_alternative<Ask>(command))
                RC_ASSERT(parse(to_text(command), vocabulary) == Parsed{command});
            }));
}

}  // namespace
}  // namespace slack::incident::grammar_cases
