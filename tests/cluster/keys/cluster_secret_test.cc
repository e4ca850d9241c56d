// `muster keys rotate cluster-secret` on real peers.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>

#include "tests/cluster/persona/driver.h"
#include "tests/support/webhook_phone.h"

namespace {

using testing::HasSubstr;

class SecretRotation : public testing::Test {
 protected:
  void SetUp() override {
    tests::await_convergence(cluster);
    driver.enroll(1, "UANN");
    on(1, {"providers", "set", "webhook", "url=" + phone.url() + "/first"});
    cluster[1]
        .admin()
        .ask("POST", "/apply", nlohmann::json::parse(R"({
        "people": {"ann": {"contacts": [{"webhook": true}]}},
        "policies": {"shop": {"steps": [{"notify": [{"person": "ann"}], "wait": "1h"}]}},
        "alerts": {"rules": [{"page": "shop"}]}})"))
        .value();
    tests::await_convergence(cluster);
  }

  std::string on(int peer, std::vector<std::string> words, int expected = 0) const {
    words.insert(words.end(), {"--config", cluster[peer].config()});
    return tests::run_muster(words, expected);
  }

  void force_out(int peer) const {
    cluster[peer].kill();
    const auto removed =
        run_as_operator(cluster, {"peers", "remove", cluster[peer].name(), "--force"});
    ASSERT_EQ(removed.code, 0) << removed.output;
  }

  void await_resealing(int times) const {
    tests::await(cluster, "the values to be sealed again", [&] {
      std::string logs;
      for (const tests::LocalPeer& peer : cluster) logs += tests::file_bytes(peer.file("output"));
      return tests::count_of(logs, "with the new cluster secret") >= times;
    });
  }

  [[nodiscard]] std::string back_up(const std::string& name) const {
    on(1, {"backup", "--to", cluster.folder() / name});
    return cluster.folder() / name;
  }

  void lose_store(int peer) const {
    cluster[peer].kill();
    std::filesystem::remove_all(cluster[peer].store());
  }

  // Returns the path to which the page was sent.
  [[nodiscard]] std::string page(int peer, const std::string& title) const {
    cluster[peer].admin().ask("POST", "/api/v1/alerts/generic", {{"title", title}}).value();
    return phone.await("P-ann", title).at("path");
  }

  [[nodiscard]] int tokens(int peer, const char* kind) const {
    return cluster[peer].admin().ask("GET", "/status").value().at("oauth_tokens").at(kind);
  }

  const std::vector<std::string> rotate{"keys", "rotate", "cluster-secret"};
  tests::WebhookPhone phone;
  const std::unique_ptr<node::cli::DemoSlack> slack = node::cli::DemoSlack::open().value();
  tests::LocalCluster cluster = tests::start_with_oauth(*slack);
  tests::PersonaDriver driver{cluster, *slack};
};

TEST_F(SecretRotation, ReachesAPeerThatWasDownAndOneThatJoinedThroughIt) {
  const std::string file = tests::file_bytes(cluster[1].file("cluster-secret"));
  cluster[3].kill();
  tests::await_convergence(cluster, {1, 2});
  EXPECT_THAT(on(1, rotate), testing::AllOf(HasSubstr("to a, b, c."), HasSubstr("Unreachable: c")));
  on(1, {"providers", "set", "webhook", "url=" + phone.url() + "/second"});
  for (const int peer : {1, 2}) cluster[peer].kill();
  cluster[3].start().value();
  tests::LocalPeer& joiner = cluster[cluster.add("d").value()];
  invite_and_join(cluster, joiner, 3).value();
  for (const int peer : {4, 1, 2}) cluster[peer].start().value();
  await_resealing(1);
  tests::await_convergence(cluster, {1, 2, 3, 4});
  for (const tests::LocalPeer& peer : cluster) {
    EXPECT_EQ(tests::file_bytes(peer.file("cluster-secret")), file);
    EXPECT_EQ(tokens(peer.number(), "readable"), 1);
  }
  driver.set_status(3, "UANN", tests::PersonaDriver::kAway);
  driver.await_away("UANN");
  for (const int peer : {1, 2, 3}) cluster[peer].kill();
  EXPECT_EQ(page(4, "Disk"), "/second");
}

TEST_F(SecretRotation, WorksWithAPeerDownAfterAChangeOfSettings) {
  cluster[3].kill();
  tests::await_convergence(cluster, {1, 2});
  on(1, {"settings", "set", "retention", "days=400"});
  tests::await_convergence(cluster, {1, 2});
  EXPECT_THAT(on(1, rotate), HasSubstr("Unreachable: c"));
}

TEST_F(SecretRotation, TheFilesOfARemovedPeerOpenNothingInALaterBackup) {
  force_out(3);
  EXPECT_THAT(on(1, rotate), HasSubstr("to a, b."));
  await_resealing(1);
  force_out(2);  // It has the new secret, so the cluster replaces that.
  await_resealing(2);
  const std::string backup = back_up("later");
  cluster[1].kill();
  for (const int peer : {2, 3}) {
    lose_store(peer);
    EXPECT_THAT(on(peer, {"restore", backup}, 1), HasSubstr("do not open the rotated"));
    on(peer, {"restore", backup, "--accept", "--ignore-cluster-secret"});
    cluster[peer].start().value();
    EXPECT_EQ(tokens(peer, "undecryptable"), 1);
    EXPECT_THAT(on(peer, {"providers", "list"}), testing::Not(HasSubstr(phone.url())));
  }
}

TEST_F(SecretRotation, TheFilesOfANewPeerRestoreBackupsThatAreOlderThanItself) {
  const std::string before = back_up("before");
  const std::string token = new_join_token(cluster).value();
  on(2, rotate);
  await_resealing(1);
  tests::await_convergence(cluster);
  const std::string after = back_up("after");
  ASSERT_EQ(join_with_token(cluster, cluster[cluster.add("d").value()], token).code, 0);
  for (const int peer : {1, 2, 3}) cluster[peer].kill();
  for (const std::string& backup : {before, after}) {
    lose_store(4);
    EXPECT_THAT(on(4, {"restore", backup, "--accept"}), testing::Not(HasSubstr("warning")));
    cluster[4].start().value();
    EXPECT_EQ(tokens(4, "readable"), 1);
    const auto activated = run_as_operator(cluster, {"peers", "activate", "d"}, 4);
    ASSERT_EQ(activated.code, 0) << activated.output;
    EXPECT_EQ(page(4, std::filesystem::path(backup).filename()), "/first");
  }
}

}  // namespace
