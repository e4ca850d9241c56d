// Stored data depends on the request and the replica id, but not on the peer's clock.
#include <gtest/gtest.h>

#include <set>

#include "crdt/repository/keyspace.h"
#include "node/engine/memory_store.h"
#include "node/replica/replica.h"
#include "slack/workspace/inbound/signature.h"
#include "tests/support/seed.h"

namespace {

using namespace std::chrono_literals;

constexpr std::string_view kSecret = "secret";
constexpr std::chrono::seconds kSigned{1'790'000'000};

using Contents = node::MemoryStore::Contents;

node::HttpRequest signed_add() {
  node::HttpRequest request;
  request.exchange = {1};
  request.method = "POST";
  request.target = "/slack/commands";
  request.content_type = "application/x-www-form-urlencoded";
  request.body =
      "api_app_id=A1&team_id=T1&channel_id=C1&user_id=U1&user_name=ann&trigger_id=1.2"
      "&command=%2Fir&text=add+disk+full+%3C%40U2%3E";
  request.timestamps = {std::to_string(kSigned.count())};
  request.signatures = {slack::sign(kSecret, kSigned, request.body)};
  return request;
}

// Starts a replica on `store` and lets it handle the request, with its clock `late` after the
// request's time.
void serve(node::MemoryStore& store, std::uint64_t seed, std::chrono::seconds late) {
  node::ReplicaConfig config;
  config.name = "a";
  config.signing_secret = kSecret;
  const crdt::Now now{crdt::Instant(1000s), crdt::WallTime(kSigned + late)};
  crdt::Transaction& txn = store.begin();
  node::Replica replica(config, tests::seed_of(seed), now, txn, node::Replica::Mode::kReadWrite);
  static_cast<void>(replica.step(now, txn, signed_add()));
  static_cast<void>(replica.step(now, txn, node::BatchEnd{}));
  ASSERT_TRUE(store.commit());
}

TEST(ReplicaInputs, StoredDataDoesNotDependOnThePeersClock) {
  node::MemoryStore early, late;
  serve(early, 1, 0s);
  serve(late, 1, 200s);
  EXPECT_TRUE(early.contents().contains(crdt::keyspace::log(1)));
  EXPECT_EQ(early.contents(), late.contents());
}

TEST(ReplicaInputs, EveryStartUsesANewReplicaId) {
  node::MemoryStore store;
  std::set<crdt::Bytes> runs;
  for (const std::uint64_t seed : {1, 2, 3}) serve(store, seed, 0s);
  const Contents& contents = store.contents();
  const auto end = contents.lower_bound(crdt::keyspace::epochs_end());
  for (auto row = contents.lower_bound(crdt::keyspace::epochs()); row != end; ++row) {
    runs.insert(row->first.substr(row->first.size() - sizeof(std::uint64_t)));
  }
  EXPECT_EQ(runs.size(), 3u);
}

}  // namespace
