// Set reconciliation: how two peers with large stores and no cursors converge, and at what cost.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <functional>

#include "crdt/base/byte_io.h"
#include "crdt/document/edit.h"
#include "gossip/protocol/reconciliation_wire.h"
#include "gossip/protocol/wire.h"
#include "tests/support/case_count.h"
#include "tests/support/crdt/choices.h"
#include "tests/support/gossip/hostile_peer.h"
#include "tests/support/gossip/mesh.h"

namespace {

using crdt::Bytes;
using crdt::BytesView;
using gossip::Message;
using test::Mesh;
using namespace std::chrono_literals;

std::string key_of(int i) { return "channel/T0MUSTER/C" + std::to_string(100'000'000 + i); }

// Counts the traffic in both directions.
class TrafficCounter {
 public:
  explicit TrafficCounter(Mesh& mesh) {
    mesh.tap([this](std::size_t, std::size_t, BytesView frame) {
      crdt::ReceivedNames names;  // Frames with pushes may fail to decode and are not counted.
      const auto read = gossip::read_frame(frame, names);
      if (!read) return Bytes(frame);
      for (const Message& message : read->messages) count_message(message);
      return bare_symbols ? Bytes(frame) : without_bare_symbols(read->messages);
    });
  }
  TrafficCounter(const TrafficCounter&) = delete;
  TrafficCounter& operator=(const TrafficCounter&) = delete;
  void begin() { offered_keys = bytes = parts = 0; }

  std::size_t offered_keys = 0;  // Keys in offers.
  std::size_t bytes = 0;         // Bytes spent on finding differences, excluding the data itself.
  std::size_t parts = 0;         // Reconciled key ranges.
  // If false, strips the Resume flag of that name.
  bool bare_symbols = true;

 private:
  static Bytes without_bare_symbols(std::vector<Message> messages) {
    Bytes output;
    for (Message& message : messages) {
      auto* resume = std::get_if<gossip::Resume>(&message);
      if (resume != nullptr) resume->bare_symbols = false;
      output += gossip::encode(message);
    }
    return output;
  }

  void count_message(const Message& message) {
    const auto* offer = std::get_if<gossip::Offer>(&message);
    if (offer != nullptr) offered_keys += offer->documents.size() + offer->records.size();
    const auto* compare = std::get_if<gossip::Compare>(&message);
    using Step = gossip::Compare::Step;
    const Step part = bare_symbols ? Step::kBarePart : Step::kPart;
    if (compare != nullptr && compare->step == part) ++parts;
    const bool finds = compare != nullptr || offer != nullptr ||
                       std::holds_alternative<gossip::Resume>(message) ||
                       std::holds_alternative<gossip::Resolved>(message) ||
                       std::holds_alternative<gossip::Want>(message);
    if (finds) bytes += gossip::encode(message).size();
  }
};

Mesh::Configure reconciling(std::size_t min, std::size_t part_max) {
  return [=](std::size_t, gossip::Config& config) {
    config.reconciliation_items_min = min;
    config.reconciliation_part_max = part_max;
  };
}

class PeerReconciliation : public testing::Test {
 protected:
  static constexpr int kDocuments = 5'000;

  PeerReconciliation() {
    for (int i = 0; i < kDocuments; ++i) mesh.write(0, key_of(i), "t/1/text", "v");
    EXPECT_TRUE(mesh.settle());
  }

  void restart_without_cursors() {
    traffic.begin();
    for (const std::size_t node : {0, 1}) mesh.erase_cursors(node);
  }

