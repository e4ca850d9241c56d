// Recovery of a peer that loses its disk, from its backup and from the other peers.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <atomic>
#include <filesystem>
#include <thread>

#include "node/demo/harness/membership.h"
#include "node/os/text_file.h"
#include "tests/cluster/cluster.h"
#include "tests/support/places.h"

namespace {

namespace fs = std::filesystem;
using testing::AllOf;
using testing::HasSubstr;
using tests::LocalCluster;
using tests::Process;
using tests::run_muster;
using tests::settle;
using tests::UserCommand;

std::string load_channel(int peer) { return "load-" + std::to_string(peer); }

// Threads that keep adding tasks until they are stopped. Each uses one peer and a channel of its
// own.
class TaskWriters {
 public:
  TaskWriters(LocalCluster& cluster, int peer)
      : thread_([this, peer, port = cluster[peer].slack_port()] {
          node::HttpClient client("127.0.0.1", port, tests::kClusterPatience);
          while (!stop_) {
            const std::string text = "add task-" + std::to_string(acknowledged_ + 1) + "-of-load";
            const auto call =
                tests::sign_command(tests::slash({.text = text, .channel = load_channel(peer)}));
            const auto answer = client.call(call);
            const bool added = answer && answer->body.contains("-of-load");
            EXPECT_TRUE(added) << (answer ? answer->body : answer.error().message);
            if (!added) return;
            ++acknowledged_;
          }
        }) {}
  ~TaskWriters() { stop(); }
  TaskWriters(const TaskWriters&) = delete;
  TaskWriters& operator=(const TaskWriters&) = delete;

  int stop() {
    stop_ = true;
    if (thread_.joinable()) thread_.join();
    return acknowledged_;
  }
  [[nodiscard]] int acknowledged() const { return acknowledged_; }

