// `muster doctor` and `muster status` on three real peers, with faults that affect the cluster.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstddef>
#include <memory>
#include <nlohmann/json.hpp>
#include <string>

#include "node/demo/prompt/slack.h"
#include "node/os/text_file.h"
#include "tests/cluster/cluster.h"
#include "tests/cluster/persona/driver.h"
#include "tests/support/places.h"

namespace {

using testing::AllOf;
using testing::HasSubstr;
using testing::Not;

struct DoctorOnACluster : testing::Test {
  DoctorOnACluster() { tests::await_convergence(cluster); }

  // Returns the report. Expects the exit code `code`.
  std::string doctor(int peer, int code) const {
    return tests::run_muster({"doctor", "--config", cluster[peer].config()}, code);
  }

  void operate(const std::string& verb, const std::string& name) const {
    tests::run_muster({"peers", verb, name, "--config", cluster[1].config(), "--operator-key",
                       cluster[1].file("../operator/operator.key")});
  }

  void await_in_status(int peer, const char* pointer, const nlohmann::json& value) const {
    tests::await(cluster, pointer, [&] {
      const nlohmann::json status = cluster[peer].admin().ask("GET", "/status").value();
      return status.value(nlohmann::json::json_pointer(pointer), nlohmann::json()) == value;
    });
  }

  // Returns the previous secret.
  std::string replace_cluster_secret(int peer, const std::string& secret) const {
    const std::string file = cluster[peer].file("cluster-secret");
    std::string previous = node::read_text_file(file).value().text;
    node::replace_file(file, secret).value();
    return previous;
  }

