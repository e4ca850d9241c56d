// The scenarios for the promises of docs/design/consistency.md and docs/reference/alert-life.md.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>

#include "tests/support/places.h"
#include "tests/support/process.h"

namespace {

void run_examples_in(const std::string& folder) {
  std::size_t count = 0;
  for (const auto& file : std::filesystem::directory_iterator(tests::source_dir() +
                                                              "/simulation/examples/" + folder)) {
    if (file.path().extension() != ".txt") continue;
    tests::Process run({tests::muster_binary() + "-sim", "--scenario", file.path()});
    EXPECT_EQ(run.finish(), 0) << file.path() << '\n' << run.output();
    EXPECT_THAT(run.output(), testing::HasSubstr("\nexpect")) << file.path();
    ++count;
  }
  EXPECT_GT(count, 0);
}

TEST(PartitionExamples, AllPass) { run_examples_in("partitions"); }

TEST(PartitionExamples, AreJudgedRightlyByTheComparison) {
  for (const std::string name :
       {"cut-off-page", "file-applied-again", "playbook-matched-for-a-while",
        "unseen-incident-page", "unseen-page"}) {
    tests::Process run({tests::muster_binary() + "-sim", "--compare", "--scenario",
                        tests::source_dir() + "/simulation/examples/partitions/" + name + ".txt"});
    EXPECT_EQ(run.finish(), 0) << name << '\n' << run.output();
  }
}

TEST(SelfAlertExamples, AllPass) { run_examples_in("self-alerts"); }

TEST(OperatorExamples, AllPass) { run_examples_in("operators"); }

TEST(PagingExamples, AllPass) { run_examples_in("paging"); }

}  // namespace
