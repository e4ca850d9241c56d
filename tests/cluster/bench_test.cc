// `muster bench` end to end. These tests check that each figure is measured, never its size.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <fstream>
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "tests/support/places.h"
#include "tests/support/process.h"

namespace {

using nlohmann::json;
using tests::Process;
using tests::TemporaryFolder;

constexpr std::chrono::minutes kMeasuring{10};  // Enough to fill stores on a slow disk.

json measured(std::vector<std::string> arguments) {
  const TemporaryFolder folder;
  std::vector<std::string> command = {
      tests::muster_binary(), "bench", "replication", "--json", "--dir", folder.path().string()};
  command.insert(command.end(), arguments.begin(), arguments.end());
  Process process(command);
  process.end_input();
  const int code = process.finish(kMeasuring);
  if (process.output().contains("is in memory")) return {};
  EXPECT_EQ(code, 0) << process.output();
  EXPECT_TRUE(std::filesystem::is_empty(folder.path()));
  EXPECT_TRUE(tests::await_no_process_with(folder.path().string()));
  // The JSON follows the progress messages.
  const std::size_t begin = process.output().find('{');
  return json::parse(process.output().substr(std::min(begin, process.output().size())), nullptr,
                     false);
}

TEST(BenchReplication, ReportsEveryFigureForThreePeers) {
  const TemporaryFolder other;
  const json figures =
      measured({"--peers", "3", "--writes", "5", "--idle-seconds", "0", "--no-serf", "--channels",
                "50", "--other-disk", other.path().string()});
  if (figures.is_null()) GTEST_SKIP() << "there is no disk beneath the temporary folder";
  ASSERT_TRUE(figures.is_object());
  EXPECT_EQ(figures["peers"], 3);
  EXPECT_GT(figures["fdatasync_per_second"], 0);
  EXPECT_EQ(figures["write"]["writes"], 5);
  EXPECT_EQ(figures["write"]["missed"], 0);
  EXPECT_GT(figures["write"]["p50_ms"], 0);
  EXPECT_GE(figures["write"]["max_ms"], figures["write"]["p50_ms"]);
  EXPECT_GE(figures["copies"]["per_node_and_update"], 1);
  EXPECT_TRUE(figures["idle"].is_null());
  EXPECT_GT(figures["crash"]["all_s"], 0);
  EXPECT_EQ(figures["crash"]["unseen"], 0);
  EXPECT_EQ(figures["false_deaths"], 0);
  EXPECT_EQ(figures["revoke"]["open"], 0);
  EXPECT_TRUE(figures["serf"].is_null());
  const json& repair = figures["repair"];
  EXPECT_EQ(repair["channels"], 50);
  for (const char* name : {"restart_s", "fill_s", "live_p99_alone_ms", "live_p99_during_ms",
                           "rss_anon_mib", "rss_anon_filled_mib", "empty_octets",
                           "differing_octets", "bare_differing_octets", "bare_differ_octets"}) {
    EXPECT_GT(repair[name], 0) << name;
  }
  EXPECT_GT(repair["other_disk"]["live_p99_during_ms"], 0);
  EXPECT_TRUE(std::filesystem::is_empty(other.path()));
}

TEST(BenchReplication, ReportsAnUnusableSerfProgram) {
  const json figures =
      measured({"--peers", "2", "--writes", "2", "--idle-seconds", "0", "--serf", "/bin/false"});
  if (figures.is_null()) GTEST_SKIP() << "there is no disk beneath the temporary folder";
  EXPECT_THAT(figures["serf"]["absent"].get<std::string>(), testing::HasSubstr("ended"));
}

// A renamed copy of the server, in a directory of its own.
class BenchLauncher : public testing::Test {
 protected:
  BenchLauncher() { std::filesystem::copy_file(tests::muster_binary(), server); }

  int run(std::vector<std::string> words) {
    words.insert(words.begin(), server);
    Process process(words);
    process.end_input();
    const int code = process.finish(kMeasuring);
    output = process.output();
    return code;
  }

  const TemporaryFolder folder;
  const std::string server = folder.path() / "renamed";
  const std::string bench = folder.path() / "muster-bench";
  std::string output;
};

TEST_F(BenchLauncher, MeasuresTheServerThatWasRun) {
  const std::filesystem::path built = tests::muster_binary();
  std::filesystem::copy_file(built.parent_path() / "muster-bench", bench);
  const int code =
      run({"bench", "requests", "--json", "--seconds", "0.1", "--runs", "1", "--connections", "1",
           "--channels", "4", "--no-anchors", "--dir", folder.path().string()});
  if (output.contains("is in memory")) GTEST_SKIP() << "there is no disk";
  EXPECT_EQ(code, 0) << output;
  EXPECT_THAT(output, testing::HasSubstr("cpu_us_per_request"));
}

TEST_F(BenchLauncher, NamesTheProgramThatIsMissing) {
  if (std::filesystem::exists("/usr/bin/muster-bench")) GTEST_SKIP() << "the package is installed";
  EXPECT_EQ(run({"bench", "requests"}), 2);
  EXPECT_THAT(output, testing::HasSubstr("muster-bench, which is not in " + folder.path().string() +
                                         " or /usr/bin; "));
  EXPECT_EQ(run({"__complete", "bench"}), 0);
  EXPECT_THAT(output, testing::StartsWith("bench\t"));
}

TEST_F(BenchLauncher, ExplainsWhyTheProgramCannotRun) {
  std::ofstream(bench) << "not executable";
  EXPECT_EQ(run({"bench", "--help"}), 2);
  EXPECT_EQ(output, "muster: cannot run " + bench + ": Permission denied\n");
}

}  // namespace