  Mesh mesh{2, 71};
  TrafficCounter traffic{mesh};
};

// Changes 100 documents in a new `epoch`.
void change_hundred(crdt::Transaction& txn, std::uint64_t epoch) {
  crdt::Repository repository;
  repository.use(txn);
  ASSERT_TRUE(repository.open());
  repository.begin_epoch({epoch});
  for (int i = 0; i < 100; ++i) {
    const std::string key = key_of(i * 49);
    crdt::Edit edit(**repository.document(key), {epoch}, {{epoch, 1}, "U1"}, {1}, {});
    edit.write("t/1/text", "w");
    ASSERT_TRUE(repository.apply({{{key, edit.finish()}}, {}}));
  }
}

// expect_below() changes 100 documents on each peer in turn, and limits the bytes spent on finding
// them.
class ReconcilingAHundredDifferences : public PeerReconciliation {
 protected:
  void expect_below(std::size_t bytes) {
    for (const std::size_t writer : {0, 1}) {
      mesh.cut(0, 1);
      const std::uint64_t epoch = 0x9e3779b97f4a7c15 + writer;
      mesh.alter(writer, [&](crdt::Transaction& txn) { change_hundred(txn, epoch); });
      restart_without_cursors();
      mesh.heal();
      ASSERT_TRUE(mesh.settle());
      EXPECT_TRUE(mesh.equal());
      EXPECT_EQ(traffic.parts, 1u);
      EXPECT_EQ(traffic.offered_keys, 0u);
      EXPECT_LT(traffic.bytes, bytes) << writer;
      EXPECT_EQ(mesh.read(1 - writer, key_of(49), "t/1/text"), "w");
    }
  }
};

TEST_F(ReconcilingAHundredDifferences, CostsLessThanFiveKilobytes) { expect_below(4'600); }

TEST_F(ReconcilingAHundredDifferences, CostsLessThanSixKilobytesWithAnOlderPeer) {
  traffic.bare_symbols = false;
  expect_below(6'000);
}

TEST_F(PeerReconciliation, RunsWhenOnlyOneSideLacksACursor) {
  for (const std::size_t node : {0, 1}) {
    mesh.cut(0, 1);
    mesh.write(1 - node, key_of(7), "t/1/text", "w" + std::to_string(node));
    traffic.begin();
    mesh.erase_cursors(node);
    mesh.heal();
    ASSERT_TRUE(mesh.settle());
    EXPECT_TRUE(mesh.equal());
    EXPECT_EQ(traffic.parts, 1u);
    EXPECT_LT(traffic.offered_keys, 10u);
    EXPECT_LT(traffic.bytes, 2'000u);
  }
}

TEST_F(PeerReconciliation, FindsRecordsThatOnlyOneSideHas) {
  mesh.cut(0, 1);
  mesh.insert(0, crdt::Record{"only here", "value"});
  mesh.insert(1, crdt::Record{"only there", "value"});
  restart_without_cursors();
  mesh.heal();
  ASSERT_TRUE(mesh.settle());
  EXPECT_TRUE(mesh.equal());
  EXPECT_EQ(mesh.digest(0).records, kDocuments + 2u);
  EXPECT_EQ(traffic.offered_keys, 0u);
}

TEST_F(PeerReconciliation, FallsBackToAFullScanIfTooMuchDiffers) {
  mesh.cut(0, 1);
  for (int i = 0; i < 2'100; ++i) mesh.write(0, key_of(i), "t/1/text", "w");
  restart_without_cursors();
  mesh.heal();
  ASSERT_TRUE(mesh.settle());
  EXPECT_TRUE(mesh.equal());
  EXPECT_GE(traffic.offered_keys, 2u * kDocuments);
}

// Both sides must make the same decision, or one of them waits for a minute.
TEST(PeerSmallReconciliation, IsSkippedIfOneStoreIsNearlyEmpty) {
  Mesh mesh(2, 75, reconciling(100, 1'000));
  TrafficCounter traffic(mesh);
  mesh.cut(0, 1);
  for (int i = 0; i < 500; ++i) mesh.write(0, key_of(i), "t/1/text", "v");
  for (int i = 0; i < 10; ++i) mesh.write(1, key_of(i), "t/1/text", "w");
  mesh.heal();
  ASSERT_TRUE(mesh.settle(20));
  EXPECT_TRUE(mesh.equal());
  EXPECT_EQ(traffic.parts, 0u);
}

TEST_F(PeerReconciliation, FallsBackToAFullScanAfterAMinuteOfSilence) {
  mesh.tap([](std::size_t, std::size_t, BytesView frame) {
    crdt::ReceivedNames names;
    const auto read = gossip::read_frame(frame, names);
    Bytes passed;
    for (const Message& message : read->messages) {
      const auto* compare = std::get_if<gossip::Compare>(&message);
      if (compare != nullptr && compare->step == gossip::Compare::Step::kPartFound) return passed;
    }
    return Bytes(frame);
  });
  mesh.cut(0, 1);
  mesh.write(0, key_of(7), "t/1/text", "w");
  for (const std::size_t node : {0, 1}) mesh.erase_cursors(node);
  mesh.heal();
  mesh.pass(50s);
  EXPECT_FALSE(mesh.equal());
  mesh.pass(60s);
  ASSERT_TRUE(mesh.settle());
  EXPECT_TRUE(mesh.equal());
}

// Either side may write or restart during reconciliation. A peer must still have all the data that
// its cursors cover afterwards.
TEST(PeerSmallReconciliation, MissesNoConcurrentChange) {
  std::size_t range_count = 0;
  const std::uint64_t seeds = tests::case_count(15, 100);
  for (std::uint64_t seed = 0; seed < seeds; ++seed) {
    tests::SeededChoices choices(seed);
    const std::size_t nodes = 2 + choices.below(2);
    Mesh mesh(nodes, seed, reconciling(1, 1 + choices.below(12)));
    const auto write = [&] {
      const std::string value = std::to_string(choices.below(1'000'000));
      mesh.write(choices.below(nodes), "k" + std::to_string(choices.below(30)), "t/1/text", value);
    };
    for (int i = 0; i < 40; ++i) write();
    ASSERT_TRUE(mesh.settle());
    TrafficCounter traffic(mesh);
    for (int round = 0; round < 3; ++round) {
      mesh.cut(0, 1);
      for (std::uint64_t i = choices.below(10); i > 0; --i) write();
      for (std::size_t node = 0; node < nodes; ++node) {
        if (choices.below(3) > 0) mesh.erase_cursors(node);
      }
      mesh.heal();
      for (int i = 0; i < 150; ++i) {
        if (choices.below(8) == 0) write();
        if (!mesh.deliver_one()) mesh.pass_time();
      }
    }
    ASSERT_TRUE(mesh.settle()) << "seed " << seed;
    ASSERT_TRUE(mesh.equal()) << "seed " << seed;
    range_count += traffic.parts;
  }
  EXPECT_GT(range_count, seeds);
}

// A peer without a cursor must be offered these documents, because each may hide a fork.
TEST(PeerSmallReconciliation, OffersUnacknowledgedWritesAfterwards) {
  Mesh mesh(2, 5, reconciling(1, 4));
  TrafficCounter traffic(mesh);
  mesh.cut(0, 1);
  for (int i = 0; i < 20; ++i) mesh.write(i % 2, key_of(i / 4), "t/1/text", std::to_string(i));
  mesh.heal();
  ASSERT_TRUE(mesh.settle());
  EXPECT_TRUE(mesh.equal());
  EXPECT_GE(traffic.parts, 1u);
  EXPECT_GE(traffic.offered_keys, 5u);
}

// The peer keeps its replica id, and the other peer has no cursor that would reveal the rollback.
TEST(PeerSmallReconciliation, DetectsAVmRollbackAfterwardsAndLosesNothing) {
  Mesh mesh(2, 6, reconciling(1, 4));
  for (int i = 0; i < 10; ++i) mesh.write(0, key_of(i), "t/1/text", "v");
  ASSERT_TRUE(mesh.settle());
  const node::MemoryStore before = mesh.snapshot(0);
  mesh.write(0, key_of(5), "t/2/text", "gone");
  ASSERT_TRUE(mesh.settle());
  mesh.cut(0, 1);
  mesh.roll_back_vm(0, before);
  for (const char* path : {"t/3/text", "t/4/text", "t/5/text"}) {
    mesh.write(0, key_of(5), path, "since");
  }
  TrafficCounter traffic(mesh);
  mesh.erase_cursors(1);
  mesh.heal();
  ASSERT_TRUE(mesh.settle());
  EXPECT_TRUE(mesh.equal());
  EXPECT_GE(traffic.parts, 1u);
  for (const std::size_t node : {0, 1}) {
    EXPECT_EQ(mesh.read(node, key_of(5), "t/2/text"), "gone") << node;
    EXPECT_EQ(mesh.read(node, key_of(5), "t/3/text"), "since") << node;
    EXPECT_EQ(mesh.read(node, key_of(5), "t/5/text"), "since") << node;
  }
}

// A faulty peer that plays the sender of the sketch.
class PeerReconciliationHostile : public testing::Test {
 protected:
  static gossip::Config always_reconcile() {
    gossip::Config config;
    config.reconciliation_items_min = 1;
    return config;
  }

  PeerReconciliationHostile() {
    for (int i = 0; i < 5; ++i) victim.write(key_of(i), "t/1/text", "v");
    mallory.begin();
    const auto resume = mallory.receive_first<gossip::Resume>();
    EXPECT_TRUE(resume && resume->items > 0);
    mallory.send(gossip::Resume{7, {test::LonePeer::kEpoch, 1}});
    const bool smaller = victim.key() < public_key_of(test::hostile_key(1));
    round = smaller ? resume->scan << 16 ^ 7 : 7 << 16 ^ resume->scan;
  }

  void send(gossip::Compare::Step step, const Bytes& body) {
    gossip::Compare compare;
    compare.step = step;
    compare.round = round;
    compare.symbols = body;
    mallory.send(compare);
  }
  void expect_dropped(const std::string& why) {
    EXPECT_TRUE(mallory.dropped());
    EXPECT_THAT(victim.notices(), testing::Contains(testing::HasSubstr(why)));
  }

  test::LonePeer victim{{test::hostile_config(1, "mallory")}, always_reconcile()};
  test::HostilePeer mallory{victim, 1};
  std::uint32_t round = 0;
};

TEST_F(PeerReconciliationHostile, AnOversizedRangeKeyDropsTheLink) {
  send(gossip::Compare::Step::kPart, crdt::ByteWriter().length_prefixed(Bytes(600, 'd')).take());
  expect_dropped("invalid reconciliation range");
}

TEST_F(PeerReconciliationHostile, ARepeatedRangeDropsTheLink) {
  send(gossip::Compare::Step::kPart, crdt::ByteWriter().length_prefixed("dk").take());
  EXPECT_FALSE(mallory.dropped());
  send(gossip::Compare::Step::kPart, crdt::ByteWriter().length_prefixed("dk").take());
  expect_dropped("repeated a reconciliation range");
}

TEST_F(PeerReconciliationHostile, CompletingAnAbandonedRangeDropsTheLink) {
  send(gossip::Compare::Step::kPart, crdt::ByteWriter().length_prefixed("").take());
  for (int i = 0; i < 70; ++i) {
    victim.pass(1s);
    mallory.send(gossip::Pong{});
  }
  ASSERT_FALSE(mallory.dropped());
  const auto last = mallory.receive_first<gossip::Compare>();
  ASSERT_TRUE(last);
  EXPECT_EQ(last->step, gossip::Compare::Step::kPartAll);
  send(gossip::Compare::Step::kPartNames, gossip::encode(gossip::ItemList{1, {}, {}}));
  expect_dropped("had abandoned");
}

}  // namespace
