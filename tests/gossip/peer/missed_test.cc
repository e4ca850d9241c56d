// After a reconnect, a peer receives the changes that it has certainly missed without requesting
// them.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <optional>
#include <string>
#include <vector>

#include "crdt/codec/codec.h"
#include "gossip/peer/peer.h"
#include "gossip/protocol/wire.h"
#include "tests/support/gossip/hostile_peer.h"
#include "tests/support/gossip/mesh.h"

namespace {

using test::hostile_config;
using test::HostilePeer;
using test::LonePeer;
using test::Mesh;

// Records the messages on all links until the end of the test.
class MessageLog {
 public:
  explicit MessageLog(Mesh& mesh) {
    mesh.tap([this](std::size_t from, std::size_t, crdt::BytesView frame) {
      const auto read = gossip::read_frame(frame, names_[from]);
      if (read) all_.insert(all_.end(), read->messages.begin(), read->messages.end());
      return crdt::Bytes(frame);
    });
  }
  template <class Kind>
  std::vector<Kind> of() const {
    std::vector<Kind> found;
    for (const gossip::Message& message : all_) {
      if (const auto* one = std::get_if<Kind>(&message)) found.push_back(*one);
    }
    return found;
  }

 private:
  std::map<std::size_t, crdt::ReceivedNames> names_;
  std::vector<gossip::Message> all_;
};

std::string channel(int i) { return "channel/T/" + std::to_string(i); }

TEST(PeerMissed, SendsOneWritersMissedChangesWithoutOffersOrRequests) {
  Mesh mesh(2, 1);
  ASSERT_TRUE(mesh.settle());
  for (int i = 0; i < 40; ++i) mesh.write(0, channel(i), "p", "before");
  ASSERT_TRUE(mesh.settle());
  mesh.cut(0, 1);
  mesh.restart(0);
  for (int i = 0; i < 30; ++i) mesh.write(0, channel(i), i % 2 == 0 ? "p" : "q", "meanwhile");
  mesh.restart(0);
  mesh.restart(1);
  const MessageLog sent(mesh);
  mesh.heal();
  ASSERT_TRUE(mesh.settle());
  EXPECT_TRUE(mesh.equal());
  EXPECT_EQ(mesh.read(1, channel(28), "p"), "meanwhile");
  EXPECT_TRUE(sent.of<gossip::Want>().empty());
  for (const auto& offer : sent.of<gossip::Offer>()) EXPECT_TRUE(offer.documents.empty());
}

// Both other peers have the missed changes, and the first to link may send the other's too.
TEST(PeerMissed, ChangesThatArriveByTwoRoutesConverge) {
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    Mesh mesh(3, seed);
    ASSERT_TRUE(mesh.settle());
    for (int i = 0; i < 10; ++i) mesh.write(0, channel(i), "p", "before");
    ASSERT_TRUE(mesh.settle());
    mesh.isolate(2);
    for (int i = 0; i < 10; ++i) mesh.write(i % 2, channel(i), "p", "meanwhile");
    mesh.write(2, channel(3), "q", "alone");
    mesh.restart(2);
    mesh.heal();
    for (std::uint64_t i = 0; i < 3 * seed; ++i) mesh.deliver_one();
    mesh.write(0, channel(3), "r", "again");
    ASSERT_TRUE(mesh.settle());
    ASSERT_TRUE(mesh.equal()) << "seed " << seed;
    ASSERT_EQ(mesh.read(2, channel(3), "r"), "again") << "seed " << seed;
    ASSERT_EQ(mesh.read(0, channel(3), "q"), "alone") << "seed " << seed;
  }
}

