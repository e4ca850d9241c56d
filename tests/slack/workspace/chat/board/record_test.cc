#include "slack/workspace/chat/board/record.h"

#include <gtest/gtest.h>

#include <functional>

#include "slack/workspace/chat/board/steps.h"
#include "tests/support/seed.h"

namespace slack::chat {
namespace {

using Kind = BoardStep::Kind;

constexpr std::uint64_t kVersion = 7;

// One peer's copy of a board's record.
struct Copy {
  explicit Copy(std::uint64_t self) : self{self} {}

  void write(const std::function<void(crdt::Edit&)>& notes) {
    ++writes;
    crdt::Edit edit(document, self, {{self.value, writes}, ""},
                    {static_cast<std::int64_t>(writes)});
    notes(edit);
    EXPECT_EQ(document.apply(edit.finish()), crdt::Applied::kApplied);
  }
  void post(const std::string& ts) {
    write([&](auto& edit) { note_posted(edit, ts); });
  }
  void show(const Shown& shown) {
    write([&](auto& edit) { note_shown(edit, shown); });
  }
  void pull(const Copy& other) {
    EXPECT_TRUE(document.merge(other.document.fragment(document.version())));
  }
  [[nodiscard]] std::optional<BoardStep> next(bool partitioned = false) const {
    const auto steps =
        pending_steps(read_board_record(document), {kVersion, partitioned, true, now});
    return steps.empty() ? std::nullopt : std::optional(steps.front());
  }

  crdt::ReplicaId self;
  crdt::Document document;
  std::uint64_t writes = 0;
  crdt::WallTime now{};
};

TEST(BoardRecord, LeadsFromNothingToAPinnedBoardThatShowsTheChannel) {
  Copy copy(1);
  EXPECT_EQ(copy.next().value().kind, Kind::kPost);
  copy.write([](auto& edit) { note_intent(edit, "abc"); });
  EXPECT_EQ(copy.next(), (BoardStep{Kind::kLookUp, "abc"}));
  copy.write([](auto& edit) { end_intent(edit, "abc"), note_posted(edit, "5.1"); });
  EXPECT_EQ(copy.next(), (BoardStep{Kind::kDraw, "5.1"}));
  copy.show({kVersion, 1, false, "5.1"});
  EXPECT_EQ(copy.next(), (BoardStep{Kind::kPin, "5.1"}));
  copy.write([](auto& edit) { note_pinned(edit, "5.1"); });
  EXPECT_FALSE(copy.next());
  copy.show({kVersion - 1, 1, false, "5.1"});
  EXPECT_EQ(copy.next(), (BoardStep{Kind::kDraw, "5.1"}));
}

TEST(BoardRecord, KeepsOfTwoBoardsTheOneThatWasPostedFirst) {
  Copy left(1);
  Copy right(2);
  left.post("5.1");
  right.post("4.1");
  left.pull(right);
  EXPECT_EQ(left.next(), (BoardStep{Kind::kDelete, "5.1"}));
  left.write([](auto& edit) { note_gone(edit, "5.1"); });
  EXPECT_EQ(left.next(), (BoardStep{Kind::kDraw, "4.1"}));
}

TEST(BoardRecord, DrawsAnewWhatTwoPeersDrewAtOnce) {
  Copy left(1);
  left.post("4.1");
  left.write([](auto& edit) { note_pinned(edit, "4.1"); });
  Copy right(2);
  right.pull(left);
  left.show({kVersion, 1, false, "4.1"});
  right.show({kVersion - 1, 2, false, "4.1"});
  EXPECT_FALSE(left.next());
  left.pull(right);
  EXPECT_EQ(left.next(), (BoardStep{Kind::kDraw, "4.1"}));
}

TEST(BoardRecord, RedrawsAPartitionWarningOnceThePartitionEnds) {
  Copy copy(1);
  copy.post("4.1");
  copy.write([](auto& edit) { note_pinned(edit, "4.1"); });
  copy.show({kVersion, 1, true, "4.1"});
  EXPECT_FALSE(copy.next(true));
  EXPECT_EQ(copy.next(false).value().kind, Kind::kDraw);
}

TEST(BoardRecord, RetriesWhatAnOlderReleaseRecordedAsRefused) {
  Copy copy(1);
  copy.post("4.1");
  crdt::Bytes stored = encode(Shown{kVersion, 0, false, "4.1"});
  stored.back() = 13;  // The length of the error.
  copy.write([&](crdt::Edit& edit) { edit.write("b/shown", stored + "update_failed"); });
  EXPECT_EQ(copy.next(), (BoardStep{Kind::kDraw, "4.1"}));
}

TEST(BoardRecord, GivesUpAfterAWeekUntilTheChannelChanges) {
  Copy copy(1);
  copy.post("4.1");
  copy.show({kVersion, 0, false, "4.1"});
  copy.write([](auto& edit) { note_failure(edit, "pins.add", {"too_many_pins", "", kVersion}); });
  copy.now += kRetryFor;
  EXPECT_EQ(copy.next(), (BoardStep{Kind::kPin, "4.1"}));
  copy.now += std::chrono::seconds(1);
  EXPECT_FALSE(copy.next());
  const BoardGoal changed{kVersion + 1, false, true, copy.now};
  EXPECT_EQ(pending_steps(read_board_record(copy.document), changed).size(), 2U);
}

TEST(BoardRecord, NeverGivesUpOverAnOutage) {
  Copy copy(1);
  copy.post("4.1");
  copy.show({kVersion, 0, false, "4.1"});
  copy.write([](auto& edit) { note_failure(edit, "pins.add", {"no answer", "", kVersion}); });
  copy.now += 100 * kRetryFor;
  EXPECT_EQ(copy.next(), (BoardStep{Kind::kPin, "4.1"}));
}

TEST(BoardRecord, ReadsRandomFailuresBackAndSkipsTruncatedOnes) {
  crdt::Rng rng(tests::seed_of(1));
  const auto text = [&] { return std::string(rng.below(80), static_cast<char>(rng.next())); };
  for (int i = 0; i < 200; ++i) {
    Copy copy(1);
    const BoardFailure written{text(), text(), rng.next()};
    copy.write([&](auto& edit) { note_failure(edit, "m", written); });
    const BoardFailure read = read_board_record(copy.document).failures.at("m");
    EXPECT_EQ(std::tie(read.error, read.scope, read.version),
              std::tie(written.error, written.scope, written.version));
    const std::string bytes = copy.document.winner("b/failed/m")->value;
    copy.write(
        [&](auto& edit) { edit.write("b/failed/m", bytes.substr(0, rng.below(bytes.size()))); });
    EXPECT_TRUE(read_board_record(copy.document).failures.empty());
  }
}

TEST(BoardRecord, TakesNoPeersWordForAMessageThatNobodyCanName) {
  Copy copy(1);
  copy.post("../x");
  EXPECT_EQ(copy.next().value().kind, Kind::kPost);
}

}  // namespace
}  // namespace slack::chat
