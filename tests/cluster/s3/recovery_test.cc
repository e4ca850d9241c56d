// Scheduled backups of real peers, and the runbook of docs/guides/backup.md for the loss of every
// peer.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>

#include "node/demo/harness/event_sender.h"
#include "node/os/clock.h"
#include "tests/cluster/cluster.h"
#include "tests/cluster/persona/driver.h"
#include "tests/cluster/s3/minio.h"

namespace {

using testing::HasSubstr;
using tests::Deployment;
using tests::Minio;
using tests::run_muster;

class S3Recovery : public testing::Test {
 protected:
  void SetUp() override {
    if (const std::string reason = Minio::install(); !reason.empty()) GTEST_SKIP() << reason;
    minio = std::make_unique<Minio>();
    const std::string secret = safe.path() / "s3-secret";
    node::replace_file(secret, Minio::kSecret).value();
    const nlohmann::json s3 = {{"endpoint", minio->endpoint()},
                               {"bucket", Minio::kBucket},
                               {"access_key_id", Minio::kKeyId},
                               {"secret_access_key_file", secret},
                               {"backup_seconds", 1},
                               {"backup_keep", 2}};
    cluster = std::make_unique<Deployment>(tests::persona_options(*slack, {{"s3", s3}}));
    driver = std::make_unique<tests::PersonaDriver>(*cluster, *slack);
    tests::await_convergence(*cluster);
  }

  [[nodiscard]] nlohmann::json backup_status(std::size_t peer) const {
    return cluster->admin_client(peer).ask("GET", "/status").value().at("backup");
  }

  // Waits for a backup that starts after this call.
  void await_backup(std::size_t peer) const {
    const auto now = std::chrono::floor<std::chrono::seconds>(node::read_clock().wall);
    tests::await(*cluster, "a backup", [&] {
      return backup_status(peer).value("last_success", 0L) > now.time_since_epoch().count();
    });
  }

  [[nodiscard]] std::string archive(std::size_t peer) const {
    return safe.path() / (std::to_string(peer) + ".tar.gz");
  }

  void lose_every_peer() const {
    for (const std::size_t peer : Deployment::kPeers) cluster->kill(peer);
    for (const std::size_t peer : Deployment::kPeers) {
      std::filesystem::remove_all(cluster->dir(peer));
      std::filesystem::create_directory(cluster->dir(peer));
    }
  }

  void unpack(std::size_t peer) const {
    tests::checked_output({"/bin/tar", "-C", cluster->dir(peer), "-xzf", archive(peer)});
  }

  std::string restore(std::size_t peer, const std::string& flag = "--json",
                      int expected = 0) const {
    return run_muster({"restore", "s3://", "--config", cluster->config(peer), flag}, expected);
  }

  // Only the user's stored OAuth token can change the profile.
  void expect_incident_and_token(std::size_t peer) const {
    EXPECT_THAT(cluster->reply(peer, "C1", "list"), HasSubstr("disk full"));
    driver->set_status(peer, "UANN", tests::PersonaDriver::kAway);
    driver->await_away("UANN");
  }

  tests::TemporaryFolder safe;  // Survives the loss.
  const std::unique_ptr<node::cli::DemoSlack> slack = node::cli::DemoSlack::open().value();
  std::unique_ptr<Minio> minio;
  std::unique_ptr<Deployment> cluster;
  std::unique_ptr<tests::PersonaDriver> driver;
};

TEST_F(S3Recovery, TheRunbookRecoversFromTheLossOfEveryPeer) {
  for (const std::size_t peer : Deployment::kPeers) {
    tests::checked_output({"/bin/tar", "-C", cluster->dir(peer), "--exclude=./store",
                           "--exclude=./output", "-czf", archive(peer), "."});
  }
  ASSERT_TRUE(cluster->command(0, "C1", "add disk full"));
  driver->enroll(1, "UANN");
  tests::await_convergence(*cluster);
  await_backup(0);
  lose_every_peer();

  // A wrong cluster secret is refused. Serving with it anyway must not destroy the token.
  unpack(0);
  node::replace_file(cluster->dir(0) + "/cluster-secret", std::string(64, '7')).value();
  EXPECT_THAT(restore(0, "--json", 1), HasSubstr("cluster secret does not decrypt"));
  EXPECT_FALSE(std::filesystem::exists(cluster->dir(0) + "/store/data.mdb"));
  EXPECT_THAT(run_muster({"restore", "s3://", "--config", cluster->config(0), "--accept",
                          "--ignore-cluster-secret"}),
              HasSubstr("warning: the backup contains 1 Slack OAuth token"));
  cluster->start(0);
  tests::await_convergence(*cluster, {0});
  const std::string event = slack->status_event("UANN", "");
  const node::HttpCall call = node::cli::signed_body(event, Deployment::kSigningSecret);
  EXPECT_EQ(cluster->public_client(0).call(call).value().status, 503);
  await_backup(0);  // The real recovery starts from this one.
  lose_every_peer();

  for (const std::size_t peer : Deployment::kPeers) {
    unpack(peer);
    restore(peer);
  }
  cluster->start(0);
  tests::await(*cluster, "a refused backup", [&] {
    return backup_status(0).value("error", "").find("catching up") != std::string::npos;
  });
  cluster->start(1);
  cluster->start(2);
  tests::await_convergence(*cluster);
  expect_incident_and_token(2);
  await_backup(0);
  EXPECT_THAT(tests::file_bytes(cluster->dir(0) + "/output"), HasSubstr("scheduled backup failed"));

  // A restart finds the newest backup, so the schedule continues from there.
  cluster->merge_settings(0, {{"s3", {{"backup_seconds", 3'600}}}});
  ASSERT_TRUE(cluster->stop(0));
  cluster->start(0);
  tests::await(*cluster, "the schedule", [&] { return backup_status(0).contains("last_success"); });
}

}  // namespace