// If the last missed changes leave in the same batch as earlier ones, the peer must still wake to
// send the offer.
TEST(PeerMissed, AnOfferFollowsAtOnceHoweverMuchWasMissed) {
  for (int documents = 1; documents < 8; ++documents) {
    LonePeer victim({hostile_config(1, "mallory")});
    for (int i = 0; i <= documents; ++i) victim.write(channel(i), "p", crdt::Bytes(15'000, 'x'));
    HostilePeer mallory(victim, 1);
    mallory.begin();
    gossip::Resume resume{1, {LonePeer::kEpoch, 1}};
    resume.takes_missed = true;
    mallory.send(resume);
    for (int i = 0; i < 5; ++i) {  // Runs until the peer has stopped waiting for its first request.
      mallory.send(gossip::Pong{});
      victim.pass(std::chrono::seconds(1));
    }
    while (victim.wake_at() <= victim.now()) victim.pass({});
    const auto incoming = mallory.receive();
    const auto parts = std::ranges::count_if(incoming, [](const gossip::Message& message) {
      return std::holds_alternative<gossip::FragmentPart>(message);
    });
    EXPECT_EQ(parts, documents);
    EXPECT_TRUE(std::holds_alternative<gossip::Offer>(incoming.back())) << "of " << documents;
  }
}

// An early offer would move the receiver's cursor past changes that are still unsent, and they
// would be skipped.
TEST(PeerMissed, SendsAllMissedChangesBeforeTheFirstOffer) {
  LonePeer victim({hostile_config(1, "mallory")});
  constexpr int kDocuments = 200;
  for (int i = 0; i <= kDocuments; ++i) victim.write(channel(i), "p", crdt::Bytes(15'000, 'x'));
  HostilePeer mallory(victim, 1);
  mallory.begin();
  static_cast<void>(mallory.receive());
  gossip::Resume resume{1, {LonePeer::kEpoch, 1}};
  resume.takes_missed = true;
  mallory.send(resume);
  int came = 0;
  std::optional<gossip::Offer> offer;
  for (int i = 0; i < 1'000 && !offer; ++i) {
    std::vector<gossip::Message> answers;
    for (const gossip::Message& message : mallory.receive()) {
      if (const auto* named = std::get_if<gossip::Offer>(&message)) offer = *named;
      ASSERT_TRUE(!offer || came == kDocuments) << "after " << came;
      if (std::holds_alternative<gossip::Ping>(message)) answers.emplace_back(gossip::Pong{});
      const auto* part = std::get_if<gossip::FragmentPart>(&message);
      if (part != nullptr && part->missed) ++came;
    }
    // Occasionally the receiver is slow.
    victim.pass(std::chrono::milliseconds(i % 100 == 50 ? 2'500 : 1));
    mallory.send_all(answers);
  }
  ASSERT_TRUE(offer);
  EXPECT_TRUE(offer->tail && offer->documents.empty());
}

// The victim's VM may have been rolled back, so the sender may know a different change with the
// same dot.
TEST(PeerMissed, RescansIfAMissedFragmentCoversUnacknowledgedWrites) {
  LonePeer victim({hostile_config(1, "mallory")});
  {
    HostilePeer mallory(victim, 1);
    mallory.begin();
    mallory.send_all({gossip::Resume{1, {}}, gossip::Offer{1, 0, 7, true, {}, {}, {}}});
    victim.pass(std::chrono::seconds(3));
    victim.ended(mallory.link());
  }
  victim.write("k", "p", "kept");
  HostilePeer mallory(victim, 1);
  mallory.begin();
  const auto resume = mallory.receive_first<gossip::Resume>();
  ASSERT_TRUE(resume && resume->takes_missed);
  const crdt::Fragment killing{
      {{LonePeer::kEpoch, 1}}, {{HostilePeer::kEpoch, 1}, {LonePeer::kEpoch, 1}}, {}, {}};
  mallory.send(gossip::FragmentPart{"k", 0, true, crdt::encode(killing), false, true});
  const auto again = mallory.receive_first<gossip::Resume>();
  ASSERT_TRUE(again);
  EXPECT_FALSE(again->takes_missed);
  victim.batch([](gossip::Peer&, crdt::Repository& repository) {
    const crdt::Leaf* leaf = (*repository.document("k"))->winner("p");
    ASSERT_NE(leaf, nullptr);
    EXPECT_EQ(leaf->value, "kept");
  });
}

}  // namespace
