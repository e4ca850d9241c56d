// Watchers move between peers while the cluster is partitioned, restarted and changed at random.
#include <gtest/gtest.h>

#include <map>
#include <optional>

#include "node/cli/data/watch_filter.h"
#include "tests/node/admin/ask_admin.h"
#include "tests/node/admin/stream_probe.h"
#include "tests/support/case_count.h"

namespace {

using nlohmann::json;
using tests::ReplicaCluster;
using tests::StreamProbe;

constexpr std::size_t kWatchedPeers = 3;

// Applies every message, like a plain client, or only those that `muster config watch` prints.
struct RoamingWatcher {
  void connect(ReplicaCluster& cluster, std::size_t peer) {
    std::string id = filter ? node::cli::WatchFilter::kFirstId : "";
    if (probe) {
      id = probe->last_id();
      probe->close();
    }
    probe.emplace(cluster, peer, "/watch?prefix=w/", id);
  }

  void apply(const StreamProbe::Events& events) {
    for (const auto& [name, text] : events) {
      json data = json::parse(text);
      if (name == "synced" || (filter && !filter->admit(data))) continue;
      const std::string key = data.at("key");
      data.erase("version_vector");
      if (filter) {
        EXPECT_NE(state.contains(key) ? state[key]["version"] : json(), data["version"]);
        EXPECT_TRUE(name == "set" || state.contains(key));
      }
      state[key] = data;
      if (name == "delete") state.erase(key);
    }
  }

  std::optional<node::cli::WatchFilter> filter;
  std::optional<StreamProbe> probe{};
  std::map<std::string, json> state{};
};

void disturb_watchers(ReplicaCluster& cluster, std::vector<RoamingWatcher>& watchers) {
  crdt::Rng& rng = cluster.rng();
  const std::size_t peer = rng.below(kWatchedPeers);
  const std::string key =
      (rng.below(8) == 0 ? "/config/x/" : "/config/w/") + std::to_string(rng.below(6));
  RoamingWatcher& watcher = watchers[rng.below(watchers.size())];
  const std::uint64_t choice = rng.below(32);
  if (choice < 8) {
    // A few long values fill the window, so that snapshots are interrupted.
    const std::string value =
        std::string(choice == 0 ? 16'000 : 0, 'x') + std::to_string(rng.next());
    tests::ask_admin(cluster, peer, "PUT", key, json{{"value", value}}.dump());
  } else if (choice < 12) {
    tests::ask_admin(cluster, peer, "DELETE", key);
  } else if (choice < 16) {
    watcher.connect(cluster, peer);
  } else if (choice < 26) {
    watcher.apply(watcher.probe->read_some(rng.below(choice < 21 ? 600 : 60'000)));
  } else if (choice < 28) {
    for (const std::size_t step : {1, 2}) cluster.cut(peer, (peer + step) % kWatchedPeers);
  } else if (choice == 28) {
    cluster.heal();
  } else if (choice == 29) {
    cluster.crash(peer);
    cluster.start(peer);
    for (RoamingWatcher& orphan : watchers) {
      if (orphan.probe->peer() == peer) orphan.connect(cluster, rng.below(kWatchedPeers));
    }
  } else {
    cluster.pass(std::chrono::milliseconds(rng.below(3'000)));
  }
}

TEST(WatchFailover, WatchersEndWithTheClustersState) {
  for (std::uint64_t seed = 1; seed <= tests::case_count<std::uint64_t>(3, 100); ++seed) {
    SCOPED_TRACE("seed " + std::to_string(seed));
    ReplicaCluster cluster(kWatchedPeers, seed);
    std::vector<RoamingWatcher> watchers(4);
    for (std::size_t i = 0; i < watchers.size(); ++i) {
      if (i % 2 == 1) watchers[i].filter.emplace();
      watchers[i].connect(cluster, i % kWatchedPeers);
    }
    for (int step = 0; step < 200; ++step) disturb_watchers(cluster, watchers);
    cluster.heal();
    ASSERT_TRUE(cluster.settle());
    const json listed = json::parse(cluster.ask(0, ReplicaCluster::get("/config?prefix=w/")).body);
    std::map<std::string, json> expected;
    for (const json& entry : listed.at("keys")) expected[entry.at("key")] = entry;
    for (RoamingWatcher& watcher : watchers) {
      watcher.apply(watcher.probe->read());
      ASSERT_EQ(watcher.state, expected);
    }
  }
}

}  // namespace
