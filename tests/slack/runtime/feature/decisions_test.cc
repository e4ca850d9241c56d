#include "slack/runtime/feature/decisions.h"

#include <gmock/gmock.h>

#include <array>
#include <random>
#include <set>

namespace slack {
namespace {

void decide_on(crdt::Document& document, std::uint64_t peer, int number, Decision decision) {
  crdt::Edit edit(document, {peer + 1}, {crdt::request_id_of({std::to_string(number)})}, {number});
  decision.at = crdt::WallTime(std::chrono::seconds(number));
  write_decision(edit, std::move(decision));
  document.apply(edit.finish());
}

TEST(Decisions, AreMissedExactlyIfTheirPeerHadNotReceivedThem) {
  for (unsigned seed = 0; seed < 10; ++seed) {
    std::mt19937 random(seed);
    std::array<crdt::Document, 3> documents;
    std::array<std::set<std::string>, 3> received;
    std::map<std::string, std::set<std::string>> known_to;
    for (int number = 1; number < 80; ++number) {
      const std::size_t peer = random() % 3;
      const std::size_t from = random() % 3;
      documents[peer].merge(documents[from].fragment(documents[peer].version()));
      received[peer].merge(std::set(received[from]));
      const std::string text = std::to_string(number);
      known_to[text] = received[peer];
      received[peer].insert(text);
      decide_on(documents[peer], peer, number, {.text = text});
      ASSERT_LE(documents[peer].leaf_count(), kDecisionsKept);
    }
    const Decisions all = read_decisions(documents[0]);
    for (auto later = all.begin(); later != all.end(); ++later) {
      for (auto earlier = all.begin(); earlier != later; ++earlier)
        EXPECT_NE(has_missed(*later, *earlier), known_to[later->text].contains(earlier->text));
    }
  }
}

TEST(Decisions, ThatRepeatWithoutEffectKeepOnePlace) {
  crdt::Document document;
  const std::vector<std::string> pages(2 * kDecisionNamesMax, "page");
  for (int number = 1; number < 50; ++number)
    decide_on(document, 0, number, {.text = "ack", .subjects = pages, .is_idle = number > 1});
  ASSERT_THAT(read_decisions(document), testing::SizeIs(2));
  EXPECT_THAT(read_decisions(document)[1].subjects, testing::SizeIs(kDecisionNamesMax));
}

}  // namespace
}  // namespace slack