  std::unique_ptr<node::cli::DemoSlack> slack = node::cli::DemoSlack::open().value();
  tests::LocalCluster cluster = tests::start_with_oauth(*slack);
};

TEST_F(DoctorOnACluster, ReportsDrainedAndUnreachablePeers) {
  operate("drain", "b");
  EXPECT_THAT(doctor(1, 0), AllOf(HasSubstr("Note: drained-peer"), HasSubstr("Peer b ")));
  EXPECT_THAT(tests::run_muster({"status", "--config", cluster[1].config()}),
              AllOf(HasSubstr("Peer b is drained"), HasSubstr("  drained  ")));
  await_in_status(1, "/peers/0/member_state", "draining");

  operate("drain", "a");
  EXPECT_THAT(doctor(1, 0), AllOf(HasSubstr("NOT READY (draining)"), HasSubstr("Note: draining")));
  operate("drain", "c");
  EXPECT_THAT(doctor(1, 1), HasSubstr("Problem: no-active-peer"));

  operate("activate", "a");
  cluster[2].kill();
  cluster[3].kill();
  tests::await(cluster, "both links to close", [&] { return tests::converged(cluster, {1}); });
  EXPECT_THAT(doctor(1, 1), AllOf(HasSubstr("peers-unreachable"), HasSubstr("any other peer"),
                                  HasSubstr("peers.seeds"), Not(HasSubstr("no-active-peer"))));
}

TEST_F(DoctorOnACluster, ListsTheProblemsAndTheWorkOfAnotherPeerUntilItIsRemoved) {
  const std::string first = cluster[1].config();
  const auto await_in_doctor = [&](int code, const std::string& text) {
    tests::await(cluster, text, [&] { return tests::count_of(doctor(1, code), text) > 0; });
  };
  ASSERT_TRUE(cluster[3].stop());
  auto config = nlohmann::json::parse(node::read_text_file(cluster[3].config()).value().text);
  config["status"]["listen"] = "127.0.0.1:0";
  node::replace_file(cluster[3].config(), config.dump()).value();
  cluster[3].start().value();
  tests::await_convergence(cluster);
  node::replace_file(cluster[3].config(), "{").value();
  await_in_doctor(0, "Problem: failed-reload");
  EXPECT_THAT(tests::run_muster({"doctor", "--cluster", "--config", first}, 1),
              AllOf(HasSubstr("found on other peers"), HasSubstr("On: c (for "),
                    HasSubstr("Only c serves the status page")));
  auto report = nlohmann::json::parse(tests::run_muster({"doctor", "--json", "--config", first}));
  EXPECT_EQ(report["healthy"], true);
  EXPECT_EQ(report["cluster_healthy"], false);
  EXPECT_THAT(report["findings"].dump(), Not(HasSubstr("failed-reload")));
  EXPECT_THAT(tests::run_muster({"peers", "list", "--config", first}),
              testing::ContainsRegex("linked +[0-9.]+ +[0-9.]+ .iB +<?[0-9]+ ms"));

  cluster[3].kill();
  tests::await_convergence(cluster, {1, 2});
  await_in_doctor(1, "On: c (OLD: ");
  const auto removal = [&](const std::string& flag) {
    return std::vector<std::string>{"peers",
                                    "remove",
                                    "c",
                                    "--force",
                                    flag,
                                    "--config",
                                    first,
                                    "--operator-key",
                                    cluster[1].file("../operator/operator.key")};
  };
  EXPECT_THAT(tests::run_muster(removal("--dry-run")), HasSubstr("It serves the status page."));
  EXPECT_THAT(tests::run_muster(removal("--json"), 1),
              AllOf(HasSubstr("It serves the status page."), HasSubstr("--yes")));
  std::vector<std::string> at_a_terminal = removal("--json");
  at_a_terminal.insert(at_a_terminal.begin(), tests::muster_binary());
  tests::Process declined(at_a_terminal, tests::Process::Input::kTerminal);
  ASSERT_TRUE(declined.read_until("Type yes"));
  declined.type("no\n");
  EXPECT_EQ(declined.finish(), 1);
  EXPECT_THAT(doctor(1, 1), HasSubstr("On: c"));
  tests::run_muster(removal("--yes"));
  EXPECT_THAT(doctor(1, 0), Not(HasSubstr("On: c")));
}

TEST_F(DoctorOnACluster, ReportsAWrongClusterSecretAtEveryStage) {
  tests::PersonaDriver(cluster, *slack).install(1);
  await_in_status(2, "/oauth_tokens/readable", 1);
  EXPECT_THAT(doctor(2, 0), HasSubstr("cluster secret"));

  const std::string original = replace_cluster_secret(2, std::string(64, 'a'));
  EXPECT_THAT(doctor(2, 1), HasSubstr("Problem: changed-cluster-secret"));

  ASSERT_TRUE(cluster[2].stop());
  EXPECT_THAT(doctor(2, 1), AllOf(HasSubstr("Problem: changed-cluster-secret"),
                                  HasSubstr("Problem: undecryptable-tokens")));

  cluster[2].start().value();
  await_in_status(2, "/peers/0/other_cluster_secret", true);
  await_in_status(2, "/peers/1/other_cluster_secret", true);
  EXPECT_THAT(doctor(2, 1),
              AllOf(HasSubstr("different-cluster-secrets"), HasSubstr("Peers a, c "),
                    HasSubstr("this peer's is probably wrong"), HasSubstr("undecryptable-tokens"),
                    HasSubstr("1 of 1"), Not(HasSubstr("refused-call"))));
  await_in_status(1, "/peers/0/other_cluster_secret", true);
  const std::string on_first = doctor(1, 1);
  EXPECT_THAT(on_first.substr(0, on_first.find("From the peers' reports")),
              AllOf(HasSubstr("different-cluster-secrets"), HasSubstr("Peer b "),
                    Not(HasSubstr("undecryptable-tokens"))));

  ASSERT_TRUE(cluster[2].stop());
  replace_cluster_secret(2, original);
  cluster[2].start().value();
  tests::await_convergence(cluster);
  // Another peer's report may still be the one from when it joined.
  EXPECT_THAT(doctor(2, 0), testing::AnyOf(HasSubstr("no problems found"), HasSubstr("none here")));
}

}  // namespace