 private:
  std::atomic<bool> stop_ = false;
  std::atomic<int> acknowledged_ = 0;
  std::thread thread_;
};

void expect_all_listed(LocalCluster& cluster, int channel, int tasks) {
  const std::string list = tests::list_on(cluster[1], load_channel(channel));
  EXPECT_EQ(tests::count_of(list, "-of-load"), tasks) << "channel of peer " << channel;
}

TEST(Backup, RestoreAfterDiskLossKeepsEveryAcknowledgedChange) {
  LocalCluster cluster = tests::start_listed();
  const fs::path& folder = cluster[1].folder();
  const std::string store = (folder / "store").string();
  const std::string config = (folder / "config.json").string();
  const std::string file = (folder / "backup").string();

  int first = 0;
  {
    TaskWriters load(cluster, 1);
    while (load.acknowledged() < 5) std::this_thread::yield();
    EXPECT_THAT(run_muster({"backup", "--config", config, "--to", file, "--json"}),
                AllOf(HasSubstr(R"("running":true)"), HasSubstr(R"("damaged":0)")));
    EXPECT_THAT(run_muster({"backup", "--data", store, "--to", file}, 2),
                HasSubstr("already exists"));
    // A running peer would keep writing to the folder after it was moved away.
    EXPECT_THAT(run_muster({"restore", file, "--config", config}, 2),
                AllOf(HasSubstr("already open in process"), HasSubstr("stop that process")));
    const int at_backup = load.acknowledged();
    while (load.acknowledged() < at_backup + 5) std::this_thread::yield();
    first = load.stop();
  }
  ASSERT_EQ(settle(cluster), "");
  const fs::path old_copy = folder / "old-copy";
  cluster[1].stop();
  fs::copy(store, old_copy, fs::copy_options::recursive);

  // The disk is lost while the other peers keep serving.
  fs::remove_all(store);
  int second = 0;
  {
    TaskWriters load(cluster, 2);
    EXPECT_THAT(run_muster({"restore", file, "--config", config}),
                AllOf(HasSubstr("restored "), HasSubstr("Firing alerts may be stale")));
    EXPECT_THAT(run_muster({"restore", file, "--config", config}, 2),
                HasSubstr("there is a store in"));
    ASSERT_TRUE(cluster[1].start());
    second = load.stop();
  }
  ASSERT_EQ(settle(cluster), "");
  expect_all_listed(cluster, 1, first);
  expect_all_listed(cluster, 2, second);
  EXPECT_THAT(node::read_text_file((folder / "log").string())->text,
              AllOf(HasSubstr("restored from a backup"), HasSubstr("caught up")));
  EXPECT_THAT(tests::send_to(cluster[1], UserCommand{.text = "add another"}), HasSubstr("another"));

  // The folder is replaced with an old copy, without `muster restore`.
  ASSERT_EQ(settle(cluster), "");
  cluster[1].stop();
  fs::remove_all(store);
  fs::rename(old_copy, store);
  ASSERT_TRUE(cluster[1].start());
  ASSERT_EQ(settle(cluster), "");
  EXPECT_THAT(node::read_text_file((folder / "log").string())->text,
              HasSubstr("its data file is a copy of the one that it last used"));
  expect_all_listed(cluster, 2, second);
}

TEST(Backup, ExportsAndImportsAreReadableAndUndoNothing) {
  LocalCluster cluster = tests::start_listed();
  const fs::path& folder = cluster[1].folder();
  const std::string config = (folder / "config.json").string();
  const std::string file = (folder / "export").string();
  tests::send_to(cluster[1], UserCommand{.text = "add disk full"});
  EXPECT_THAT(run_muster({"export", "--config", config, "--to", file}),
              HasSubstr("exported 2 documents and"));  // The other one lists the peers.
  EXPECT_THAT(node::read_text_file(file)->text, HasSubstr("disk full"));
  tests::send_to(cluster[1], UserCommand{.text = "1 !done"});
  ASSERT_EQ(settle(cluster), "");
  const std::string hash = tests::hash_on(cluster[1]);
  EXPECT_THAT(run_muster({"import", file, "--config", config, "--wait", "all", "--json"}),
              AllOf(HasSubstr(R"("changed":0)"), HasSubstr(R"("satisfied":true)")));
  cluster[1].stop();
  EXPECT_THAT(run_muster({"import", file, "--config", config}), HasSubstr("0 contained new data"));
  EXPECT_THAT(run_muster({"import", file, "--config", config, "--wait", "all"}, 2),
              HasSubstr("needs a running peer"));
  // The import succeeds, but one of the three peers cannot acknowledge it.
  const std::string other = cluster[2].config();
  const std::vector<std::string> waits{"--config", other, "--wait", "all", "--timeout", "50ms"};
  const auto waiting = [&](std::vector<std::string> command) {
    command.insert(command.end(), waits.begin(), waits.end());
    return command;
  };
  EXPECT_THAT(
      run_muster(waiting({"import", file}), 3),
      AllOf(HasSubstr("not known to be durable on"), HasSubstr("the change was made, but")));
  EXPECT_THAT(run_muster({"import", file, "--config", other, "--wait", "4"}, 2),
              HasSubstr("from 1 to 3"));
  EXPECT_THAT(run_muster({"import", file, "--config", other, "--timeout", "soon"}, 2),
              HasSubstr("--timeout must be a duration such as"));
  ASSERT_TRUE(cluster[1].start());
  ASSERT_EQ(settle(cluster), "");
  EXPECT_EQ(tests::hash_on(cluster[1]), hash);
  EXPECT_THAT(
      run_muster({"config", "set", "greeting", "hello", "--config", config, "--wait", "all"}),
      HasSubstr("durable on"));
  EXPECT_THAT(run_muster({"config", "get", "greeting", "--config", other}), HasSubstr("hello"));
}

TEST(Backup, TheOnlyPeerServesAtOnceAfterItsStoreIsMovedOrRestored) {
  LocalCluster cluster = tests::found_cluster(1);
  tests::LocalPeer& peer = cluster[1];
  const auto expect_service = [&] {
    peer.start().value();
    tests::await(cluster, "readiness", [&] { return tests::readiness_of(peer) == "ready\n"; });
    EXPECT_THAT(tests::run_slack(peer, "list"), HasSubstr("disk full"));
    ASSERT_TRUE(peer.stop());
  };
  peer.start().value();
  tests::run_slack(peer, "add disk full");
  ASSERT_TRUE(peer.stop());
  run_muster({"backup", "--config", peer.config(), "--to", peer.file("b")});

  fs::rename(peer.store(), peer.file("small-disk"));
  fs::copy(peer.file("small-disk"), peer.store());
  expect_service();

  fs::remove_all(peer.store());
  EXPECT_THAT(run_muster({"restore", peer.file("b"), "--data", peer.folder()}, 2),
              HasSubstr("contains a peer's configuration, not its store"));
  run_muster({"restore", peer.file("b"), "--config", peer.config()});
  EXPECT_THAT(run_muster({"backup", "--config", peer.config(), "--to", peer.file("c")}, 1),
              HasSubstr("still catching up"))
      << "or it would take the place of a good one";
  expect_service();
}

TEST(Backup, AnEmptyStoreServesOnlyIfTheOperatorAcceptsIt) {
  LocalCluster cluster = tests::found_cluster(1);
  tests::LocalPeer& peer = cluster[1];
  peer.start().value();
  tests::await(cluster, "readiness", [&] { return tests::readiness_of(peer) == "ready\n"; });
  ASSERT_TRUE(peer.stop());
  fs::remove_all(peer.store());
  for (const bool is_copy : {false, true}) {
    if (is_copy) {
      fs::rename(peer.store(), peer.file("original"));
      fs::copy(peer.file("original"), peer.store());
    }
    peer.start().value();
    EXPECT_EQ(tests::readiness_of(peer), "catching up\n");
    EXPECT_THAT(run_muster({"doctor", "--config", peer.config()}, 1),
                AllOf(HasSubstr("its store was deleted"), HasSubstr("--accept-restored")));
    ASSERT_TRUE(peer.stop());
  }
  run_muster({"backup", "--config", peer.config(), "--to", peer.file("b")}, 1);
  fs::remove_all(peer.store());
  EXPECT_THAT(run_muster({"restore", peer.file("b"), "--config", peer.config()}),
              HasSubstr("The store is empty"));
  peer.start().value();
  EXPECT_EQ(tests::readiness_of(peer), "catching up\n");
  ASSERT_TRUE(peer.stop());
  Process accepting(
      {tests::muster_binary(), "serve", "--config", peer.config(), "--accept-restored"});
  EXPECT_TRUE(accepting.read_until("serving because of --accept-restored"));
  EXPECT_TRUE(accepting.read_until("/readyz returns 200"));
}

// The backup's roster has a peer that is gone.
TEST(Backup, ARestoredPeerThatIsAloneAdmitsNobodyUntilTheMissingPeerIsRemoved) {
  LocalCluster cluster = tests::found_cluster(2);
  cluster.start_all().value();
  tests::await_convergence(cluster, {1, 2});
  tests::LocalPeer& peer = cluster[1];
  tests::run_slack(peer, "add disk full");
  cluster.stop_all();
  run_muster({"backup", "--config", peer.config(), "--to", peer.file("b")});
  fs::remove_all(peer.store());
  run_muster({"restore", peer.file("b"), "--config", peer.config()});
  peer.start().value();
  EXPECT_EQ(tests::readiness_of(peer), "catching up\n");
  EXPECT_THAT(run_as_operator(cluster, {"invite"}).output, HasSubstr("old copy"));
  const auto removed = run_as_operator(cluster, {"peers", "remove", "b", "--force"});
  ASSERT_EQ(removed.code, 0) << removed.output;
  tests::await(cluster, "readiness", [&] { return tests::readiness_of(peer) == "ready\n"; });
  EXPECT_EQ(run_as_operator(cluster, {"invite"}).code, 0);
}

TEST(Backup, RecoveryWorksWithABackupFromBeforeARemoval) {
  LocalCluster cluster = tests::found_cluster(3);
  cluster.start_all().value();
  tests::await_convergence(cluster);
  tests::run_slack(cluster[1], "add disk full");
  const std::string backup = cluster.folder() / "backup";
  run_muster({"backup", "--config", cluster[1].config(), "--to", backup});
  ASSERT_EQ(run_as_operator(cluster, {"peers", "remove", "c"}).code, 0);
  cluster.stop_all();
  for (const int peer : {1, 2}) {
    fs::remove_all(cluster[peer].store());
    run_muster({"restore", backup, "--config", cluster[peer].config()});
    cluster[peer].start().value();
  }
  const auto found = run_cli(cluster, {"doctor", "--config", cluster[1].config()});
  EXPECT_THAT(found.output, AllOf(HasSubstr("old copy"), HasSubstr("peers remove c --force")));
  const auto removed = run_as_operator(cluster, {"peers", "remove", "c", "--force"});
  ASSERT_EQ(removed.code, 0) << removed.output;
  tests::await_convergence(cluster, {1, 2});
}

}  // namespace
