// An authenticated peer that violates the protocol. The victim must drop the link, log the reason
// and store none of the invalid data.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <limits>

#include "crdt/codec/codec.h"
#include "gossip/protocol/wire.h"
#include "gossip/sync/log_receiver.h"
#include "tests/support/gossip/hostile_peer.h"

namespace {

using crdt::ReplicaId;
using gossip::FragmentPart;
using gossip::Hello;
using gossip::Message;
using gossip::Offer;
using gossip::Peer;
using gossip::Push;
using gossip::Resume;
using test::forged_change;
using test::hostile_config;
using test::HostilePeer;
using test::LonePeer;
using testing::Contains;
using testing::HasSubstr;
using testing::Not;
using namespace std::chrono_literals;

class PeerHostile : public testing::Test {
 protected:
  LonePeer victim{{hostile_config(1, "mallory"), hostile_config(2, "trent")}};
  HostilePeer mallory{victim, 1};

  // Returns the number of the scan that the victim requested, or 0 if it sent no Resume.
  std::uint32_t scan() {
    const auto resume = mallory.receive_first<Resume>();
    return resume ? resume->scan : 0;
  }

  void expect_dropped(const std::string& why) {
    EXPECT_TRUE(mallory.dropped());
    EXPECT_THAT(victim.notices(), Contains(AllOf(HasSubstr("mallory"), HasSubstr(why))));
  }
};

TEST_F(PeerHostile, AnHonestPeerIsNotDropped) {
  mallory.begin();
  mallory.send(Push{1, true, forged_change(HostilePeer::kEpoch, 1)});
  EXPECT_FALSE(mallory.dropped());
  EXPECT_FALSE(victim.data().empty());
  EXPECT_TRUE(mallory.receive_first<gossip::Pushed>());
}

TEST_F(PeerHostile, EveryViolationIsCountedInTheStatus) {
  mallory.begin();
  mallory.send(Push{1, true, forged_change({123}, 1)});
  EXPECT_EQ(victim.status().violations, 1U);
  HostilePeer again(victim, 1);
  again.begin();
  again.send_frame("no frame");
  EXPECT_TRUE(again.dropped());
  EXPECT_EQ(victim.status().violations, 2U);
}

// This happens when a machine is cloned and both copies run.
TEST_F(PeerHostile, DetectsADuplicateIdentityWhenTwoEpochsAlternate) {
  mallory.begin();
  HostilePeer copy(victim, 1);
  copy.begin({667});
  EXPECT_FALSE(victim.status().duplicate_identity) << "it may have been restarted";
  EXPECT_FALSE(copy.receive_first<gossip::Linked>()->duplicate_identity);
  HostilePeer first(victim, 1);
  first.begin();
  EXPECT_TRUE(victim.status().duplicate_identity);
  EXPECT_TRUE(first.receive_first<gossip::Linked>()->duplicate_identity)
      << "it can see that by no other means";
  EXPECT_THAT(victim.notices(), Contains(HasSubstr("two processes have the key of mallory")));
  victim.pass(10min);
  EXPECT_FALSE(victim.status().duplicate_identity) << "the copy was stopped";
}

TEST_F(PeerHostile, ReportsItsOwnDuplicateIdentityWhenNotified) {
  mallory.begin();
  EXPECT_FALSE(victim.peer().duplicate_identity());
  mallory.send(gossip::Linked{{}, false, gossip::Feed::kAll, true});
  EXPECT_TRUE(victim.peer().duplicate_identity());
  EXPECT_THAT(victim.notices(), Contains(HasSubstr("another process has this peer's key")));
  victim.pass(10min);
  EXPECT_FALSE(victim.peer().duplicate_identity());
}

// Both peers may dial at once, and one link is then closed. That must not be logged as a failure to
// reach the peer.
TEST_F(PeerHostile, ClosingARedundantLinkLogsNoError) {
  victim.pass(0ms);
  victim.pass(1s);
  ASSERT_THAT(victim.take_dials(), Contains("mallory:1"));
  const gossip::LinkId spare = victim.dialled("mallory:1");
  mallory.begin();
  victim.ended(spare);
  EXPECT_THAT(victim.notices(), Not(Contains(HasSubstr("not linked with mallory"))));
}

// The failed dial must not stay marked as pending. Otherwise the peers would stay unlinked whenever
// the other side cannot dial.
TEST_F(PeerHostile, RedialsAfterADialFailedDuringAnInboundLink) {
  victim.pass(0ms);
  victim.pass(1s);
  ASSERT_THAT(victim.take_dials(), Contains("mallory:1"));
  mallory.begin();
  victim.batch([&](Peer& peer, crdt::Repository&) {
    peer.dial_failed(victim.now(), "mallory:1", "timed out");
  });
  victim.ended(mallory.link());
  victim.pass(1min);
  EXPECT_THAT(victim.take_dials(), Contains("mallory:1"));
}

TEST_F(PeerHostile, RefusesAFirstHandChangeWithAnotherReplicaId) {
  mallory.begin();
  const auto before = victim.data();
  mallory.send(Push{1, true, forged_change({123}, 1)});
  expect_dropped("its own change under a replica id that it did not announce");
  EXPECT_EQ(victim.data(), before);
}

TEST_F(PeerHostile, OneForgedDeltaRejectsTheWholeFirstHandChange) {
  mallory.begin();
  const auto before = victim.data();
  crdt::Change change = forged_change(HostilePeer::kEpoch, 1, "a");
  change.deltas.push_back(forged_change({123}, 1, "b").deltas.front());
  mallory.send(Push{1, true, change});
  EXPECT_TRUE(mallory.dropped());
  EXPECT_EQ(victim.data(), before);
}

TEST_F(PeerHostile, AcceptsARelayedChangeFromAnyReplica) {
  mallory.begin();
  mallory.send(Push{1, false, forged_change({123}, 1)});
  EXPECT_FALSE(mallory.dropped());
  EXPECT_FALSE(victim.data().empty());
}

TEST_F(PeerHostile, RefusesAPushThatAdvancesTheReceiversOwnCounter) {
  mallory.begin();
  const auto before = victim.data();
  const std::uint64_t last = (std::uint64_t{1} << 48) - 1;
  crdt::Change change = forged_change(LonePeer::kEpoch, 1);
  change.deltas[0].delta.advance = {{LonePeer::kEpoch, last}};
  mallory.send(Push{1, false, change});
  expect_dropped("this process");
  EXPECT_EQ(victim.data(), before);
  victim.write("k", "p", "mine");  // The victim's counter is still usable.
}

TEST_F(PeerHostile, RefusesAFragmentThatAdvancesTheReceiversOwnCounter) {
  mallory.begin();
  mallory.send(Offer{scan(), 0, 1, true, {}, {{"k", 1}}, {}});
  const auto before = victim.data();
  crdt::Fragment fragment;
  fragment.version = {{LonePeer::kEpoch, 5}};
  mallory.send(FragmentPart{"k", 0, true, crdt::encode(fragment)});
  expect_dropped("this process");
  EXPECT_EQ(victim.data(), before);
}

TEST_F(PeerHostile, ASecondHelloDropsTheLink) {
  mallory.begin();
  mallory.send(Hello{1, HostilePeer::kEpoch, 0, "a friend"});
  expect_dropped("Hello twice");
}

TEST_F(PeerHostile, AMissingHelloDropsTheLink) {
  mallory.shake_hands();
  const auto before = victim.data();
  mallory.send(Push{1, false, forged_change({123}, 1)});
  expect_dropped("first message was not Hello");
  EXPECT_EQ(victim.data(), before);
}

TEST_F(PeerHostile, AnnouncingTheReceiversReplicaIdDropsTheLink) {
  mallory.begin(LonePeer::kEpoch);
  expect_dropped("own replica id");
}

// Otherwise the peer could impersonate the other's first-hand changes and move its cursor.
TEST_F(PeerHostile, AnnouncingAnotherPeersReplicaIdDropsTheLink) {
  HostilePeer trent(victim, 2);
  trent.begin(ReplicaId{42});
  mallory.begin(ReplicaId{42});
  expect_dropped("another peer's replica id");
  EXPECT_FALSE(trent.dropped());
}

TEST_F(PeerHostile, ANewerLinkOfTheSamePeerReplacesTheOldOne) {
  HostilePeer again(victim, 1);
  mallory.begin();
  again.begin();
  EXPECT_TRUE(mallory.dropped());
  EXPECT_FALSE(again.dropped());
  mallory.send(Push{1, true, forged_change(HostilePeer::kEpoch, 1)});
  EXPECT_TRUE(victim.data().empty());
}

TEST_F(PeerHostile, OutOfOrderFragmentPartsDropTheLink) {
  mallory.begin();
  mallory.send(Offer{scan(), 0, 1, true, {}, {{"k", 1}}, {}});
  ASSERT_TRUE(mallory.receive_first<gossip::Want>());
  mallory.send(FragmentPart{"k", 1, true, "second half"});
  expect_dropped("out of order");
}

TEST_F(PeerHostile, AnOversizedFragmentDropsTheLink) {
  mallory.begin();
  mallory.send(Offer{scan(), 0, 1, true, {}, {{"k", 1}}, {}});
  const crdt::Bytes part(gossip::kFragmentPartMax, 'x');
  std::uint32_t index = 0;
  for (std::size_t sent = 0; sent <= Peer::kFragmentBytesMax; sent += part.size()) {
    ASSERT_FALSE(mallory.dropped());
    mallory.send(FragmentPart{"k", index++, false, part});
  }
  expect_dropped("over the size limit");
}

TEST_F(PeerHostile, SmallPartsCannotKeepAFragmentOpenForEver) {
  mallory.begin();
  mallory.send(Offer{scan(), 0, 1, true, {}, {{"k", 1}}, {}});
  mallory.send(FragmentPart{"k", 0, false, ""});
  EXPECT_TRUE(mallory.dropped());
}

TEST_F(PeerHostile, IgnoresUnrequestedFragmentParts) {
  mallory.begin();
  mallory.send(FragmentPart{"k", 7, true, "rubbish"});
  EXPECT_FALSE(mallory.dropped());
  EXPECT_TRUE(victim.data().empty());
}

TEST_F(PeerHostile, AMalformedFragmentDropsTheLink) {
  mallory.begin();
  mallory.send(Offer{scan(), 0, 1, true, {}, {{"k", 1}}, {}});
  mallory.send(FragmentPart{"k", 0, true, "rubbish!"});
  expect_dropped("bad fragment");
  EXPECT_TRUE(victim.data().empty());
}

TEST_F(PeerHostile, DoesNotStoreUnrequestedRecords) {
  mallory.begin();
  mallory.send(gossip::Records{{{"t1", "unrequested"}}});
  EXPECT_TRUE(victim.data().empty());
}

TEST_F(PeerHostile, AnOfferThatSkipsRowsRestartsTheScanAndKeepsTheCursor) {
  mallory.begin();
  const std::uint32_t first = scan();
  mallory.send(Offer{first, 5, 9, true, {}, {}, {}});
  const auto resume = mallory.receive_first<Resume>();
  ASSERT_TRUE(resume);
  EXPECT_GT(resume->scan, first);
  EXPECT_EQ(victim.status().our_cursor, 0u);
}

TEST_F(PeerHostile, AnOfferWhoseDataNeverArrivesKeepsTheCursorAndDropsTheLink) {
  mallory.begin();
  mallory.send(Offer{scan(), 0, 9, true, {}, {{"k", 1}}, {"t1"}});
  for (int second = 0; second < 40 && !mallory.dropped(); ++second) {
    victim.pass(1s);
    if (!mallory.dropped()) mallory.send(gossip::Ping{});  // Keeps the link alive without progress.
  }
  expect_dropped("timed out waiting for the data");
  EXPECT_EQ(victim.status().our_cursor, 0u);
}

TEST_F(PeerHostile, AnOfferOfAnOldScanIsIgnored) {
  mallory.begin();
  mallory.send(Offer{scan() + 5, 0, 9, true, {}, {}, {}});
  EXPECT_FALSE(mallory.dropped());
  EXPECT_EQ(victim.status().our_cursor, 0u);
}

TEST_F(PeerHostile, IgnoresUnsolicitedReplies) {
  mallory.begin();
  mallory.send_all({gossip::Resolved{3, 99}, gossip::Expand{3}, gossip::Pushed{{1, 2, 3}},
                    gossip::Pong{}, gossip::Want{{{"nothing", {}}}, {"t-nothing"}}});
  EXPECT_FALSE(mallory.dropped());
  EXPECT_EQ(victim.status().their_cursor, 0u);
}

// Otherwise a peer could force the victim to start new epochs at any rate.
TEST_F(PeerHostile, AYoungEpochRefusesACursorBeyondItsLog) {
  victim.write("k", "p", "v");
  mallory.begin();
  mallory.send(Resume{1, {LonePeer::kEpoch, std::numeric_limits<std::uint64_t>::max()}});
  expect_dropped("this process");
}

TEST_F(PeerHostile, TooManyPushesAheadOfTheCursorRestartTheScan) {
  mallory.begin();
  const std::uint32_t first = scan();
  std::uint32_t last = first;
  for (std::uint64_t row = 0; row < gossip::LogReceiver::kAheadMax + 2; ++row) {
    mallory.send(Push{10 + 2 * row, false, {}});
    if (const auto resume = mallory.receive_first<Resume>()) last = resume->scan;
  }
  EXPECT_FALSE(mallory.dropped());
  EXPECT_GT(last, first);
}

TEST_F(PeerHostile, TooManyBufferedPushesRestartTheScan) {
  mallory.begin();
  const std::uint32_t first = scan();
  std::vector<Message> gaps;
  for (std::uint64_t row = 1; row <= Peer::kBufferedPushesMax + 1; ++row) {
    gaps.push_back(Push{row, false, forged_change({123}, 1 + row)});
  }
  mallory.send_all(gaps);
  const auto resume = mallory.receive_first<Resume>();
  ASSERT_TRUE(resume);
  EXPECT_GT(resume->scan, first);
  EXPECT_TRUE(victim.data().empty());
}

TEST_F(PeerHostile, TooManyBufferedBytesRestartTheScan) {
  mallory.begin();
  const std::uint32_t first = scan();
  std::uint32_t last = first;
  for (std::uint64_t row = 1; row <= 1 + Peer::kBufferedBytesMax / 900'000; ++row) {
    crdt::Change change = forged_change({123}, 1 + row);
    change.records[0].value.resize(900'000);
    mallory.send(Push{row, false, change});
    if (const auto resume = mallory.receive_first<Resume>()) last = resume->scan;
  }
  EXPECT_GT(last, first);
  EXPECT_FALSE(mallory.dropped());
}

TEST_F(PeerHostile, AGapThatIsNeverFilledRestartsTheScan) {
  mallory.begin();
  const std::uint32_t first = scan();
  mallory.send(Push{1, false, forged_change({123}, 2)});
  EXPECT_FALSE(mallory.receive_first<Resume>());
  victim.pass(gossip::Config{}.push_buffer_timeout);
  const auto resume = mallory.receive_first<Resume>();
  ASSERT_TRUE(resume);
  EXPECT_GT(resume->scan, first);
}

TEST_F(PeerHostile, ATruncatedFrameIsRefusedWhole) {
  mallory.begin();
  const crdt::Bytes good = encode(Push{1, true, forged_change(HostilePeer::kEpoch, 1)});
  mallory.send_frame(good + good.substr(0, good.size() - 8));
  expect_dropped("truncated");
  EXPECT_TRUE(victim.data().empty());
}

TEST_F(PeerHostile, TamperedCiphertextDropsTheLink) {
  mallory.begin();
  crdt::Bytes encrypted = mallory.channel().encrypt(encode(gossip::Ping{}));
  encrypted[encrypted.size() / 2] = static_cast<char>(encrypted[encrypted.size() / 2] ^ 1);
  mallory.send_bytes(encrypted);
  EXPECT_TRUE(mallory.dropped());
}

// Each version vector is small, but hundreds of them in one message exceed a frame.
TEST_F(PeerHostile, SplitsARequestThatHasManyLongVersionVectors) {
  Offer offer{0, 0, 1, true, {}, {}, {}};
  victim.batch([&](Peer&, crdt::Repository& repository) {
    crdt::Delta delta;
    for (std::uint64_t epoch = 1; epoch <= 400; ++epoch) delta.advance.advance({epoch}, 1);
    for (int i = 0; i < 250; ++i) {
      const std::string key = "k" + std::to_string(i);
      ASSERT_TRUE(repository.apply({{{key, delta}}, {}}));
      offer.documents.push_back({key, 1});
    }
  });
  mallory.begin();
  offer.scan = scan();
  mallory.send(offer);
  std::size_t asked = 0;
  for (const Message& message : mallory.receive()) {
    if (const auto* want = std::get_if<gossip::Want>(&message)) asked += want->documents.size();
  }
  EXPECT_EQ(asked, 250u);
}

// A fragment can refer to at most 65,536 replicas, so a document with more would crash the peer
// when it is requested. The deltas remove dots that are already dead, which must not count as
// freeing space.
TEST_F(PeerHostile, ADocumentCannotOutgrowWhatAFragmentCanEncode) {
  mallory.begin();
  for (std::uint64_t push = 1; push <= 5; ++push) {
    const std::uint64_t first = push * 100'000;
    crdt::Change change = forged_change({first}, 1);
    crdt::Delta& delta = change.deltas[0].delta;
    for (std::uint64_t i = 1; i < 15'000; ++i) delta.advance.advance({first + i}, 1);
    if (push > 1) delta.killed = {{{100'001}, 1}, {{100'002}, 1}};
    mallory.send(Push{push, false, change});
  }
  EXPECT_FALSE(mallory.dropped());
  static_cast<void>(mallory.receive());
  mallory.send(gossip::Want{{{"k", {}}}, {}});
  crdt::Bytes whole;
  // One window per iteration.
  for (std::size_t before = 1; before != whole.size(); victim.pass(1ms)) {
    before = whole.size();
    for (const Message& message : mallory.receive()) {
      if (const auto* part = std::get_if<FragmentPart>(&message)) whole += part->bytes;
    }
  }
  const auto decoded = crdt::decode_fragment(whole);
  ASSERT_TRUE(decoded) << decoded.error().message;
  EXPECT_EQ(decoded->version.entries().size(), 15'000U);
}

TEST_F(PeerHostile, ASilentPeerIsPingedAndThenDropped) {
  mallory.begin();
  static_cast<void>(mallory.receive());
  victim.pass(2s);
  EXPECT_TRUE(mallory.receive_first<gossip::Ping>());
  victim.pass(2s);
  EXPECT_FALSE(mallory.dropped());
  victim.pass(2s);
  expect_dropped("no response to a ping");
}

TEST_F(PeerHostile, APeerThatAnswersPingsIsKept) {
  mallory.begin();
  for (int i = 0; i < 10; ++i) {
    victim.pass(2s);
    ASSERT_TRUE(mallory.receive_first<gossip::Ping>());
    mallory.send(gossip::Pong{});
  }
  EXPECT_FALSE(mallory.dropped());
}

// Without their limits, this input and the next test's would crash the receiver, at once or after
// every restart.
TEST_F(PeerHostile, RefusesARequestWithAnOversizedVersionVector) {
  victim.write("k", "p", "v");
  mallory.begin();
  crdt::VersionVector invented;
  for (std::uint64_t epoch = 1; epoch <= 65'000; ++epoch) invented.advance({epoch << 20}, 1);
  mallory.send(gossip::Want{{{"k", invented}}, {}});
  expect_dropped("a version vector with too many entries");
}

TEST_F(PeerHostile, RefusesAChangeThatIsTooLargeToOffer) {
  std::vector<crdt::Record> records;
  for (int i = 0; i < 13'000; ++i) {
    std::string key = "t" + std::to_string(i);
    records.push_back({key.append(60 - key.size(), 'x'), ""});
  }
  mallory.begin();
  mallory.send(Push{1, false, {{}, records}});
  expect_dropped("a change with too many items");
  EXPECT_TRUE(victim.data().empty());
}

}  // namespace
