// Usage errors and help texts of `muster`.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <sstream>
#include <string>
#include <string_view>
#include <vector>

#include "slack/features.h"
#include "tests/support/places.h"
#include "tests/support/process.h"

namespace {

using testing::HasSubstr;
using tests::Process;

struct Outcome {
  int code = 0;
  std::string text;
};

Outcome say(std::vector<std::string> line) {
  line.insert(line.begin(), tests::muster_binary());
  Process muster(line);
  muster.end_input();
  const int code = muster.finish();
  return {code, muster.output()};
}

TEST(CommandLine, WithoutArgumentsListsTheCommands) {
  const Outcome said = say({});
  EXPECT_EQ(said.code, 2);
  EXPECT_THAT(said.text, HasSubstr("\nTry it:\n  demo "));
}

TEST(CommandLine, TheHelpDescribesAPager) {
  EXPECT_THAT(say({"--help"}).text, testing::StartsWith("Muster: a pager and incident tool"));
}

TEST(CommandLine, TheHelpOfApplyNamesEverySectionAndAllThatPruneDeletes) {
  const std::string help = say({"apply", "--help"}).text;
  const auto part = [&](const char* from, const char* to) {
    const std::string rest = help.substr(help.find(from));
    return rest.substr(0, rest.find(to));
  };
  const std::string prune = part("--prune", "--strict");
  const std::string sections = part("The file can have", "For example");
  for (const slack::SharedKey& shared : slack::app_hooks().shared_keys) {
    const std::string section(shared.section);
    if (section.empty()) continue;
    EXPECT_THAT(sections, HasSubstr(section));
    EXPECT_EQ(prune.contains(section), shared.is_family()) << section;
  }
}

TEST(CommandLine, AUsageErrorNamesTheCommandToAskForHelp) {
  for (const auto& [line, help] : std::vector<std::pair<std::vector<std::string>, std::string>>{
           {{"dmeo"}, "did you mean \"demo\"?"},
           {{"peers", "lst"}, "did you mean \"list\"? (muster peers --help lists them all)\n"},
           {{"init", "--name", "a", "--cluster", "c", "--dir", "/no", "--slack-listen",
             "127.0.0.1:7100"},
            "cannot share port 7100; choose different ports\n"},
           {{"backup", "--rate", "-1", "--to", "x"}, "--rate: Value -1 not in range"},
           {{"onboard", "users.json"}, "--config or MUSTER_CONFIG; see muster onboard --help"},
           {{"onboard", "-", "--team", "acme"}, "--team: \"acme\" is not a Slack id"},
           {{"personas", "remove", "U1", "", "--data", "x"}, "the emoji is empty"},
           {{"manifest", "--url", "https://a.test/slack/events/"}, "leave out /slack/events"},
           {{"config", "set", "k", "--data", "x"}, "a value or --file is required"},
           {{"bench", "request"}, "did you mean \"requests\"? (muster bench --help lists"},
           {{"bench", "requests", "--runs", "0"}, "see muster bench requests --help\n"},
           {{"serve"}, "see muster serve --help\n"},
           {{"demo", "--foo"}, "see muster demo --help\n"},
           {{"peers", "remove", "b"}, "see muster peers remove --help\n"},
           {{"backup", "--to", "x"}, "see muster backup --help\n"},
           {{"invite", "--letter", "ab", "--data", "x"}, "one letter, a to z; see muster invite"},
           {{"admins", "grant", "al", "--role", "king", "--data", "x"},
            "{reader,responder,scribe,planner,alerts,operator}"}}) {
    const Outcome said = say(line);
    EXPECT_EQ(said.code, 2);
    EXPECT_THAT(said.text, testing::AllOf(testing::StartsWith("muster: "), HasSubstr(help)));
  }
}

// CLI11 refuses an option that has a positional's name, but only from version 2.4 on.
void check_positional_names(const std::string& help) {
  constexpr std::string_view kHeading = "\nPositionals:\n";
  const std::size_t start = help.find(kHeading);
  if (start == std::string::npos) return;
  std::istringstream lines(help.substr(start + kHeading.size()));
  for (std::string line; std::getline(lines, line) && !line.empty();) {
    if (line.find_first_not_of(' ') != 2) continue;
    const std::string name = line.substr(2, line.find(' ', 2) - 2);
    EXPECT_THAT(help, testing::Not(testing::ContainsRegex("\n  (-[^ ]*,)?--" + name + "[ ,\n]")));
  }
}

// Checks the help of `command` and of every subcommand below it.
void check_help_of(const std::vector<std::string>& command) {
  const auto with = [](std::vector<std::string> words, const std::string& last) {
    words.push_back(last);
    return words;
  };
  SCOPED_TRACE(testing::PrintToString(command));
  const Outcome help = say(with(command, "--help"));
  EXPECT_EQ(help.code, 0);
  std::istringstream lines(help.text);
  for (std::string line; std::getline(lines, line);) EXPECT_LE(line.size(), 100U) << line;
  EXPECT_THAT(help.text, testing::Not(testing::ContainsRegex("^[a-z]")));
  check_positional_names(help.text);
  if (!help.text.contains("SUBCOMMAND")) return;

  std::vector<std::string> query = with(command, "");
  query.insert(query.begin(), "__complete");
  std::istringstream offers(say(query).text);
  int subcommands = 0;
  for (std::string line; std::getline(offers, line); ++subcommands) {
    check_help_of(with(command, line.substr(0, line.find('\t'))));
  }
  EXPECT_GT(subcommands, 0);
}

TEST(CommandLine, AllHelpStartsWithASentenceAndFitsAHundredColumns) { check_help_of({}); }

TEST(CommandLine, AnAliasReachesTheSameCommandOrOption) {
  for (const auto& [line, text] : std::vector<std::pair<std::vector<std::string>, std::string>>{
           {{"purge", "--data", "x"}, "see muster forget --help"},
           {{"peers", "suffix", "b", "xy", "--data", "x"}, "a to z; see muster peers letter"},
           {{"invite", "--suffix", "ab", "--data", "x"}, "one letter, a to z; see muster invite"},
           {{"init", "--help"}, "--letter,--suffix"},
           {{"bench", "requests", "--help"}, "--no-baselines"},
           {{"peers", "--help"}, "(alias: suffix)"},
           {{"__complete", "pur"}, "purge\t"},
           {{"__complete", "purge", "--bef"}, "--before\t"}}) {
    EXPECT_THAT(say(line).text, HasSubstr(text));
  }
}

TEST(CommandLine, FailsIfStandardOutputIsAFullDisk) {
  Process shell({"/bin/sh", "-c", tests::muster_binary() + " --version >/dev/full"});
  shell.end_input();
  EXPECT_EQ(shell.finish(), 1);
  EXPECT_THAT(shell.output(), HasSubstr("cannot write to standard output"));
}

}  // namespace
