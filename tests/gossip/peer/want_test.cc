// Flow control for answers to Want: any amount of data is sent at the pace of the receiver.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <vector>

#include "crdt/codec/codec.h"
#include "gossip/peer/peer.h"
#include "gossip/protocol/wire.h"
#include "tests/support/gossip/hostile_peer.h"
#include "tests/support/gossip/mesh.h"

namespace {

using crdt::Bytes;
using gossip::FragmentPart;
using gossip::Message;
using gossip::Peer;
using gossip::Ping;
using gossip::Pong;
using gossip::Want;
using test::hostile_config;
using test::HostilePeer;
using test::LonePeer;
using testing::Contains;
using testing::HasSubstr;

constexpr std::size_t kWantedDocuments = 40;
constexpr std::size_t kDocumentBytes = 480'000;  // 19 MB in total, which spans many windows.

class PeerWant : public testing::Test {
 protected:
  PeerWant() {
    victim.batch([&](Peer&, crdt::Repository& repository) {
      for (std::size_t i = 0; i < kWantedDocuments; ++i) {
        crdt::Delta delta;
        for (std::uint64_t dot = 1; dot <= kDocumentBytes / 16'000; ++dot) {
          delta.advance = {{{7}, dot}};
          delta.written.push_back(
              {"p" + std::to_string(dot), {{7}, dot}, {1}, {}, Bytes(16'000, 'x')});
        }
        const std::string key = "k" + std::to_string(i);
        ASSERT_TRUE(repository.apply({{{key, delta}}, {}}));
        everything.documents.push_back({key, {}});
      }
    });
    mallory.begin();
    static_cast<void>(mallory.receive());
  }

  // Receives until the victim stops sending, without replying. Counts the fragment bytes and pings
  // of this call, and adds the completed fragments to `whole`.
  void listen() {
    bytes = 0;
    pings = 0;
    for (std::size_t batch_bytes = 1; batch_bytes > 0; victim.pass(std::chrono::milliseconds(1))) {
      batch_bytes = 0;
      for (const Message& message : mallory.receive()) {
        if (std::holds_alternative<Ping>(message)) ++pings;
        if (const auto* part = std::get_if<FragmentPart>(&message)) {
          batch_bytes += part->bytes.size();
          if (part->last) ++whole;
        }
      }
      ASSERT_LE(batch_bytes, Peer::kAnswerBytesPerBatch + gossip::kFragmentPartMax);
      bytes += batch_bytes;
    }
  }

  LonePeer victim{{hostile_config(1, "mallory")}};
  HostilePeer mallory{victim, 1};
  Want everything;
  std::size_t bytes = 0;
  std::size_t pings = 0;
  std::size_t whole = 0;
};

TEST_F(PeerWant, SendsAnswersOneWindowAtATime) {
  mallory.send(everything);
  std::size_t windows = 0;
  for (listen(); bytes > 0; listen()) {
    ++windows;
    ASSERT_LE(bytes, Peer::kAnswerWindow + gossip::kFragmentPartMax);
    const std::size_t asked = pings;
    victim.pass(std::chrono::milliseconds(1));
    listen();
    ASSERT_EQ(bytes, 0u) << "before the window was taken";
    mallory.send_all(std::vector<Message>(asked, Pong{}));
  }
  EXPECT_EQ(whole, kWantedDocuments);
  EXPECT_GE(windows, kWantedDocuments * kDocumentBytes / (Peer::kAnswerWindow + (64 << 10)));
}

TEST_F(PeerWant, APongReleasesOnePartOfTheWindow) {
  mallory.send(everything);
  listen();
  mallory.send(Pong{});
  listen();
  EXPECT_GE(bytes, Peer::kAnswerBytesPerPing);
  EXPECT_LE(bytes, Peer::kAnswerBytesPerPing + gossip::kFragmentPartMax);
}

TEST_F(PeerWant, AnswersYieldToALocalWriteButNotTwiceInARow) {
  mallory.send(everything);
  ASSERT_TRUE(mallory.receive_first<FragmentPart>());
  for (int i = 0; i < 3; ++i) {
    victim.write("written here", "p", "v" + std::to_string(i));
    EXPECT_FALSE(mallory.receive_first<FragmentPart>());
    EXPECT_LE(victim.wake_at(), victim.now());
    victim.write("written here", "p", "w" + std::to_string(i));
    EXPECT_TRUE(mallory.receive_first<FragmentPart>());
  }
}

TEST_F(PeerWant, UnsolicitedPongsDoNotWidenTheWindow) {
  mallory.send_all(std::vector<Message>(100, Pong{}));
  mallory.send(everything);
  listen();
  EXPECT_LE(bytes, Peer::kAnswerWindow + gossip::kFragmentPartMax);
  EXPECT_LE(pings, Peer::kAnswerWindow / Peer::kAnswerBytesPerPing);
}

TEST_F(PeerWant, ANewScanCancelsTheRequestsOfTheOldOne) {
  mallory.send(everything);
  listen();
  mallory.send_all({gossip::Resume{1, {}}, Pong{}});
  listen();
  EXPECT_EQ(bytes, 0u);
}

TEST_F(PeerWant, RequestingTooManyItemsDropsTheLink) {
  mallory.send(everything);  // Fills the window, so that later requests are queued.
  Want want;
  for (int i = 0; i < 1'000; ++i) want.records.push_back("t" + std::to_string(i));
  for (int i = 0; i < 1'000 && !mallory.dropped(); ++i) mallory.send(want);
  EXPECT_TRUE(mallory.dropped());
  EXPECT_THAT(victim.notices(), Contains(HasSubstr("requested too many items")));
}

TEST(PeerWantMesh, ANewPeerLearnsManyWindowsOfDocumentsAndRecords) {
  test::Mesh mesh(2, 1);
  ASSERT_TRUE(mesh.settle());
  mesh.cut(0, 1);
  for (int i = 0; i < 60; ++i) {
    for (int j = 0; j < 8; ++j) {
      mesh.write(0, "k" + std::to_string(i), "p" + std::to_string(j), std::string(16'000, 'x'));
    }
    mesh.insert(0, {"p" + std::to_string(i), std::string(100'000, 'y')});
  }
  mesh.heal();
  ASSERT_TRUE(mesh.settle());
  EXPECT_TRUE(mesh.equal());
}

// A request covers a write that no peer has acknowledged, so the victim suspects a fork and asks
// for the requester's copy first. Meanwhile the requester may ask once for each open offer. It
// expects an answer to each request, and would otherwise drop the link after 30 s.
TEST(PeerSuspectedFork, AnswersEveryRequestThatWaitedForTheForkCheck) {
  constexpr std::ptrdiff_t kAnsweredMax = 16;  // No more offers can be open at once.
  for (const std::ptrdiff_t wants : {std::ptrdiff_t{3}, kAnsweredMax + 1}) {
    LonePeer victim{{hostile_config(1, "m")}};
    victim.write("k", "p", "v");
    HostilePeer peer(victim);
    peer.begin();
    crdt::VersionVector version;
    version.advance(LonePeer::kEpoch, 1);
    for (std::ptrdiff_t i = 0; i < wants; ++i) peer.send(Want{{{"k", version}}, {}});
    ASSERT_TRUE(peer.receive_first<Want>());
    Bytes held;
    victim.batch([&](Peer&, crdt::Repository& repository) {
      held = crdt::encode(*repository.fragment("k", {}));
    });
    peer.send(FragmentPart{"k", 0, true, held});
    const std::vector<Message> sent = peer.receive();
    const auto answers = std::count_if(sent.begin(), sent.end(), [](const Message& message) {
      return std::holds_alternative<FragmentPart>(message);
    });
    EXPECT_EQ(answers, std::min(wants, kAnsweredMax));
  }
}

}  // namespace
