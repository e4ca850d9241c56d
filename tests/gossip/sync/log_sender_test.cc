#include "gossip/sync/log_sender.h"

#include <gtest/gtest.h>

#include <set>
#include <string>

#include "crdt/document/edit.h"
#include "node/engine/memory_store.h"

namespace {

using crdt::ReplicaId;
using gossip::LogSender;
using gossip::Offer;

constexpr ReplicaId kSender{1};
constexpr ReplicaId kReceiver{2};
constexpr ReplicaId kOther{3};
constexpr std::size_t kRowsMax = 512;

class LogSenderTest : public testing::Test {
 protected:
  LogSenderTest() {
    repository.use(store.begin());
    EXPECT_TRUE(repository.open());
    repository.begin_epoch(kSender);
  }

  // Makes a write by `writer` whose log row has the given `source`.
  void write(const std::string& key, const std::string& path, ReplicaId writer,
             crdt::Cursor source = {}) {
    const auto document = repository.document(key);
    crdt::Edit edit(**document, writer, {{0, ++requests}, "U1"}, {1});
    edit.write(path, "v");
    const auto outcome = repository.apply({{{key, edit.finish()}}, {}}, source);
    ASSERT_TRUE(outcome && outcome->applied == crdt::Applied::kApplied);
  }

  // Runs a whole scrub, which purges the stale rows.
  void scrub() {
    while (!repository.scrub().step(kRowsMax)) {
    }
    ASSERT_TRUE(repository.open());  // Empties the cache of recent rows, which still has them.
  }

  // Completes a scan of the empty log, so that `to` may push.
  void go_live(LogSender& to) {
    to.resume(1, 0, 1);
    ASSERT_TRUE(to.next_offer(repository, kReceiver));
    ASSERT_TRUE(to.resolved({1, 0}));
  }

  // Resolves offers until none is due, and returns the documents that they named.
  std::set<std::string> drain(LogSender& from, LogSender::Naming naming) {
    std::set<std::string> named;
    while (from.behind(repository.head())) {
      const Offer offer = from.next_offer(repository, kReceiver, naming).value();
      for (const gossip::DocumentHash& document : offer.documents) named.insert(document.key);
      EXPECT_TRUE(from.resolved({offer.scan, offer.to}));
    }
    return named;
  }

