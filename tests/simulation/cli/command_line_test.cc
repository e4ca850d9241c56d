// Runs muster-sim as a process, and checks its exit codes, output, files and handling of Ctrl-C.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <signal.h>

#include <filesystem>
#include <fstream>
#include <iterator>

#include "simulation/core/checks.h"
#include "simulation/plan/options.h"
#include "tests/support/places.h"
#include "tests/support/process.h"

namespace {

using testing::ContainsRegex;
using testing::HasSubstr;
using testing::Not;

constexpr int kValid = 0;
constexpr int kInvalid = 1;
constexpr int kUnknown = 2;

// The build puts muster-sim in the parent of this program's folder.
std::string program() {
  return std::filesystem::read_symlink("/proc/self/exe").parent_path().parent_path() / "muster-sim";
}

struct Ended {
  int code = 0;
  std::string output;
};

Ended ran(std::vector<std::string> arguments) {
  arguments.insert(arguments.begin(), program());
  tests::Process process(arguments);
  process.end_input();
  const int code = process.finish();
  return {code, process.output()};
}

class CommandLine : public testing::Test {
 protected:
  void SetUp() override {
    if (!std::filesystem::exists(program())) GTEST_SKIP() << "muster-sim is not built here";
  }

  // Writes a plan that always fails: one command is delivered long after the plan has ended.
  std::string failing_plan() {
    const std::string path = folder_.path() / "plan.txt";
    std::ofstream(path) << "options seed=3 nodes=2 length_us=5000000 faults=none\n"
                           "0:01.000000 command user=U1 channel=C1 to=a text=add disk full\n"
                           "0:02.000000 command user=U1 channel=C1 to=b@3:00.000000 text=list\n";
    return path;
  }

  [[nodiscard]] std::string in_folder(const std::string& name) const {
    return folder_.path() / name;
  }

  // Writes a script that wraps a worker.
  std::string script(const std::string& line) {
    const std::string path = folder_.path() / "script";
    std::ofstream(path) << "#!/bin/sh\n" << line << "\n";
    std::filesystem::permissions(path, std::filesystem::perms::owner_all);
    return path;
  }

  static std::string content_of(const std::string& path) {
    std::ifstream file(path);
    return {std::istreambuf_iterator<char>(file), {}};
  }

