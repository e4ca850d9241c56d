#include "slack/incident/board/record.h"

#include <gtest/gtest.h>

#include <functional>

namespace slack::incident {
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
    EXPECT_TRUE(document.merge(other.document.fragment(document.context())));
  }
  [[nodiscard]] BoardStep next(bool split = false) const {
    return next_step(read_board_record(document), kVersion, split);
  }

  crdt::ReplicaId self;
  crdt::Document document;
  std::uint64_t writes = 0;
};

TEST(BoardRecord, LeadsFromNothingToAPinnedBoardThatShowsTheChannel) {
  Copy copy(1);
  EXPECT_EQ(copy.next().kind, Kind::kPost);
  copy.write([](auto& edit) { note_intent(edit, "abc"); });
  EXPECT_EQ(copy.next(), (BoardStep{Kind::kLookUp, "abc"}));
  copy.write([](auto& edit) { end_intent(edit, "abc"), note_posted(edit, "5.1"); });
  EXPECT_EQ(copy.next(), (BoardStep{Kind::kDraw, "5.1"}));
  copy.show({kVersion, 1, false, "5.1", ""});
  EXPECT_EQ(copy.next(), (BoardStep{Kind::kPin, "5.1"}));
  copy.write([](auto& edit) { note_pinned(edit, "5.1"); });
  EXPECT_EQ(copy.next().kind, Kind::kNothing);
  copy.show({kVersion - 1, 1, false, "5.1", ""});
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
  left.show({kVersion, 1, false, "4.1", ""});
  right.show({kVersion - 1, 2, false, "4.1", ""});
  EXPECT_EQ(left.next().kind, Kind::kNothing);
  left.pull(right);
  EXPECT_EQ(left.next(), (BoardStep{Kind::kDraw, "4.1"}));
}

TEST(BoardRecord, DrawsAnewAfterASplitWhatSaysThatThereIsOne) {
  Copy copy(1);
  copy.post("4.1");
  copy.write([](auto& edit) { note_pinned(edit, "4.1"); });
  copy.show({kVersion, 1, true, "4.1", ""});
  EXPECT_EQ(copy.next(true).kind, Kind::kNothing);
  EXPECT_EQ(copy.next(false).kind, Kind::kDraw);
}

TEST(BoardRecord, TriesWhatSlackRefusedOnlyOnceTheChannelHasChanged) {
  Copy copy(1);
  copy.show({kVersion, 0, false, "", "not_in_channel"});
  EXPECT_EQ(copy.next().kind, Kind::kNothing);
  copy.show({kVersion - 1, 0, false, "", "not_in_channel"});
  EXPECT_EQ(copy.next().kind, Kind::kPost);
}

TEST(BoardRecord, TakesNoPeersWordForAMessageThatNobodyCanName) {
  Copy copy(1);
  copy.post("../x");
  EXPECT_EQ(copy.next().kind, Kind::kPost);
}

}  // namespace
}  // namespace slack::incident
