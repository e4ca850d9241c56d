#include "slack/domain/incident/grammar/help.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <fstream>
#include <iterator>

#include "slack/base/text/utf8.h"
#include "slack/domain/incident/grammar/verbs.h"
#include "tests/support/places.h"

namespace slack::incident::grammar_help {
namespace {

std::string help_page(std::string_view topic, const Vocabulary& vocabulary = {}) {
  std::string page;
  for (const std::string& line : help_lines(topic, vocabulary)) {
    EXPECT_LE(utf8_length(line), 2000U) << topic;
    page += line + '\n';
  }
  EXPECT_LE(utf8_length(page), 8000U) << topic;
  return page;
}

TEST(CommandHelp, HasAPageForEveryTopic) {
  for (const std::string& topic : help_topics()) {
    EXPECT_EQ(parse("help " + topic), std::vector<Command>{Help{topic}}) << topic;
    EXPECT_NE(help_page(topic), help_page("")) << topic;
  }
}

TEST(CommandHelp, UsesTheVocabularyWithinItsLimits) {
  const std::vector<Severity> severities(30, {"p0", "<P0>", std::string(200, 'x')});
  const std::string name = "/incident" + std::string(100, 'x');
  const Vocabulary vocabulary{.severities = severities, .command_name = name};
  EXPECT_THAT(help_page("", vocabulary), testing::HasSubstr("`/incident"));
  EXPECT_THAT(help_page("", vocabulary), testing::Not(testing::HasSubstr("/ir")));
  EXPECT_THAT(help_page("sev", vocabulary), testing::HasSubstr("`sev p0` &lt;P0&gt;"));
}

TEST(CommandHelp, ShowsOnlyFormsThatWork) {
  const std::pair<std::string_view, std::string_view> values[] = {{"[", ""},
                                                                  {"]", ""},
                                                                  {"TEXT", "some words"},
                                                                  {"TITLE", "db down"},
                                                                  {"FILTER", "mine"},
                                                                  {"NAME", "comms"},
                                                                  {"PHASE", "identified"},
                                                                  {"VERB", "add"},
                                                                  {"COMMAND", "list"},
                                                                  {"#channel", "<#C2>"},
                                                                  {"LINK", "<https://meet.test>"},
                                                                  {"N", "2"},
                                                                  {"!status", "!red"},
                                                                  {"POLICY", "comms"}};
  const Vocabulary vocabulary{
      .on_call_names = [] { return OnCallNames{{"comms"}, {"comms"}, {"comms"}}; },
      .source = Source::kSlashCommand};
  for (const grammar::Verb& verb : grammar::verbs()) {
    for (const std::string_view form : grammar::split(verb.usage, ';')) {
      std::string text(form);
      for (const auto& [name, value] : values) {
        while (text.contains(name)) text.replace(text.find(name), name.size(), value);
      }
      const std::string_view read =
          verb_of(parse(after_previous(text).value_or(text), vocabulary).front());
      EXPECT_NE(read, "ask") << text;
      EXPECT_EQ(read == "add", verb.name() == "add") << text;
    }
  }
}

TEST(CommandHelp, MatchesTheManual) {
  std::ifstream file(tests::source_dir() + "/docs/reference/commands.md");
  const std::string manual(std::istreambuf_iterator<char>(file), {});
  EXPECT_TRUE(manual.contains(command_reference())) << "Put this into docs/reference/commands.md:\n"
                                                    << command_reference();
}

}  // namespace
}  // namespace slack::incident::grammar_help
