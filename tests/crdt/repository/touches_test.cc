// A log row says what its change has touched, and whether it has crossed another.
#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <optional>

#include "tests/crdt/repository/open_repository.h"
#include "tests/support/case_count.h"
#include "tests/support/crdt/choices.h"

namespace tests {
namespace {

// Three peers write to one document, and get each other's changes late.
class Writers {
 public:
  struct Push {
    crdt::Change change;
    crdt::Cursor source;
    crdt::VersionVector seen;  // By its author.
  };

  Push write(std::size_t author, const std::string& path) {
    OpenRepository& peer = peers.at(author);
    crdt::VersionVector seen = peer.at("k").version();
    crdt::Change change = peer.write("k", path, "v");
    return {std::move(change), {peer.epoch, peer.repository->head()}, std::move(seen)};
  }

  // Returns nothing if the peer has the change, or lacks an earlier one.
  std::optional<crdt::Touch> deliver(const Push& push, std::size_t to) {
    crdt::Repository& repository = *peers.at(to).repository;
    const std::uint64_t head = repository.head();
    EXPECT_TRUE(repository.apply(push.change, push.source));
    std::optional<crdt::Touch> touch;
    EXPECT_TRUE(repository.scan_log(head, [&](std::uint64_t, const crdt::LogRow& row) {
      if (!row.touches.empty()) touch = row.touches.front();
      return true;
    }));
    return touch;
  }

  std::array<OpenRepository, 3> peers{OpenRepository({1}), OpenRepository({2}),
                                      OpenRepository({3})};
};

TEST(Touches, PeersThatTakeTurnsDoNotCross) {
  Writers writers;
  for (std::size_t turn = 0; turn < 9; ++turn) {
    const auto push = writers.write(turn % 3, turn % 2 == 0 ? "title" : "lead");
    for (const std::size_t other : {(turn + 1) % 3, (turn + 2) % 3}) {
      const crdt::Touch touch = writers.deliver(push, other).value();
      EXPECT_FALSE(touch.has_crossed) << turn;
      EXPECT_EQ(touch.includes("title"), turn % 2 == 0);
      EXPECT_EQ(touch.is_within({"lead"}), turn % 2 == 1);
    }
  }
}

TEST(Touches, AChangeHasCrossedWheneverItsAuthorHadMissedAnother) {
  std::size_t crossings = 0;
  for (std::uint64_t seed = 0; seed < case_count(50U, 2000U); ++seed) {
    SeededChoices choices(seed);
    Writers writers;
    std::vector<Writers::Push> pushes{writers.write(0, "a")};
    for (int step = 0; step < 120; ++step) {
      if (choices.percent(10)) pushes.push_back(writers.write(choices.below(3), "a"));
      const Writers::Push& push = pushes[choices.below(pushes.size())];
      const std::size_t to = choices.below(3);
      const bool has_missed = std::ranges::any_of(
          writers.peers.at(to).at("k").version().entries(),
          [&](const auto& entry) { return push.seen.of(entry.first) < entry.second; });
      if (const auto touch = writers.deliver(push, to); touch && has_missed) {
        ASSERT_TRUE(touch->has_crossed) << "seed " << seed << ", step " << step;
        ++crossings;
      }
    }
  }
  EXPECT_GT(crossings, 50);
}

}  // namespace
}  // namespace tests