  node::MemoryStore store;
  crdt::Repository repository;
  LogSender sender{kRowsMax};
  std::uint64_t requests = 0;
};

// The document's last row came from the receiver and is omitted. The row before it must not be
// treated as superseded, or the sender's own change would never be offered.
TEST_F(LogSenderTest, OffersItsOwnChangeThoughTheReceiverTouchedTheDocumentLater) {
  write("k", "p", kSender);
  write("k", "q", kReceiver, {kReceiver, 7});
  sender.resume(1, 0, 1);
  const auto offer = sender.next_offer(repository, kReceiver);
  ASSERT_TRUE(offer);
  ASSERT_EQ(offer->documents.size(), 1u);
  EXPECT_EQ(offer->documents.front().key, "k");
  EXPECT_TRUE(offer->tail);
}

TEST_F(LogSenderTest, OffersItsOwnChangeThoughAThirdPeerTouchedTheDocumentLater) {
  write("k", "p", kSender);
  write("k", "q", kOther, {kOther, 7});
  sender.resume(1, 0, 1);
  const auto offer = sender.next_offer(repository, kReceiver);
  ASSERT_TRUE(offer);
  EXPECT_EQ(offer->documents.size(), 1u);
  EXPECT_EQ(offer->sources, (std::vector<crdt::Cursor>{{kOther, 7}}));
}

TEST_F(LogSenderTest, DoesNotOfferReconciledRowsAndCountsThemOnceResolved) {
  write("k", "p", kSender);
  write("l", "p", kSender);
  sender.await_reconciliation();
  EXPECT_FALSE(sender.behind(repository.head()) || sender.scanning());
  sender.resume(3, 0, 8);
  sender.on_reconciled(1);
  const auto offer = sender.next_offer(repository, kReceiver);
  ASSERT_TRUE(offer);
  EXPECT_EQ(offer->from, 1u);
  ASSERT_EQ(offer->documents.size(), 1u);
  EXPECT_EQ(offer->documents.front().key, "l");
  EXPECT_EQ(sender.sent_through(), 0u);
  EXPECT_TRUE(sender.resolved({3, 1}));
  EXPECT_EQ(sender.sent_through(), 1u);
  EXPECT_FALSE(sender.live());
}

// Otherwise a new peer would offer its whole store back to the peer that supplied it.
TEST_F(LogSenderTest, OffersARowThatTheReceiverHoldsOnlyToOtherPeers) {
  write("k", "p", kOther, {kReceiver, 0});
  sender.resume(1, 0, 1);
  const auto offer = sender.next_offer(repository, kReceiver);
  ASSERT_TRUE(offer);
  EXPECT_TRUE(offer->documents.empty());
  EXPECT_TRUE(offer->tail);
  LogSender other(kRowsMax);
  other.resume(1, 0, 1);
  EXPECT_EQ(other.next_offer(repository, kOther)->documents.size(), 1u);
}

TEST_F(LogSenderTest, OmitsEarlierChangesOfADocumentThatTheReceiverHeld) {
  write("k", "p", kSender);
  write("k", "q", kOther, {kReceiver, 0});  // The receiver had all of k, including the first write.
  write("other", "p", kSender);
  sender.resume(1, 0, 1);
  const auto offer = sender.next_offer(repository, kReceiver);
  ASSERT_TRUE(offer);
  ASSERT_EQ(offer->documents.size(), 1u);
  EXPECT_EQ(offer->documents.front().key, "other");
}

TEST_F(LogSenderTest, OmitsRowsThatTheReceiverHolds) {
  for (int i = 0; i < 3; ++i) write("k" + std::to_string(i), "p", kSender);
  sender.resume(1, 0, 1, 2);
  const auto offer = sender.next_offer(repository, kReceiver);
  ASSERT_TRUE(offer);
  EXPECT_EQ(offer->from, 0u);
  EXPECT_EQ(offer->to, 3u);
  EXPECT_TRUE(offer->tail);
  ASSERT_EQ(offer->documents.size(), 1u);
  EXPECT_EQ(offer->documents.front().key, "k2");
}

TEST_F(LogSenderTest, OffersADocumentOnceHoweverOftenItChanged) {
  for (int i = 0; i < 5; ++i) write("k", "p" + std::to_string(i), kSender);
  sender.resume(1, 0, 1);
  const auto offer = sender.next_offer(repository, kReceiver);
  ASSERT_TRUE(offer);
  EXPECT_EQ(offer->documents.size(), 1u);
  EXPECT_EQ(offer->to, 5u);
}

TEST_F(LogSenderTest, ExpandsRowsFromAThirdPeerOnRequest) {
  write("k", "p", kOther, {kOther, 7});
  sender.resume(1, 0, 1);
  ASSERT_TRUE(sender.next_offer(repository, kReceiver)->documents.empty());
  const auto expanded = sender.expand(repository, kReceiver, {1});
  ASSERT_TRUE(expanded && *expanded);
  EXPECT_EQ((*expanded)->documents.size(), 1u);
  EXPECT_TRUE((*expanded)->sources.empty());
}

TEST_F(LogSenderTest, GoesLiveOnlyWhenTheTailIsResolved) {
  for (std::size_t i = 0; i <= kRowsMax; ++i) write("k", "p", kSender);
  sender.resume(1, 0, 1);
  Offer offer = *sender.next_offer(repository, kReceiver);
  EXPECT_FALSE(offer.tail);
  EXPECT_TRUE(sender.resolved({1, offer.to}));
  EXPECT_FALSE(sender.may_push());
  offer = *sender.next_offer(repository, kReceiver);
  EXPECT_TRUE(offer.tail);
  EXPECT_FALSE(sender.resolved({9, offer.to})) << "an older scan";
  EXPECT_TRUE(sender.resolved({1, offer.to}));
  EXPECT_TRUE(sender.may_push());
}

// With one offer per round trip, a distant peer would need minutes to catch up after a long outage.
TEST_F(LogSenderTest, AScanDoesNotWaitForEachOfferToBeResolved) {
  for (std::size_t i = 0; i < 3 * kRowsMax; ++i) write("k", "p", kSender);
  sender.resume(1, 0, 2);
  const Offer first = *sender.next_offer(repository, kReceiver);
  ASSERT_TRUE(sender.scanning());
  const Offer second = *sender.next_offer(repository, kReceiver);
  EXPECT_EQ(second.from, first.to);
  EXPECT_FALSE(sender.scanning()) << "the peer settles two at a time";
  EXPECT_FALSE(sender.resolved({1, second.to})) << "in order";
  EXPECT_TRUE(sender.resolved({1, first.to}));
  const Offer third = *sender.next_offer(repository, kReceiver);
  EXPECT_TRUE(third.tail);
  EXPECT_TRUE(sender.resolved({1, second.to}));
  EXPECT_FALSE(sender.scanning()) << "behind the tail there is nothing to offer yet";
  EXPECT_FALSE(sender.may_push());
  EXPECT_TRUE(sender.resolved({1, third.to}));
  EXPECT_TRUE(sender.may_push());
}

TEST_F(LogSenderTest, AScanRewindsToTheOfferThatIsExpanded) {
  for (std::size_t i = 0; i < 3 * kRowsMax; ++i) write("k", "p", kOther, {kOther, i + 1});
  sender.resume(1, 0, 3);
  ASSERT_TRUE(sender.next_offer(repository, kReceiver));
  const Offer lacked = *sender.next_offer(repository, kReceiver);
  ASSERT_TRUE(sender.next_offer(repository, kReceiver)->documents.empty());
  const auto expanded = sender.expand(repository, kReceiver, {1, lacked.from});
  ASSERT_TRUE(expanded && *expanded);
  EXPECT_EQ((*expanded)->from, lacked.from);
  EXPECT_EQ((*expanded)->documents.size(), 1u);
  const Offer next = *sender.next_offer(repository, kReceiver);
  EXPECT_EQ(next.from, (*expanded)->to);
  EXPECT_TRUE(next.sources.empty()) << "whoever lacks one row of a source lacks more";
}

TEST_F(LogSenderTest, APushAfterAGapCountsOnlyOnceTheGapIsResolved) {
  sender.resume(1, 0, 1);
  ASSERT_TRUE(sender.next_offer(repository, kReceiver));
  ASSERT_TRUE(sender.resolved({1, 0}));
  write("k", "p", kOther, {kOther, 1});
  write("k", "q", kSender);
  sender.pushed(2);
  EXPECT_EQ(sender.sent_through(), 0u);
  const Offer offer = *sender.next_offer(repository, kReceiver);
  EXPECT_TRUE(sender.resolved({1, offer.to}));
  EXPECT_EQ(sender.sent_through(), 2u);
}

// In a sparse cluster, a neighbour has the rows that it sent and the pushes that it acknowledged.
TEST_F(LogSenderTest, OffersANeighbourOnlyRowsThatItMayLack) {
  sender.resume(1, 0, 1);
  ASSERT_TRUE(sender.next_offer(repository, kReceiver));
  ASSERT_TRUE(sender.resolved({1, 0}));
  write("brought", "p", kOther);
  sender.received_from_peer(1);
  write("pushed", "p", kSender);
  sender.pushed(2);
  sender.acknowledged({{2}});
  write("on its way", "p", kSender);
  sender.pushed(3);
  write("third", "p", kOther, {kOther, 7});
  const auto offer = sender.next_offer(repository, kReceiver, LogSender::Naming::kSkipKnown);
  ASSERT_TRUE(offer);
  EXPECT_EQ(offer->to, 4u);
  EXPECT_TRUE(offer->sources.empty());
  ASSERT_EQ(offer->documents.size(), 2u);
  EXPECT_EQ(offer->documents[0].key, "on its way");
  EXPECT_EQ(offer->documents[1].key, "third");
}

TEST_F(LogSenderTest, OffersADocumentWhoseOlderChangeTheNeighbourMayLack) {
  sender.resume(1, 0, 1);
  ASSERT_TRUE(sender.next_offer(repository, kReceiver));
  ASSERT_TRUE(sender.resolved({1, 0}));
  write("k", "p", kOther);
  write("k", "q", kReceiver);
  sender.received_from_peer(2);
  const auto offer = sender.next_offer(repository, kReceiver, LogSender::Naming::kSkipKnown);
  ASSERT_TRUE(offer);
  EXPECT_EQ(offer->documents.size(), 1u);
}

// The neighbour sent a concurrent change. Its row then became the only one that names the document.
TEST_F(LogSenderTest, OffersARowFromTheNeighbourThatHasReplacedAPurgedRow) {
  for (const std::size_t rows_max : {kRowsMax, std::size_t{1}}) {
    const std::string key = "k" + std::to_string(rows_max);
    LogSender link(rows_max);
    link.resume(1, repository.head(), 1);
    write(key, "p", kSender);
    const std::uint64_t purged = repository.head();
    write("between", "p", kSender);
    write(key, "q", kReceiver);
    link.received_from_peer(repository.head());
    scrub();
    ASSERT_FALSE(repository.log_row(purged));
    EXPECT_TRUE(drain(link, LogSender::Naming::kSkipKnown).contains(key)) << rows_max;
  }
}

// A push carries one change, and the peer can apply it without the concurrent change before it.
TEST_F(LogSenderTest, OffersAPushedRowThatHasReplacedAPurgedRow) {
  LogSender link(1);
  go_live(link);
  write("k", "p", kOther);
  write("between", "p", kOther);
  write("k", "q", kSender);
  link.pushed(3);
  link.acknowledged({{3}});
  scrub();
  ASSERT_FALSE(repository.log_row(1));
  EXPECT_TRUE(drain(link, LogSender::Naming::kBySource).contains("k"));
}

TEST_F(LogSenderTest, DoesNotDeferADocumentToARowThatWasPushed) {
  LogSender link(1);
  go_live(link);
  write("k", "p", kOther);
  write("k", "q", kSender);
  link.pushed(2);
  EXPECT_TRUE(drain(link, LogSender::Naming::kBySource).contains("k"));
}

// Otherwise a request with `wait=all` would be told that its write is durable on that peer.
TEST_F(LogSenderTest, ConfirmsARowOnlyOnceItsDeferredDocumentIsResolved) {
  for (const bool purged : {false, true}) {
    LogSender link(1);
    link.resume(1, repository.head(), 1);
    write("k", "p", kSender);
    const std::uint64_t row = repository.head();
    write("between", "p", kSender);
    write("k", "q", kSender);
    if (purged) scrub();
    const Offer first = link.next_offer(repository, kReceiver).value();
    ASSERT_TRUE(link.resolved({1, first.to}));
    EXPECT_FALSE(link.has_confirmed(row)) << purged;
    EXPECT_TRUE(drain(link, LogSender::Naming::kBySource).contains("k"));
    EXPECT_TRUE(link.has_confirmed(repository.head()));
  }
}

TEST_F(LogSenderTest, StopsPushingToAPeerThatAcknowledgesNothing) {
  sender.resume(1, 0, 1);
  ASSERT_TRUE(sender.next_offer(repository, kReceiver));
  ASSERT_TRUE(sender.resolved({1, 0}));
  for (std::uint64_t seq = 1; seq <= LogSender::kUnackedMax; ++seq) sender.pushed(seq);
  EXPECT_FALSE(sender.may_push());
  sender.acknowledged({{1}});
  EXPECT_TRUE(sender.may_push());
}

}  // namespace
