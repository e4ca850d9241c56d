// How `muster` fits into a shell and a system: default paths, pipes, completion and log rotation.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <csignal>
#include <filesystem>
#include <nlohmann/json.hpp>
#include <sstream>
#include <string>

#include "tests/cluster/cluster.h"

namespace {

using testing::HasSubstr;

// Runs `script` in Bash, with `muster` on the PATH.
std::string bash_output(const std::string& script) {
  const std::string programs = std::filesystem::path(tests::muster_binary()).parent_path();
  return tests::checked_output(
      {"/bin/bash", "-c", "set -euo pipefail; PATH=" + programs + ":$PATH; " + script});
}

// Returns what Bash offers at the end of `words`.
std::string bash_offers(const std::string& words) {
  return bash_output("source <(muster completion bash); COMP_WORDS=(muster " + words +
                     "); COMP_CWORD=$((${#COMP_WORDS[@]} - 1)); _muster; echo ${COMPREPLY[*]}");
}

TEST(ShellCompletion, OffersCommandsOptionsAndChoices) {
  EXPECT_EQ(bash_offers("doc"), "doctor\n");
  EXPECT_EQ(bash_offers("peers dr"), "drain\n");
  EXPECT_EQ(bash_offers("serve --acc"), "--accept-restored\n");
  EXPECT_EQ(bash_offers("bench ''"), "requests replication\n");
  EXPECT_EQ(bash_offers("bench requests --sw"), "--sweep\n");
  EXPECT_EQ(bash_offers("completion ''"), "bash zsh fish\n");
  EXPECT_EQ(bash_offers("admins grant ann --role re"), "reader responder\n");
  EXPECT_EQ(bash_offers("admins grant ann --role = op"), "operator\n");
  EXPECT_EQ(bash_offers("admins grant ann --json --ro"), "--role --routing-key\n");
  EXPECT_EQ(bash_offers("status --config ''"), "\n");  // Bash then offers files.
  EXPECT_EQ(bash_offers("nonsense x"), "\n");
}

class PeerInAShell : public testing::Test {
 protected:
  std::unique_ptr<node::cli::DemoSlack> slack = node::cli::DemoSlack::open().value();
  tests::LocalCluster cluster =
      tests::start_invited({.slack_api_url = slack->url(),
                            .settings = {{"log", {{"file", "peer.log"}, {"format", "json"}}}}});
};

TEST_F(PeerInAShell, IsFoundThroughTheVariableAndReadsPipes) {
  const std::string in_peer =
      "cd " + cluster[1].folder().string() + "; export MUSTER_CONFIG=config.json; ";
  const auto name_in = [](const std::string& json) { return nlohmann::json::parse(json)["name"]; };
  EXPECT_EQ(name_in(bash_output(in_peer + "muster status --json")), "a");
  EXPECT_EQ(name_in(bash_output(in_peer + "muster status --json --config ../b/config.json")), "b");
  EXPECT_EQ(name_in(bash_output(in_peer + "muster status --json --data ../c/store")), "c");
  EXPECT_EQ(name_in(bash_output(in_peer + "muster status --json --token-file - --address " +
                                "$(<../b/store/admin.address) < ../b/store/reader.token")),
            "b");
  ASSERT_TRUE(tests::poll_until(
      [&] { return tests::send_balanced(cluster, 1, "C1", "add rotate the logs"); }));
  EXPECT_THAT(bash_output(in_peer + "muster export | tee copy | muster import - && cat copy"),
              HasSubstr("rotate the logs"));
  EXPECT_THAT(bash_output(in_peer + "echo '[5]' | muster config set k --file -"),
              testing::StartsWith("[5]\n"));
  EXPECT_THAT(bash_output(in_peer + "muster backup --to - | gzip | muster restore - --data x || :"),
              HasSubstr("standard input is compressed"));
  EXPECT_THAT(bash_output(in_peer + "muster serve || true"), HasSubstr("is already open"));
}

TEST_F(PeerInAShell, WritesJsonAndReopensItsLogOnSigusr1) {
  const std::string log = cluster[1].file("peer.log");
  std::filesystem::rename(log, log + ".old");
  ASSERT_EQ(::kill(cluster[1].pid(), SIGUSR1), 0);
  ASSERT_TRUE(tests::poll_until([&] {
    const auto file = node::read_text_file(log);
    return file && file->text.contains("reopened the log");
  }));
  EXPECT_TRUE(tests::poll_until(
      [&] { return tests::send_balanced(cluster, 1, "C1", "add still serving"); }));

  const std::string rotated = node::read_text_file(log + ".old").value().text;
  EXPECT_THAT(rotated, HasSubstr(R"("level":"info","message":"listening: a of )"));
  std::istringstream lines(rotated);
  for (std::string line; std::getline(lines, line);) {
    EXPECT_TRUE(nlohmann::json::parse(line).contains("time")) << line;
  }
}

}  // namespace
