// Clusters that mix three releases: one that knows only wire version 1, the current one, and a
// future one that sends unknown fields and messages.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <map>
#include <string>
#include <utility>

#include "crdt/document/state_hash.h"
#include "gossip/protocol/wire.h"
#include "tests/support/gossip/frame_v1.h"
#include "tests/support/gossip/hostile_peer.h"
#include "tests/support/gossip/mesh.h"

namespace {

using crdt::Bytes;
using crdt::BytesView;
using test::Mesh;
using namespace std::chrono_literals;
using testing::HasSubstr;

// Counts frames and messages by kind, and forwards them unchanged.
class Listener {
 public:
  explicit Listener(Mesh& mesh) : mesh_(mesh) {
    mesh_.tap([this](std::size_t from, std::size_t to, BytesView frame) {
      ++frames_;
      return pass(from, to, frame);
    });
  }
  Listener(const Listener&) = delete;
  Listener& operator=(const Listener&) = delete;
  virtual ~Listener() = default;

  [[nodiscard]] const std::map<std::string, std::size_t>& counts() const { return counts_; }
  [[nodiscard]] std::size_t frames() const { return frames_; }

 protected:
  // Reduces the frame to what a version 1 peer can read or send, and counts its messages.
  Bytes through_v1(std::size_t from, std::size_t to, BytesView frame) {
    Bytes bytes;
    for (const tests::MessageV1& message : decoders_[{from, to}].decode(frame)) {
      ++counts_[message.name];
      bytes += message.bytes;
    }
    return bytes;
  }

  virtual Bytes pass(std::size_t from, std::size_t to, BytesView frame) {
    static_cast<void>(through_v1(from, to, frame));
    return Bytes(frame);
  }

 private:
  Mesh& mesh_;
  std::size_t frames_ = 0;
  std::map<std::string, std::size_t> counts_;
  std::map<std::pair<std::size_t, std::size_t>, tests::FrameDecoderV1> decoders_;
};

// Peer 0 is current, peer 1 knows only version 1, and peer 2 runs a future release.
class MixedReleases : public Listener {
 public:
  using Listener::Listener;

  [[nodiscard]] std::size_t added() const { return added_; }  // Unknown messages sent to peer 0.
  [[nodiscard]] std::size_t reconciliations() const { return reconciliations_; }

 protected:
  Bytes pass(std::size_t from, std::size_t to, BytesView frame) override {
    Bytes output(frame);
    if (from == 1) output = through_v1(from, to, output);
    if (from != 1 && to != 1) reconciliations_ += reconciliations_in(frame);
    if (from == 2) {
      output = tests::as_future_release(output);
      if (to == 0) added_ += tests::future_messages_added(frame);
    }
    if (to == 1) output = through_v1(from, to, output);
    return output;
  }

 private:
  static std::size_t reconciliations_in(BytesView frame) {
    crdt::ReceivedNames names;  // Frames with pushes may fail to decode, but have no sketches.
    const auto read = gossip::read_frame(frame, names);
    if (!read) return 0;
    return std::count_if(read->messages.begin(), read->messages.end(), [](const auto& message) {
      const auto* compare = std::get_if<gossip::Compare>(&message);
      return compare != nullptr && compare->step == gossip::Compare::Step::kBarePart;
    });
  }

