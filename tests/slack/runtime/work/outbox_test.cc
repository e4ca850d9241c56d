// Three outboxes that share one store without delay.
#include "slack/runtime/work/outbox.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <array>

#include "slack/fake/context.h"
#include "slack/runtime/feature/packed.h"
#include "slack/runtime/feature/timeline_key.h"

namespace slack::work::outbox_cases {
namespace {

using namespace std::chrono_literals;
using testing::ElementsAre;
using testing::IsEmpty;

constexpr crdt::WallTime kSentAt{std::chrono::seconds(1'800'000'000)};
const OutboxPolicy kPager{.takeover_after = 800ms};

struct Ring {
  class Numbered final : public Message {
   public:
    Numbered(Ring& ring, std::size_t peer, int number)
        : ring_(ring), peer_(peer), number_(number) {}

    Attempt send(crdt::Instant, OnAnswer on_answer) override {
      ring_.sent.push_back(std::to_string(number_) + " by " + std::to_string(peer_));
      const auto delay = ring_.delays.at(peer_) * number_;
      ring_.answers.emplace(ring_.context.clock.steady + delay, std::pair(peer_, on_answer));
      return {};
    }
    [[nodiscard]] std::string describe() const override { return std::to_string(number_); }

   private:
    Ring& ring_;
    std::size_t peer_;
    int number_;
  };

  explicit Ring(const OutboxPolicy& policy = {}) {
    context.clock.wall = kSentAt;
    for (auto& outbox : outboxes) {
      outbox.emplace(context, Destination{"box/a", "a", "box", [](OutboxEvent) {}}, policy);
    }
  }

  [[nodiscard]] const Ledger& ledger() const { return outboxes[0]->ledger(); }
  [[nodiscard]] crdt::Bytes receipt(int number, crdt::WallTime time = kSentAt) const {
    return ledger().receipt_key(time, {1, static_cast<std::uint64_t>(number)});
  }

  // Each message has a channel of its own.
  void add(int number, crdt::WallTime time = kSentAt) {
    for (std::size_t peer = 0; peer < 3; ++peer) {
      outboxes.at(peer)->add({std::make_unique<Numbered>(*this, peer, number),
                              receipt(number, time), std::to_string(number), 1});
    }
  }

  void run(std::chrono::milliseconds time) {
    for (; time > 0ms; time -= 10ms) {
      context.clock.steady += 10ms;
      context.clock.wall += 10ms;
      while (!answers.empty() && answers.begin()->first <= context.clock.steady) {
        const auto [peer, on_answer] = answers.extract(answers.begin()).mapped();
        context.position = {(peer + 3 - first) % 3, 3, ready};
        if (!dead.contains(peer)) on_answer(replies.at(peer));
      }
      for (std::size_t peer = 0; peer < 3; ++peer) {
        context.position = {(peer + 3 - first) % 3, 3, ready};
        if (!dead.contains(peer)) std::ignore = outboxes.at(peer)->tick();
      }
    }
  }

  fake::Context context;
  std::array<std::optional<Outbox>, 3> outboxes;
  std::array<AttemptResult, 3> replies{};                             // By peer.
  std::array<std::chrono::milliseconds, 3> delays{20ms, 20ms, 20ms};  // Times the message's number.
  std::set<std::size_t> dead;                                         // But not yet suspected.
  bool ready = true;
  std::size_t first = 0;  // In the ring.
  std::multimap<crdt::Instant, std::pair<std::size_t, Message::OnAnswer>> answers;
  std::vector<std::string> sent;
};

const AttemptResult kNoRoute{AttemptResult::Kind::kUnreachable, "no route"};

TEST(Outbox, OnlyTheOwnerSendsAndItsReceiptsEmptyTheOtherOutboxes) {
  for (const OutboxPolicy& policy : {OutboxPolicy{}, kPager}) {
    Ring ring(policy);
    ring.delays[0] = 5s;  // A slow receiver is no reason to take over.
    ring.add(1);
    ring.add(2);
    ring.run(3min);
    ring.add(1);
    ring.run(1s);
    EXPECT_THAT(ring.sent, ElementsAre("1 by 0", "2 by 0"));
    for (const auto& outbox : ring.outboxes) EXPECT_EQ(outbox->deliveries().size(), 0U);
  }
}

TEST(Outbox, AnEmptyOutboxWaitsForTheFirstStatusWithoutRapidPasses) {
  Ring ring(kPager);
  ring.context.position = {1, 3, true};
  const crdt::Instant next = ring.outboxes[1]->tick();
  EXPECT_EQ(next - ring.context.clock.steady, 500ms);
}

TEST(Outbox, PassesToTheFirstPeerThatReachesTheReceiverAndStaysThere) {
  Ring ring;
  ring.replies = {kNoRoute, kNoRoute, AttemptResult{}};
  ring.add(1);
  ring.run(3s);
  ring.add(2);
  ring.run(1min);
  EXPECT_THAT(ring.sent, ElementsAre("1 by 0", "1 by 1", "1 by 2", "2 by 2"));
  EXPECT_EQ(ring.ledger().status().error, "");
  EXPECT_EQ(ring.ledger().status().waiting, 0U);
}

TEST(Outbox, FinishesItsRequestsBeforeItHandsOver) {
  Ring ring;
  ring.delays[0] = 2s;
  ring.replies[0] = kNoRoute;
  ring.add(1);
  ring.add(5);
  ring.run(3s);
  ring.add(2);
  ring.run(6s);
  EXPECT_THAT(ring.sent, ElementsAre("1 by 0", "5 by 0"));
  ring.run(3s);
  EXPECT_THAT(ring.sent, ElementsAre("1 by 0", "5 by 0", "1 by 1", "5 by 1", "2 by 1"));
}

TEST(Outbox, KeepsItsOwnerWhileTheReceiverAnswers) {
  Ring ring;
  ring.replies[0] = answer_of({503});
  ring.add(1);
  ring.run(5s);
  EXPECT_THAT(ring.sent, ElementsAre("1 by 0", "1 by 0"));
  EXPECT_EQ(ring.ledger().status().error, "HTTP 503");
}

TEST(Outbox, ProbesSlowlyWhileNoPeerReachesTheReceiver) {
  Ring ring;
  ring.replies = {kNoRoute, kNoRoute, kNoRoute};
  for (int number = 1; number <= 50; ++number) ring.add(number);
  ring.run(2min);
  ring.sent.clear();
  ring.run(5min);
  EXPECT_LE(ring.sent.size(), 3U * 10);  // Each peer probes every 30 seconds.
  ring.replies[1] = {};
  ring.run(3min);
  EXPECT_EQ(ring.outboxes[0]->deliveries().size(), 0U);
}

TEST(Outbox, AStandbyTakesOverWithinThreeSecondsBeforeAnyPeerIsDeclaredDead) {
  for (const std::set<std::size_t>& dead : {std::set<std::size_t>{0}, {0, 1}}) {
    Ring ring(kPager);
    ring.run(1s);
    ring.dead = dead;
    ring.add(1);
    ring.run(3s);
    const std::string expected = "1 by " + std::to_string(dead.size());
    EXPECT_THAT(ring.sent, ElementsAre(expected));
    ring.run(10s);
    EXPECT_THAT(ring.sent, ElementsAre(expected));
  }
}

// The others do not count the third peer, and the status never rests long enough for a takeover.
TEST(Outbox, AStandbySendsAMessageThatABusyOwnerLacks) {
  Ring ring(kPager);
  ring.delays = {1min, 5s, 5s};
  ring.add(1);
  ring.run(1s);
  for (std::size_t peer = 1; peer < 3; ++peer) {
    ring.outboxes.at(peer)->add(
        {std::make_unique<Ring::Numbered>(ring, peer, 2), ring.receipt(2), "2", 1});
  }
  ring.run(1500ms);
  EXPECT_THAT(ring.sent, ElementsAre("1 by 0"));
  ring.run(300ms);
  EXPECT_THAT(ring.sent, ElementsAre("1 by 0", "2 by 1"));
  ring.run(2min);
  EXPECT_THAT(ring.sent, ElementsAre("1 by 0", "2 by 1"));
}

TEST(Outbox, AStatusWithoutAListHoldsBackEveryMessage) {
  Ring ring(kPager);
  ring.dead = {0};
  ring.add(1);
  for (int i = 0; i < 20; ++i) {
    Ledger(ring.context, "box/a").write({});
    ring.run(300ms);
  }
  EXPECT_THAT(ring.sent, IsEmpty());
}

TEST(Outbox, APeerThatTheHandOversSkipSendsWhileTheOthersKeepFailing) {
  for (const bool others_succeed : {false, true}) {
    Ring ring(kPager);
    Ledger ledger(ring.context, "box/a");
    ring.dead = {0, 1};
    ring.add(1);
    for (std::uint64_t round = 1; round <= 8; ++round) {
      ring.run(300ms);
      DestinationStatus status = ledger.status();
      (others_succeed ? status.succeeded_at : status.failed_at) = ring.context.clock.wall;
      ledger.write(status);
      ledger.write_handovers(3 * round);
    }
    EXPECT_EQ(ring.sent.size(), others_succeed ? 0U : 1U);
  }
}

// Of two concurrent writes, the later one counts.
TEST(Outbox, ANewOwnerWritesNoStatusThatCouldHideItsPredecessors) {
  Ring ring(kPager);
  ring.run(5s);
  const crdt::WallTime written_at = ring.ledger().status().written_at;
  ring.dead = {0};
  ring.first = 1;
  ring.add(1);
  ring.run(SenderRole::kHandoverPause - 10ms);
  EXPECT_EQ(ring.ledger().status().written_at, written_at);
  ring.run(200ms);
  EXPECT_THAT(ring.sent, ElementsAre("1 by 1"));
}

TEST(Outbox, WaitsForAnOwnerOnlyWithoutATakeoverTime) {
  Ring patient;
  Ring pager(kPager);
  for (Ring* ring : {&patient, &pager}) {
    ring->ready = false;
    ring->add(1);
    ring->run(3s);
  }
  EXPECT_THAT(patient.sent, IsEmpty());
  EXPECT_THAT(pager.sent, ElementsAre("1 by 0"));
}

TEST(Outbox, SendsAnIdOnceThatWasRecordedUnderTwoTimes) {
  Ring ring;
  ring.add(1);
  ring.add(1, kSentAt + 1s);
  ring.run(2s);
  EXPECT_THAT(ring.sent, ElementsAre("1 by 0"));
  EXPECT_TRUE(ring.ledger().has_receipt(ring.receipt(1, kSentAt + 1s)));
}

TEST(Outbox, ReadsTheStatusAndTheReceiptsOfRelease020) {
  Ring ring;
  ring.context.records[timeline_key("box/a", kSentAt, {1, 1})] = "w";
  const crdt::Bytes status = pack(std::string("host")) + pack(std::string("*")) + pack(2) + pack(7);
  ring.context.update("box/a", kSentAt, [&](crdt::Edit& edit) { edit.write("status", status); });
  EXPECT_EQ(ring.ledger().status(), (DestinationStatus{"host", "*", 2, 7}));
  ring.add(1);
  ring.add(2);
  ring.run(1s);
  EXPECT_THAT(ring.sent, ElementsAre("2 by 0"));
  EXPECT_EQ(ring.context.records.at(timeline_key("box/a", kSentAt, {1, 2})), "w");
}

TEST(Deliveries, ForgetTheOldestSettledId) {
  const auto key = [](std::uint64_t id) { return timeline_key("box/a", kSentAt, {1, id}); };
  Deliveries deliveries(1);
  for (std::uint64_t id = 0; id <= Deliveries::kSettledIdsMax; ++id) deliveries.settle(key(id));
  EXPECT_FALSE(deliveries.repeats(key(0)));
  EXPECT_TRUE(deliveries.repeats(key(1)));
}

}  // namespace
}  // namespace slack::work::outbox_cases
