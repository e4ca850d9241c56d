// Runs the examples of the README and of docs/start/demo.md, as they stand in those files.
//
// A block marked `text` is a session of the demo. Its indented lines are an excerpt of the output
// of the line above them, in which … stands for any text.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <regex>
#include <sstream>
#include <string>
#include <vector>

#include "tests/support/manual.h"
#include "tests/support/places.h"
#include "tests/support/process.h"

namespace {

namespace demo_manual {

using Lines = std::vector<std::string>;

std::vector<Lines> blocks_of(const std::string& page, const std::string& language) {
  std::istringstream text(tests::repository_file(page));
  std::vector<Lines> blocks;
  for (std::string line; std::getline(text, line);) {
    if (line != "```" + language) continue;
    Lines& block = blocks.emplace_back();
    while (std::getline(text, line) && line != "```") block.push_back(line);
  }
  return blocks;
}

// The parts of a line of output that are the same in every run.
Lines fixed_parts_of(const std::string& line) {
  static const std::regex kVarying(std::string(R"(^ +(│ )?| ?… ?| \d\d:\d\d:\d\d|)") +
                                   tests::kPhonesDate);
  Lines parts(std::sregex_token_iterator(line.begin(), line.end(), kVarying, -1), {});
  std::erase(parts, "");
  return parts;
}

// Each answer becomes an `expect`, which also waits for a phone or a channel.
std::string script_of(const Lines& session) {
  std::string script;
  for (const std::string& line : session) {
    if (!line.starts_with(' ')) script += line + "\n";
    if (!line.starts_with("   │ ")) continue;
    for (const std::string& part : fixed_parts_of(line)) script += "expect " + part + "\n";
  }
  return script;
}

testing::AssertionResult is_true_to_the_demo(const Lines& session) {
  tests::Process demo({tests::muster_binary(), "demo"});
  demo.type(script_of(session));
  demo.end_input();
  if (demo.finish() != 0) return testing::AssertionFailure() << demo.output();
  std::size_t at = 0;
  for (const std::string& line : session) {
    for (const std::string& part : fixed_parts_of(line)) {
      at = demo.output().find(part, at);
      if (at == std::string::npos)
        return testing::AssertionFailure() << "no \"" << line << "\" in:\n" << demo.output();
    }
  }
  return testing::AssertionSuccess();
}

void expect_true_sessions(const std::string& page) {
  const std::vector<Lines> sessions = blocks_of(page, "text");
  EXPECT_THAT(sessions, testing::Not(testing::IsEmpty()));
  for (const Lines& session : sessions) EXPECT_TRUE(is_true_to_the_demo(session));
}

TEST(DemoManual, TheReadmeShowsRealSessions) { expect_true_sessions("README.md"); }

TEST(DemoManual, TheDemosPageShowsRealSessions) { expect_true_sessions("docs/start/demo.md"); }

TEST(DemoManual, AWrongAnswerOrRemarkIsFound) {
  EXPECT_FALSE(is_true_to_the_demo({"1> /ir add x", "   │ Added #2"}));
  EXPECT_FALSE(is_true_to_the_demo({"kill 2", "   peer 3 is dead"}));
}

// The programs under test stand in for `./run`, which would build its own.
TEST(DemoManual, TheReadmesScenarioCommandsSucceed) {
  const std::string prelude = R"(ln -s "$1/simulation" "$2"; cd "$2"
    demo() { "$0" demo "$@"; }; simulate() { "$0-sim" "$@"; }; )";
  Lines commands;
  for (const Lines& block : blocks_of("README.md", "sh")) {
    for (const std::string& line : block) {
      if (line.starts_with("./run simulate ") || line.starts_with("./run demo < "))
        commands.push_back(line.substr(line.find(' ')));
    }
  }
  EXPECT_THAT(commands, testing::Not(testing::IsEmpty()));
  for (const std::string& command : commands) {
    const tests::TemporaryFolder folder;
    EXPECT_THAT(tests::checked_output({"/bin/sh", "-c", prelude + command, tests::muster_binary(),
                                       tests::source_dir(), folder.path()}),
                testing::HasSubstr("\nexpect "));
  }
}

}  // namespace demo_manual

}  // namespace
