// Valid data can exceed a frame. It must still replicate, in parts or through an offer.
#include <gtest/gtest.h>

#include "crdt/document/record.h"
#include "gossip/crypto/secure_channel.h"
#include "gossip/peer/peer.h"
#include "gossip/protocol/change_wire.h"
#include "gossip/protocol/wire.h"
#include "tests/support/gossip/hostile_peer.h"
#include "tests/support/gossip/mesh.h"

namespace {

using test::Mesh;

// Runs `write` while node 0 is isolated. Node 1 then syncs with node 0, and node 2 only with node
// 1.
template <class Write>
void relay(Mesh& mesh, Write write) {
  ASSERT_TRUE(mesh.settle());
  mesh.cut(0, 1);
  mesh.cut(0, 2);
  write();
  mesh.heal(0, 1);
  ASSERT_TRUE(mesh.settle());
  ASSERT_TRUE(mesh.equal());
}

// The delta that results from merging a fragment may be too large to forward as one push.
TEST(PeerSize, ForwardsADocumentThatIsLargerThanAFrame) {
  Mesh mesh(3, 1);
  relay(mesh, [&] {
    const std::string value(16'000, 'x');
    for (int i = 0; i < 80; ++i) mesh.write(0, "k", "p" + std::to_string(i), value);
  });
}

// A log row lists every record of one answer, so the keys of a few hundred rows can exceed a frame.
TEST(PeerSize, SplitsAnOfferWhoseRecordKeysExceedAFrame) {
  Mesh mesh(3, 2);
  ASSERT_TRUE(mesh.settle());
  mesh.cut(0, 1);
  mesh.cut(0, 2);
  mesh.cut(1, 2);
  for (int i = 0; i < 5'000; ++i) {
    std::string key = "t" + std::to_string(i);
    key.resize(crdt::kRecordKeyBytesMax, '.');
    mesh.insert(0, {key, "v"});
  }
  mesh.heal(0, 1);
  ASSERT_TRUE(mesh.settle());
  mesh.heal(1, 2);
  ASSERT_TRUE(mesh.settle());
  EXPECT_TRUE(mesh.equal());
}

TEST(PeerSize, LargeRecordsAreAnsweredInMessagesThatFitAFrame) {
  Mesh mesh(3, 3);
  relay(mesh, [&] {
    mesh.insert(0, {"p1", std::string(250'000, 'x')});
    mesh.insert(0, {"p2", std::string(900'000, 'y')});
    mesh.insert(0, {"p3", std::string(crdt::kRecordValueBytesMax, 'z')});
  });
}

TEST(PeerSize, AChangeLargerThanAFrameIsOfferedInsteadOfPushed) {
  Mesh mesh(2, 5);
  ASSERT_TRUE(mesh.settle());
  mesh.insert(0, std::vector<crdt::Record>{{"p1", std::string(900'000, 'x')},
                                           {"p2", std::string(900'000, 'y')}});
  ASSERT_TRUE(mesh.settle());
  EXPECT_TRUE(mesh.equal());
  EXPECT_EQ(mesh.digest(1).records, 2u);
}

TEST(PeerSize, AChangeOfMoreLeavesThanAPushMayHaveIsOfferedInstead) {
  test::LonePeer writer{{test::hostile_config(1, "reader")}};
  test::HostilePeer reader(writer);
  reader.begin();
  reader.send(gossip::Resume{1, {}});
  reader.send(gossip::Resolved{1, 0});
  static_cast<void>(reader.receive());
  const auto write = [&](const std::string& key, std::uint64_t leaves) {
    crdt::Delta delta;
    delta.advance = {{test::LonePeer::kEpoch, leaves}};
    for (std::uint64_t dot = 1; dot <= leaves; ++dot) {
      delta.written.push_back({"p" + std::to_string(dot), {test::LonePeer::kEpoch, dot}});
    }
    writer.batch([&](gossip::Peer& peer, crdt::Repository& repository) {
      const crdt::Change change{{{key, delta}}, {}};
      peer.push(repository.apply(change)->seq, change);
    });
  };
  write("small", gossip::kPushDotsMax);
  EXPECT_TRUE(reader.receive_first<gossip::Push>());
  write("large", gossip::kPushDotsMax + 1);
  const auto incoming = reader.receive();
  ASSERT_EQ(incoming.size(), 1u);
  const auto* offer = std::get_if<gossip::Offer>(&incoming.front());
  ASSERT_TRUE(offer);
  EXPECT_EQ(offer->documents.front().key, "large");
}

// The receiver's size limit must admit every document that a writer can produce.
TEST(PeerSize, TheLargestDocumentThatAPeerWritesReachesTheOthers) {
  Mesh mesh(2, 6);
  ASSERT_TRUE(mesh.settle());
  mesh.cut(0, 1);
  const std::string value(crdt::kValueBytesMax, 'x');
  const std::size_t leaf = crdt::Document::kLeafBytes + value.size() + 4;
  const std::size_t fit = (crdt::Repository::kOwnBytesMax - crdt::Document::kEntryBytes) / leaf;
  for (std::size_t i = 0; i < fit; ++i) mesh.write(0, "k", std::to_string(1000 + i), value);
  mesh.heal(0, 1);
  ASSERT_TRUE(mesh.settle());
  EXPECT_TRUE(mesh.equal());
  EXPECT_EQ(mesh.document(1, "k").leaf_count(), fit);
}

TEST(PeerSize, TheLargestRecordIsPushedToLinkedPeers) {
  Mesh mesh(2, 4);
  ASSERT_TRUE(mesh.settle());
  mesh.insert(0, {"p", std::string(crdt::kRecordValueBytesMax, 'x')});
  ASSERT_TRUE(mesh.settle());
  EXPECT_TRUE(mesh.equal());
}

}  // namespace
