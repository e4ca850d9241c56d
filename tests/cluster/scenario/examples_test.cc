// Scenarios on real processes, compared with their simulated runs.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <atomic>
#include <filesystem>
#include <fstream>
#include <regex>

#include "tests/cluster/cluster.h"
#include "tests/support/manual.h"

namespace {

namespace examples {

using testing::HasSubstr;

std::filesystem::path example_folder() { return tests::source_dir() + "/simulation/examples"; }

std::string run_in_demo(const std::string& file, int code) {
  tests::Process demo({"/bin/sh", "-c", R"(exec "$0" demo < "$1")", tests::muster_binary(), file});
  EXPECT_EQ(demo.finish(), code) << demo.output();
  return demo.output();
}

// Removes what surrounds the transcript, which begins with a comment, and its ids and times.
std::string comparable(const std::string& output) {
  static const std::regex kVarying(std::string(tests::kPhonesDate) +
                                   R"(|\d\d:\d\d:\d\d|new[0-9a-f]{16}|All peers have stopped.\n)");
  return std::regex_replace(output.substr(std::min(output.size(), output.find("# "))), kVarying,
                            "");
}

void expect_same_transcript(const std::string& file) {
  const std::string simulated =
      tests::checked_output({tests::muster_binary() + "-sim", "--scenario", file});
  EXPECT_THAT(comparable(simulated), HasSubstr("\nexpect "));
  EXPECT_EQ(comparable(run_in_demo(file, 0)), comparable(simulated));
}

std::vector<std::string> examples_for_both() {
  std::set<std::string> names;
  for (const auto& entry : std::filesystem::directory_iterator(example_folder())) {
    if (entry.path().extension() == ".txt") names.insert(entry.path().stem());
  }
  names.erase("night");
  return {names.begin(), names.end()};
}

class ScenarioExample : public testing::TestWithParam<std::string> {};

TEST_P(ScenarioExample, HasTheSameTranscriptOnBothBackEnds) {
  expect_same_transcript(example_folder() / (GetParam() + ".txt"));
}

INSTANTIATE_TEST_SUITE_P(Each, ScenarioExample, testing::ValuesIn(examples_for_both()),
                         [](const auto& info) {
                           return std::regex_replace(info.param, std::regex("-"), "_");
                         });

TEST(RealScenario, AnOperatorChangesASettingAndDrainsAPeer) {
  expect_same_transcript(example_folder() / "operators/drain.txt");
}

TEST(RealScenario, ASecondProviderWakesSomeoneWhenASiteAndTheFirstAreDown) {
  EXPECT_THAT(run_in_demo(example_folder() / "operators/site-and-provider.txt", 0),
              HasSubstr("mei was woken by pushover"));
}

TEST(RealScenario, RefusesByNameWhatNeedsVirtualTime) {
  EXPECT_THAT(run_in_demo(example_folder() / "night.txt", 1),
              HasSubstr("failed: begin needs virtual time"));
  tests::Process demo({tests::muster_binary(), "demo"});
  demo.type("sleep 2h\n");
  EXPECT_EQ(demo.finish(), 1);
  EXPECT_THAT(demo.output(), HasSubstr("more than 10 minutes needs virtual time"));
}

TEST(RealScenario, StartsAgainIfTheNumberOfPeersComesLate) {
  tests::Process demo({tests::muster_binary(), "demo"});
  ASSERT_TRUE(demo.read_until("in a browser")) << demo.output();
  demo.type("peers 4\n4> /ir add x\nexpect Added #1\nclock 4 +1m\n");
  EXPECT_EQ(demo.finish(), 1);
  EXPECT_THAT(demo.output(), HasSubstr("line 4: clock 4 +1m\n  failed: clock needs virtual time"));
}

TEST(RealScenario, AKeptFolderTakesAlertsAgainButNoSettings) {
  const tests::TemporaryFolder folder;
  for (int run = 0; run < 2; ++run) {
    tests::Process demo({tests::muster_binary(), "demo", "--dir", folder.path()});
    demo.type("peers 1\nalert Disk service=checkout\napply own.yaml\n");
    EXPECT_EQ(demo.finish(), 1);
    EXPECT_THAT(demo.output(), HasSubstr("apply does not work with --dir"));
  }
}

TEST(RealScenario, ADiskCanFillWhileItsPeerIsFrozen) {
  tests::Process demo({tests::muster_binary(), "demo"});
  demo.type("peers 1\nfreeze 1\ndisk 1 full\nthaw 1\n/ir add x\nexpect cannot store\nquit\n");
  EXPECT_EQ(demo.finish(), 0) << demo.output();
}

TEST(RealScenario, NoMessageReachesAnAddressOfTheAppliedFile) {
  std::atomic<int> requests = 0;
  const auto outside = node::cli::DemoSlack::open().value();
  outside->filter_requests([&](const node::HttpRequest&) { return ++requests > 0; });
  const tests::TemporaryFolder folder;
  std::ofstream(folder.path() / "own.yaml")
      << "rooms: {noc: {discord: '" << outside->url() << R"('}}
people: {ann: {email: ann@example.com}}
policies: {db: {steps: [{notify: [{person: ann}, {room: noc}, {pagerduty: shop}]}]}}
services: {db: {policy: db}}
)";
  std::ofstream(folder.path() / "own.txt") << R"(# Own settings.
peers 1
apply own.yaml
alert DiskFull service=db
phones
expect room noc was notified
expect ann was woken by email
expect pagerduty-shop was woken
)";
  expect_same_transcript(folder.path() / "own.txt");
  EXPECT_EQ(requests, 0);
}

}  // namespace examples

}  // namespace
