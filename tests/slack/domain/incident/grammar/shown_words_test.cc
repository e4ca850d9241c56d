// People and programs can use the names and the times that Muster shows.
#include <gmock/gmock.h>

#include "crdt/base/rng.h"
#include "tests/slack/domain/incident/grammar/expectations.h"

namespace slack::incident::grammar_cases {
namespace {

std::string read_from(Source source, std::string_view text) {
  return input_or_ask(parse(text, tests::with_paging(source)).front());
}

void expect_readings(const std::vector<std::pair<std::string, std::string>>& cases) {
  for (const auto& [text, command] : cases)
    EXPECT_EQ(read_from(Source::kSlashCommand, text), command) << text;
}

TEST(TypedShownWords, AnEntryIsNamedAsItIsShown) {
  expect_readings({{"page Checkout API", "page checkout"},
                   {"please page the “checkout api”: it is down", "page checkout: it is down"},
                   {"page checkout: API is down", "page checkout: API is down"},
                   {"page Invoices: EU", "page billing"},
                   {"page Web &amp; App", "page search"},
                   {"page First line", "page payments"},
                   {"oncall take First line 2h", "oncall take primary 120m"},
                   {"oncall check", "oncall checkout"},
                   {"who is on call for Checkout API?", "oncall checkout"},
                   {"escalate to Checkout API", "escalate to checkout"},
                   {"alerts Checkout API", "alerts checkout"},
                   {"start maintenance on Checkout API for 1h", "maintenance checkout 60m"},
                   {"set service to Checkout API", "service checkout"},
                   {"restart Checkout API", "add restart Checkout API"}});
}

TEST(TypedShownWords, APersonIsNamedAsTheyAreShown) {
  expect_readings({{"page Priya Nair", "page @priya-nair"},
                   {"page priya: db is down", "page @priya: db is down"},
                   {"page Priya Nair and Tom de Vries", "page @priya-nair <@U0TOM0001>"},
                   {"page @ann Priya Nair is away", "page @ann: Priya Nair is away"},
                   {"fix dns @Priya Nair", "add fix dns @priya-nair"},
                   {"@priya nair check the logs", "add check the logs @priya-nair"},
                   {"assign 2 to Priya Nair", "2 @priya-nair"},
                   {"lead Priya Nair", "lead @priya-nair"},
                   {"role comms priya", "role comms @priya"},
                   {"oncall give First line to Priya Nair", "oncall give @priya-nair primary"},
                   {"add Priya Nair to this incident", "ask"},
                   {"add responder Priya Nair", "ask"},
                   {"add Checkout API to the incident", "ask"},
                   {"add graphs to the incident", "add --text graphs to the incident"},
                   {"add thank Priya Nair", "add thank Priya Nair"}});
}

TEST(TypedShownWords, ANameOfSeveralEntriesIsAQuestionThatListsThem) {
  const Command asked = parse("page Third line", tests::with_paging(Source::kMention)).front();
  EXPECT_THAT(std::get<Ask>(asked).message,
              testing::HasSubstr("Third line (database) or Third line (managers)"));
}

TEST(TypedShownWords, ATimeIsTypedAsItIsShown) {
  expect_readings({{"at Mon 4 Jan 11:54", "at January 4 11:54:59"},
                   {"started Mon 4 Jan 2027 10:54:09 UTC", "started 2027-01-04 10:54:09 UTC"},
                   {"note at Mon 4 Jan 11:54 (Europe/Berlin): odd",
                    "note at January 4 11:54:59 (Europe/Berlin): odd"},
                   {"started Tue 4 Jan 2027 10:54 UTC", "ask"},
                   {"due 3 Fri 8 Jan", "3 due January 8"},
                   {"due 3 Fri 8 Jan 2027", "3 due 2027-01-08"}});
}

TEST(TypedShownWords, AProgramCanUseThemToo) {
  for (const std::string text : {"page Priya Nair", "started Mon 4 Jan 11:54", "ask @Priya Nair"})
    EXPECT_EQ(read_from(Source::kProgram, text), read_from(Source::kSlashCommand, text));
}

TEST(TypedShownWords, AnyMixOfThemKeepsTheLawsOfTheGrammar) {
  const std::array verbs{"page", "oncall", "oncall give", "escalate", "assign 1", "lead", "alerts",
                         "add",  "at",     "started",     "note at",  "service",  "due 2"};
  const std::array words{"Checkout API", "First line",   "Third line",  "Priya", "Nair",
                         "@Priya",       "Invoices: EU", "Mon 4 Jan",   "2027",  "11:54",
                         "UTC",          "(Asia/Dili)",  "and",         "to",    ":",
                         "2h",           "\"",           "Tom de Vries"};
  crdt::Rng rng({96});
  for (int round = 0; round < 3000; ++round) {
    std::string text = verbs.at(rng.below(verbs.size()));
    for (auto size = rng.below(5); size > 0; --size)
      text.append(" ").append(words.at(rng.below(words.size())));
    ASSERT_EQ(tests::broken_parse_law(text, Source::kSlashCommand), "") << text;
  }
}

}  // namespace
}  // namespace slack::incident::grammar_cases
