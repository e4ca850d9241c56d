// Scheduled backups of real peers, and the runbook of docs/guides/backup.md for the loss of every
// peer.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>

#include "node/demo/harness/event_sender.h"
#include "node/demo/harness/membership.h"
#include "node/os/clock.h"
#include "tests/cluster/cluster.h"
#include "tests/cluster/persona/driver.h"
#include "tests/cluster/s3/minio.h"

namespace {

using testing::HasSubstr;
using tests::LocalCluster;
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
    cluster = std::make_unique<LocalCluster>(tests::start_with_oauth(*slack, {{"s3", s3}}));
    driver = std::make_unique<tests::PersonaDriver>(*cluster, *slack);
    tests::await_convergence(*cluster);
  }

  [[nodiscard]] nlohmann::json backup_status(int peer) const {
    return (*cluster)[peer].admin().ask("GET", "/status").value().at("backup");
  }

  // Waits for a backup that starts after this call.
  void await_backup(int peer) const {
    const auto now = std::chrono::floor<std::chrono::seconds>(node::read_clock().wall);
    tests::await(*cluster, "a backup", [&] {
      return backup_status(peer).value("last_success", 0L) > now.time_since_epoch().count();
    });
  }

  [[nodiscard]] std::string archive(int peer) const {
    return safe.path() / (std::to_string(peer) + ".tar.gz");
  }

  void lose_every_peer() const {
    for (const int peer : tests::kThreePeers) (*cluster)[peer].kill();
    for (const int peer : tests::kThreePeers) {
      std::filesystem::remove_all((*cluster)[peer].folder());
      std::filesystem::create_directory((*cluster)[peer].folder());
    }
  }

  void unpack(int peer) const {
    tests::checked_output({"/bin/tar", "-C", (*cluster)[peer].folder(), "-xzf", archive(peer)});
  }

  std::string restore(int peer, const std::string& flag = "--json", int expected = 0) const {
    return run_muster({"restore", "s3://", "--config", (*cluster)[peer].config(), flag}, expected);
  }

  // Only the user's stored OAuth token can change the profile.
  void expect_incident_and_token(int peer) const {
    EXPECT_THAT(tests::reply_on((*cluster)[peer], "C1", "list"), HasSubstr("disk full"));
    driver->set_status(peer, "UANN", tests::PersonaDriver::kAway);
    driver->await_away("UANN");
  }

  // Peers 1 and 2 take one task. Peer 3 takes another without them, and makes the newest backup.
  // Returns the tasks of a store that is restored afterwards.
  std::string tasks_after_a_split(bool removes_the_third) const {
    (*cluster)[3].kill();
    EXPECT_TRUE(tests::send_balanced(*cluster, 1, "C1", "add disk full"));
    if (removes_the_third)
      EXPECT_EQ(run_as_operator(*cluster, {"peers", "remove", "c", "--force"}).code, 0);
    await_backup(1);
    for (const int peer : {1, 2}) (*cluster)[peer].kill();
    (*cluster)[3].start().value();
    EXPECT_THAT(tests::reply_on((*cluster)[3], "C1", "add cable cut"), HasSubstr("cable cut"));
    await_backup(3);
    (*cluster)[3].kill();
    std::filesystem::remove_all((*cluster)[2].store());
    restore(2, "--accept");
    (*cluster)[2].start().value();
    return tests::reply_on((*cluster)[2], "C1", "list");
  }

  tests::TemporaryFolder safe;  // Survives the loss.
  const std::unique_ptr<node::cli::DemoSlack> slack = node::cli::DemoSlack::open().value();
  std::unique_ptr<Minio> minio;
  std::unique_ptr<LocalCluster> cluster;
  std::unique_ptr<tests::PersonaDriver> driver;
};