  std::size_t added_ = 0;
  std::size_t reconciliations_ = 0;
};

// Runs edits on all peers, cuts and a restart. That exercises pushes, buffered pushes, scans,
// fragments and forwarding.
void run_workload(Mesh& mesh) {
  ASSERT_TRUE(mesh.settle());
  for (int round = 0; round < 4; ++round) {
    for (int i = 0; i < 24; ++i) {
      const std::string key = "k" + std::to_string(i % 7);
      mesh.write(i % 3, key, "t/" + std::to_string(i % 5) + "/text", "v" + std::to_string(i));
      if (i % 6 == 0) mesh.remove((i + 1) % 3, key, "t/1/text");
      mesh.deliver_one();
    }
    if (round == 0) mesh.cut(0, 1);
    if (round == 1) mesh.cut(1, 2);
    if (round == 2) mesh.heal();
    if (round == 2) mesh.restart(1);
    ASSERT_TRUE(mesh.settle());
  }
}

TEST(MixedVersions, VersionOneCurrentAndFuturePeersConverge) {
  Mesh mesh(3, 50);
  MixedReleases releases(mesh);
  ASSERT_NO_FATAL_FAILURE(run_workload(mesh));
  EXPECT_TRUE(mesh.equal());
  for (const std::string& notice : mesh.notices()) {
    EXPECT_THAT(notice, testing::Not(HasSubstr("dropped the link"))) << notice;
  }
}

TEST(MixedVersions, VersionOneAndFuturePeersRunAntiEntropy) {
  Mesh mesh(3, 51);
  MixedReleases releases(mesh);
  ASSERT_NO_FATAL_FAILURE(run_workload(mesh));
  mesh.pass(70min);
  EXPECT_TRUE(mesh.equal());
  for (std::size_t node = 0; node < 3; ++node) {
    EXPECT_EQ(mesh.peer(node).anti_entropy_checker().counts().differed, 0u) << node;
  }
  EXPECT_GT(mesh.peer(0).anti_entropy_checker().counts().same, 0u);
}

TEST(MixedVersions, AMessageThatOnlyALaterReleaseKnowsIsCounted) {
  Mesh mesh(3, 52);
  MixedReleases releases(mesh);
  ASSERT_NO_FATAL_FAILURE(run_workload(mesh));
  for (const gossip::PeerStatus& peer : mesh.status(0)) {
    EXPECT_EQ(peer.skipped, peer.name == "c" ? releases.added() : 0u) << peer.name;
  }
}

// Version 1 has no set reconciliation, so the peer is offered every key.
TEST(MixedVersions, SkipsReconciliationWithAVersionOnePeer) {
  Mesh mesh(3, 54,
            [](std::size_t, gossip::Config& config) { config.reconciliation_items_min = 1; });
  MixedReleases releases(mesh);
  ASSERT_NO_FATAL_FAILURE(run_workload(mesh));
  for (std::size_t node = 0; node < 3; ++node) {
    mesh.isolate(node);
    mesh.write(node, "k3", "t/9/text", "w" + std::to_string(node));
    mesh.erase_cursors(node);
    mesh.heal();
    ASSERT_TRUE(mesh.settle());
    EXPECT_TRUE(mesh.equal());
  }
  EXPECT_FALSE(releases.counts().contains("compare"));
  EXPECT_GT(releases.reconciliations(), 0u);  // The two other peers still reconcile.
  for (const std::string& notice : mesh.notices()) {
    EXPECT_THAT(notice, testing::Not(HasSubstr("dropped the link"))) << notice;
  }
}

// Every struct has an extra field and every second message is unknown. The peers must still
// exchange the same number of known messages.
TEST(MixedVersions, FutureFieldsAndMessagesCauseNoExtraTraffic) {
  class Later : public Listener {
   public:
    using Listener::Listener;

   protected:
    Bytes pass(std::size_t from, std::size_t to, BytesView frame) override {
      Bytes output = Listener::pass(from, to, frame);
      return from == 1 ? tests::as_future_release(output) : output;
    }
  };
  const auto message_counts = [](auto listen) {
    Mesh mesh(2, 53);
    const auto listener = listen(mesh);
    for (int i = 0; i < 20; ++i) mesh.write(i % 2, "k" + std::to_string(i % 3), "t/1/text", "v");
    EXPECT_TRUE(mesh.settle());
    for (int i = 0; i < 20; ++i) mesh.write(i % 2, "k" + std::to_string(i % 3), "t/2/text", "w");
    EXPECT_TRUE(mesh.settle());
    mesh.pass(1h);
    EXPECT_TRUE(mesh.equal());
    return listener->counts();
  };
  const auto current = message_counts([](Mesh& mesh) { return std::make_unique<Listener>(mesh); });
  const auto later = message_counts([](Mesh& mesh) { return std::make_unique<Later>(mesh); });
  EXPECT_EQ(current, later);
  EXPECT_GT(current.at("fragment"), 0u);
  EXPECT_GT(current.at("push"), 0u);
}

}  // namespace