 private:
  tests::TemporaryFolder folder_;
};

TEST_F(CommandLine, RunsOneSeedAndPrintsASummary) {
  const Ended run = ran({"--seed", "7", "--minutes", "0.5"});
  EXPECT_EQ(run.code, kValid) << run.output;
  EXPECT_THAT(run.output, HasSubstr("seed=7 nodes=5"));
  EXPECT_THAT(run.output, HasSubstr("seed 7: 5 nodes for "));
  EXPECT_THAT(run.output, HasSubstr("1 seed, 0 failed"));
}

TEST_F(CommandLine, ListsUnreachedCoveragePointsAndFails) {
  const Ended run =
      ran({"--seed", "7", "--minutes", "0.5", "--faults", "none", "--every-coverage-point"});
  EXPECT_EQ(run.code, kInvalid) << run.output;
  EXPECT_THAT(run.output, HasSubstr("never reached: a node crashed within a batch\n"));
  EXPECT_THAT(run.output, Not(HasSubstr("never reached: a command was answered\n")));
}

TEST_F(CommandLine, RunsOnTheProductionStore) {
  const Ended run = ran({"--seeds", "2", "--minutes", "0.5", "--store", "lmdb", "--twice"});
  EXPECT_EQ(run.code, kValid) << run.output;
  EXPECT_THAT(run.output, HasSubstr("2 seeds, 0 failed"));
}

TEST_F(CommandLine, AcceptsAnEqualRunOfAnotherBuild) {
  const std::string other = in_folder("another-build");
  std::filesystem::copy_file(program(), other);
  const Ended run = ran({"--seeds", "2", "--minutes", "0.5", "--against", other});
  EXPECT_EQ(run.code, kValid) << run.output;
  EXPECT_THAT(run.output, HasSubstr("2 seeds, 0 failed"));
}

TEST_F(CommandLine, FailsIfAnotherBuildDiffers) {
  const std::string other =
      script("exec " + program() + R"( --worker | sed -u 's/"digest":[0-9]*/"digest":7/')");
  const Ended run = ran({"--seed", "3", "--minutes", "0.5", "--against", other});
  EXPECT_EQ(run.code, kInvalid);
  EXPECT_THAT(run.output, HasSubstr("[run-is-deterministic]"));
}

TEST_F(CommandLine, ABuildOfAnotherCommitIsNotCompared) {
  const std::string other =
      script("exec sed -u 's/\"commit\":\"/&of-old-/' | " + program() + " --worker");
  const Ended run = ran({"--seeds", "3", "--all", "--minutes", "0.5", "--against", other});
  EXPECT_EQ(run.code, kUnknown);
  EXPECT_THAT(run.output, HasSubstr("it is of another commit"));
}

TEST_F(CommandLine, RejectsInvalidArgumentsWithExitCodeTwo) {
  const std::vector<std::vector<std::string>> refused{
      {"--no-such-option"},
      {"--seeds", "0"},
      {"--minutes", "nan"},
      {"--hours", "nan"},
      {"--nodes", "99"},
      {"--faults", "rain"},
      {"--store", "paper"},
      {"--replay", in_folder("plan.txt"), "--store", "lmdb"},
      {"--replay", "/no/such/file"},
      {"--for", "soon"},
      {"--html", "/no/such/folder/run.html"},
      {"--html", in_folder("run.html"), "--seeds", "2"},
      {"--seeds", "2", "--for", "1m"},
      {"--replay", in_folder("plan.txt"), "--nodes", "3"},
      {"--shrink", "--json"},
      {"--plan", "--twice"},
      {"--plan", "--coverage"},
      {"--all-features", "--store", "memory"},
      {"--replay-bugs", in_folder(""), "--every-check"},
      {"--against", "/etc/passwd"},
      {"--inject", "no-such-bug"},
      {"--inject", "canary", "--shrink", "--test", in_folder("some_test.cc")},
      {"--seed", "-1"},
      {"--replay", in_folder("")},
      {"--test", in_folder("some_test.cc")}};
  for (const auto& arguments : refused) {
    const Ended run = ran(arguments);
    EXPECT_EQ(run.code, kUnknown) << arguments.front() << "\n" << run.output;
    EXPECT_FALSE(run.output.empty()) << arguments.front();
  }
}

TEST_F(CommandLine, ItsHelpIsAboutScenarios) {
  EXPECT_THAT(ran({"--help"}).output,
              testing::AllOf(testing::HasSubstr("muster rehearse"),
                             testing::HasSubstr("--scenario"), testing::HasSubstr("--help-all"),
                             testing::Not(testing::HasSubstr("--inject"))));
}

TEST_F(CommandLine, ItsFullHelpNamesEveryFault) {
  const std::string help = ran({"--help-all"}).output;
  for (const simulation::FaultInfo& info : simulation::all_faults()) {
    EXPECT_THAT(help, ContainsRegex("[ :]" + std::string(info.name) + "[ .,\n]")) << info.name;
  }
}

TEST_F(CommandLine, LeavesNoEmptyOutputFile) {
  const std::string page = in_folder("run.html");
  EXPECT_EQ(ran({"--html", page, "--test", in_folder("some_test.cc")}).code, kUnknown);
  EXPECT_FALSE(std::filesystem::exists(page));
  const Ended run = ran({"--shrink", "--test", in_folder("some_test.cc"), "--minutes", "0.1"});
  EXPECT_EQ(run.code, kValid) << run.output;
  EXPECT_FALSE(std::filesystem::exists(in_folder("some_test.cc")));
}

TEST_F(CommandLine, ListsInjectedBugsAndNamesTheBuildThatHasThem) {
  EXPECT_THAT(ran({"--list-bugs"}).output, HasSubstr("canary (node): changes are answered"));
  const Ended run = ran({"--inject", "canary", "--seed", "1", "--minutes", "1"});
#ifdef MUSTER_PLANTED
  EXPECT_EQ(run.code, kInvalid) << run.output;
  EXPECT_THAT(run.output, HasSubstr(" --minutes 1 --inject canary\n"));
#else
  EXPECT_EQ(run.code, kUnknown) << run.output;
  EXPECT_THAT(run.output, HasSubstr("./run build planted"));
#endif
}

TEST_F(CommandLine, CountsEachCheckAndFailsOnRequestIfOneNeverRan) {
  const Ended json = ran({"--minutes", "0.2", "--faults", "none", "--json"});
  EXPECT_THAT(json.output,
              testing::ContainsRegex(R"("acknowledged-push-is-stored":."excused":0,"ran":[1-9])"));
  const Ended run = ran({"--minutes", "0.2", "--faults", "none", "--every-check"});
  EXPECT_EQ(run.code, kInvalid) << run.output;
  EXPECT_THAT(run.output, HasSubstr("never ran: due-page-is-sent\n"));
  EXPECT_THAT(run.output, Not(HasSubstr("never ran: acknowledged-push-is-stored")));
}

#ifdef MUSTER_PLANTED
TEST_F(CommandLine, SavesAPlanThatFindsABugAndNoticesWhenItNoLongerDoes) {
  const std::string folder = in_folder("");
  const std::vector<std::string> replay{"--replay-bugs", folder, "--inject", "canary"};
  EXPECT_EQ(ran(replay).code, kInvalid);  // There is no plan yet.
  const Ended saved = ran({"--bug-table", "--inject", "canary", "--minutes", "0.1", "--save-plans",
                           folder, "--shrink-for", "1s"});
  ASSERT_EQ(saved.code, kValid) << saved.output;
  EXPECT_EQ(ran(replay).code, kValid);
  std::ofstream(in_folder("canary.plan"))
      << "\xEF\xBB\xBF# check: dot-is-unique \r\noptions nodes=1 length_us=1000000 faults=none\r\n";
  const Ended missed = ran(replay);
  EXPECT_EQ(missed.code, kInvalid);
  EXPECT_THAT(missed.output, HasSubstr("no longer makes dot-is-unique fail"));
}
#endif

TEST_F(CommandLine, EndsAFailingPlanWithExitCodeOneAndTheLineThatReplaysIt) {
  const std::string plan = failing_plan();
  const Ended run = ran({"--replay", plan});
  EXPECT_EQ(run.code, kInvalid) << run.output;
  EXPECT_THAT(run.output, HasSubstr("[commands-end] (seed 3, commit "));
  EXPECT_THAT(run.output, HasSubstr("see it again: " + program() + " --replay " + plan + "\n"));
}

TEST_F(CommandLine, DrawsAFailingPlanIntoAPage) {
  const Ended run = ran({"--replay", failing_plan(), "--html", in_folder("run.html")});
  EXPECT_EQ(run.code, kInvalid) << run.output;
  EXPECT_THAT(run.output, HasSubstr("drawn in " + in_folder("run.html")));
  const std::string page = content_of(in_folder("run.html"));
  EXPECT_THAT(
      page, HasSubstr(std::string(simulation::info_of(simulation::Check::kCommandsEnd).property)));
  EXPECT_THAT(page, HasSubstr("</html>"));
}

TEST_F(CommandLine, ShrinksAFailingPlanIntoAStoryAPlanATestAndAPage) {
  const Ended run = ran({"--replay", failing_plan(), "--shrink", "--test",
                         in_folder("late_test.cc"), "--html", in_folder("run.html")});
  EXPECT_EQ(run.code, kInvalid) << run.output;
  EXPECT_THAT(run.output, HasSubstr("# From 2 commands and 0 faults to 1 and 0"));
  EXPECT_THAT(run.output, HasSubstr("types \"/ir list\""));
  EXPECT_THAT(run.output, Not(HasSubstr("disk full")));
  EXPECT_THAT(content_of(in_folder("late_test.cc")), HasSubstr("TEST(Shrunk, Seed3CommandsEnd"));
  EXPECT_THAT(content_of(in_folder("run.html")), HasSubstr("</html>"));
}

TEST_F(CommandLine, PrintsTotalsWhenInterrupted) {
  for (const int signal : {SIGINT, SIGTERM}) {
    tests::Process process(
        {program(), "--for", "10m", "--minutes", "0.2", "--jobs", "1", "--json"});
    ASSERT_TRUE(process.read_until("}\n")) << process.output();
    process.signal(signal);
    EXPECT_EQ(process.finish(), kValid) << process.output();
    EXPECT_THAT(process.output(), HasSubstr(", 0 failed, "));
  }
}

// An interrupted campaign must not count as a pass for all its seeds.
TEST_F(CommandLine, DoesNotPassIfInterruptedBeforeTheLastSeed) {
  tests::Process process(
      {program(), "--seeds", "100000", "--minutes", "0.2", "--jobs", "1", "--json"});
  ASSERT_TRUE(process.read_until("}\n")) << process.output();
  process.signal(SIGTERM);
  EXPECT_EQ(process.finish(), kUnknown) << process.output();
}

TEST_F(CommandLine, ALongRunTellsItsStoryAndRefusesWhatDoesNotApply) {
#ifdef MUSTER_PLANTED
  const std::string story =
      tests::source_dir() + "/tests/simulation/long_run/injected/mute-ends.snooze-never-ends.yaml";
  const Ended failed =
      ran({"--story", story, "--inject", "snooze-never-ends", "--only", "mute-ends"});
  EXPECT_EQ(failed.code, kInvalid);
  EXPECT_THAT(failed.output, HasSubstr("  mute-ends: Disk is broken"));
  EXPECT_EQ(ran({"--story", story, "--inject", "snooze-never-ends", "--except",
                 "mute-ends,reason-is-true,chain-begins-again,escalation-reaches-everyone"})
                .code,
            kValid);
#endif
  const Ended seeds = ran({"--days", "1", "--seeds", "3", "--only", "answer-holds,mute-ends"});
  EXPECT_EQ(seeds.code, kValid);
  EXPECT_THAT(seeds.output, HasSubstr("3 seeds of 1 day, 0 failed. 0 of 2 checks failed."));
  for (const auto& [arguments, error] :
       std::vector<std::pair<std::vector<std::string>, std::string>>{
           {{"--days", "1", "--minutes", "3"}, "--minutes does not apply to the long simulation"},
           {{"--only", "mute-ends"}, "--only needs --days or --story"},
           {{"--days", "1", "--only", "mute"}, "the checks are urgent-alert-has-a-route,"}}) {
    const Ended refused = ran(arguments);
    EXPECT_EQ(refused.code, kUnknown);
    EXPECT_THAT(refused.output, HasSubstr(error));
  }
}

}  // namespace
