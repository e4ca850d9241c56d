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
#include "tests/support/deployment.h"

namespace {

using testing::AllOf;
using testing::HasSubstr;
using testing::Not;

struct DoctorOnACluster : testing::Test {
  DoctorOnACluster() { tests::await_convergence(cluster); }

  // Returns the report. Expects the exit code `code`.
  std::string doctor(std::size_t peer, int code) const {
    return tests::run_muster({"doctor", "--config", cluster.config(peer)}, code);
  }

  void operate(const std::string& verb, const std::string& name) const {
    tests::run_muster({"peers", verb, name, "--config", cluster.config(0), "--operator-key",
                       cluster.dir(0) + "/../operator/operator.key"});
  }

  void await_in_status(std::size_t peer, const char* pointer, const nlohmann::json& value) const {
    tests::await(cluster, pointer, [&] {
      const nlohmann::json status = cluster.admin_client(peer).ask("GET", "/status").value();
      return status.value(nlohmann::json::json_pointer(pointer), nlohmann::json()) == value;
    });
  }

  // Returns the previous secret.
  std::string replace_cluster_secret(std::size_t peer, const std::string& secret) const {
    const std::string file = cluster.dir(peer) + "/cluster-secret";
    std::string previous = node::read_text_file(file).value().text;
    node::replace_file(file, secret).value();
    return previous;
  }

  std::unique_ptr<node::cli::DemoSlack> slack = node::cli::DemoSlack::open().value();
  tests::Deployment cluster{tests::persona_options(*slack, {{"drain_ms", 0}})};
};

TEST_F(DoctorOnACluster, ReportsDrainedAndUnreachablePeers) {
  operate("drain", "b");
  EXPECT_THAT(doctor(0, 0), AllOf(HasSubstr("Note: drained-peer"), HasSubstr("Peer b ")));
  EXPECT_THAT(tests::run_muster({"status", "--config", cluster.config(0)}),
              AllOf(HasSubstr("Peer b is drained"), HasSubstr("  drained  ")));
  await_in_status(0, "/peers/0/member_state", "draining");

  operate("drain", "a");
  EXPECT_THAT(doctor(0, 0), AllOf(HasSubstr("NOT READY (draining)"), HasSubstr("Note: draining")));
  operate("drain", "c");
  EXPECT_THAT(doctor(0, 1), HasSubstr("Problem: no-active-peer"));

  operate("activate", "a");
  cluster.kill(1);
  cluster.kill(2);
  tests::await(cluster, "both links to close", [&] { return cluster.converged({0}); });
  EXPECT_THAT(doctor(0, 1), AllOf(HasSubstr("peers-unreachable"), HasSubstr("any other peer"),
                                  HasSubstr("peers.seeds"), Not(HasSubstr("no-active-peer"))));
}

TEST_F(DoctorOnACluster, ReportsAWrongClusterSecretAtEveryStage) {
  tests::PersonaDriver(cluster, *slack).install(0);
  await_in_status(1, "/oauth_tokens/readable", 1);
  EXPECT_THAT(doctor(1, 0), HasSubstr("cluster secret"));

  const std::string original = replace_cluster_secret(1, std::string(64, 'a'));
  EXPECT_THAT(doctor(1, 1), HasSubstr("Problem: changed-cluster-secret"));

  ASSERT_TRUE(cluster.stop(1));
  EXPECT_THAT(doctor(1, 1), AllOf(HasSubstr("Problem: changed-cluster-secret"),
                                  HasSubstr("Problem: undecryptable-tokens")));

  cluster.start(1);
  await_in_status(1, "/peers/0/other_cluster_secret", true);
  await_in_status(1, "/peers/1/other_cluster_secret", true);
  EXPECT_THAT(doctor(1, 1),
              AllOf(HasSubstr("different-cluster-secrets"), HasSubstr("Peers a, c "),
                    HasSubstr("this peer's is probably wrong"), HasSubstr("undecryptable-tokens"),
                    HasSubstr("1 of 1"), Not(HasSubstr("refused-call"))));
  await_in_status(0, "/peers/0/other_cluster_secret", true);
  EXPECT_THAT(doctor(0, 1), AllOf(HasSubstr("different-cluster-secrets"), HasSubstr("Peer b "),
                                  Not(HasSubstr("undecryptable-tokens"))));

  ASSERT_TRUE(cluster.stop(1));
  replace_cluster_secret(1, original);
  cluster.start(1);
  tests::await_convergence(cluster);
  EXPECT_THAT(doctor(1, 0), HasSubstr("no problems found"));
}

}  // namespace