TEST_F(S3Recovery, OptionsReplaceTheSettingsThatWereLost) {
  tests::LocalPeer& peer = (*cluster)[1];
  ASSERT_TRUE(tests::send_balanced(*cluster, 1, "C1", "add disk full"));
  tests::await_convergence(*cluster);
  await_backup(1);
  for (const int each : tests::kThreePeers) (*cluster)[each].kill();
  EXPECT_THAT(run_muster({"config", "dump", "--backup", "s3://", "--config", peer.config()}),
              HasSubstr("version: 1"));
  std::filesystem::remove_all(peer.file("store"));
  peer.merge_settings({{"s3", nullptr}}).value();

  const std::string secret = safe.path() / "typed-secret";
  const auto with_options = [&](const char* option, const std::string& place, int expected) {
    return run_muster(
        {"restore", "s3://", option, place, "--accept", "--endpoint", minio->endpoint(), "--bucket",
         Minio::kBucket, "--access-key-id", Minio::kKeyId, "--secret-access-key-file", secret},
        expected);
  };
  EXPECT_THAT(with_options("--config", peer.config(), 2), HasSubstr("typed-secret"));
  node::replace_file(secret, "wrong").value();
  EXPECT_THAT(with_options("--config", peer.config(), 1), HasSubstr("SignatureDoesNotMatch"));
  node::replace_file(secret, std::string(Minio::kSecret) + "\r\n").value();
  with_options("--data", safe.path() / "copy", 0);
  with_options("--config", peer.config(), 0);
  peer.start().value();
  tests::await_convergence(*cluster, {1});
  EXPECT_THAT(tests::reply_on(peer, "C1", "list"), HasSubstr("disk full"));
}

TEST_F(S3Recovery, MergesTheNewestBackupOfEachMember) {
  EXPECT_THAT(tasks_after_a_split(false),
              testing::AllOf(HasSubstr("disk full"), HasSubstr("cable cut")));
}

TEST_F(S3Recovery, LeavesOutTheBackupsOfARemovedPeer) {
  EXPECT_THAT(tasks_after_a_split(true),
              testing::AllOf(HasSubstr("disk full"), testing::Not(HasSubstr("cable cut"))));
}

TEST_F(S3Recovery, TheRunbookRecoversFromTheLossOfEveryPeer) {
  for (const int peer : tests::kThreePeers) {
    tests::checked_output({"/bin/tar", "-C", (*cluster)[peer].folder(), "--exclude=./store",
                           "--exclude=./output", "-czf", archive(peer), "."});
  }
  ASSERT_TRUE(tests::send_balanced(*cluster, 1, "C1", "add disk full"));
  driver->enroll(2, "UANN");
  tests::await_convergence(*cluster);
  await_backup(1);
  lose_every_peer();

  // A wrong cluster secret is refused. Serving with it anyway must not destroy the token.
  unpack(1);
  node::replace_file((*cluster)[1].file("cluster-secret"), std::string(64, '7')).value();
  EXPECT_THAT(restore(1, "--json", 1), HasSubstr("cluster secret does not decrypt"));
  EXPECT_FALSE(std::filesystem::exists((*cluster)[1].file("store/data.mdb")));
  EXPECT_THAT(run_muster({"restore", "s3://", "--config", (*cluster)[1].config(), "--accept",
                          "--ignore-cluster-secret"}),
              HasSubstr("warning: the backup contains 1 Slack OAuth token"));
  (*cluster)[1].start().value();
  tests::await_convergence(*cluster, {1});
  const std::string event = slack->status_event("UANN", "");
  const node::HttpCall call = node::cli::signed_body(event, tests::kSigningSecret);
  EXPECT_EQ(tests::public_client((*cluster)[1]).call(call).value().status, 503);
  await_backup(1);  // The real recovery starts from this one.
  lose_every_peer();

  for (const int peer : tests::kThreePeers) {
    unpack(peer);
    restore(peer);
  }
  (*cluster)[1].start().value();
  tests::await(*cluster, "a refused backup",
               [&] { return backup_status(1).value("error", "").contains("catching up"); });
  (*cluster)[2].start().value();
  (*cluster)[3].start().value();
  tests::await_convergence(*cluster);
  expect_incident_and_token(3);
  await_backup(1);
  EXPECT_THAT(tests::file_bytes((*cluster)[1].file("output")),
              HasSubstr("scheduled backup failed"));

  // A restart finds the newest backup, so the schedule continues from there.
  (*cluster)[1].merge_settings({{"s3", {{"backup_seconds", 3'600}}}}).value();
  ASSERT_TRUE((*cluster)[1].stop());
  (*cluster)[1].start().value();
  tests::await(*cluster, "the schedule", [&] { return backup_status(1).contains("last_success"); });
}

}  // namespace
