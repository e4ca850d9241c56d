// What `muster` says to a line that is wrong, and to one that asks for help.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <sstream>
#include <string>
#include <vector>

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

TEST(CommandLine, NothingAtAllShowsWhatThereIs) {
  const Outcome said = say({});
  EXPECT_EQ(said.code, 2);
  EXPECT_THAT(said.text, HasSubstr("\nTry it:\n  demo "));
}

TEST(CommandLine, AWrongLineNamesTheCommandWhoseHelpItNeeds) {
  for (const auto& [line, help] : std::vector<std::pair<std::vector<std::string>, std::string>>{
           {{"dmeo"}, "did you mean \"demo\"?"},
           {{"peers", "lst"}, "did you mean \"list\"? (muster peers --help lists them all)\n"},
           {{"init", "--name", "a", "--cluster", "c", "--dir", "/no", "--slack-listen",
             "127.0.0.1:7100"},
            "at one port, 7100: choose others\n"},
           {{"backup", "--rate", "-1", "--to", "x"}, "--rate: Value -1 not in range 0 to"},
           {{"onboard", "users.json"}, "--address is required; see muster onboard --help"},
           {{"onboard", "-", "--team", "acme"}, "--team: \"acme\" is not a Slack id"},
           {{"personas", "remove", "U1", "", "--data", "x"}, "the emoji is empty"},
           {{"serve"}, "see muster serve --help\n"},
           {{"demo", "--foo"}, "see muster demo --help\n"},
           {{"peers", "remove", "b"}, "see muster peers remove --help\n"},
           {{"backup", "--to", "x"}, "see muster backup --help\n"},
           {{"invite", "--letter", "ab", "--data", "x"}, "one letter, a to z; see muster invite"},
           {{"admins", "grant", "al", "--role", "king", "--data", "x"},
            "{reader,responder,alerts,operator}"}}) {
    const Outcome said = say(line);
    EXPECT_EQ(said.code, 2);
    EXPECT_THAT(said.text, testing::AllOf(testing::StartsWith("muster: "), HasSubstr(help)));
  }
}

TEST(CommandLine, HelpFitsAHundredColumns) {
  for (const char* command :
       {"admins",  "backup", "bench",    "config",  "demo",   "doctor", "events",
        "export",  "forget", "import",   "init",    "invite", "join",   "manifest",
        "onboard", "peers",  "personas", "restore", "serve",  "slack",  "status"}) {
    const Outcome said = say({command, "--help"});
    EXPECT_EQ(said.code, 0);
    std::istringstream lines(said.text);
    for (std::string line; std::getline(lines, line);) EXPECT_LE(line.size(), 100U) << line;
  }
}

TEST(CommandLine, AFullDiskBehindStandardOutputIsAFailure) {
  Process shell({"/bin/sh", "-c", tests::muster_binary() + " --version >/dev/full"});
  shell.end_input();
  EXPECT_EQ(shell.finish(), 1);
  EXPECT_THAT(shell.output(), HasSubstr("standard output takes no more"));
}

}  // namespace
