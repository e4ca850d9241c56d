#include "slack/workspace/persona/follow/merge.h"

#include <array>

#include "crdt/base/rng.h"
#include "tests/slack/workspace/persona/model/document_copy.h"
#include "tests/support/case_count.h"

namespace slack::persona {
namespace {

FileMerge drawn_file_merge(crdt::Rng& rng, int request) {
  FileMerge merge{.listed = rng.below(5) > 0, .request = std::to_string(request)};
  for (const char* emoji : {":fire:", ":zzz:"}) {
    if (!merge.listed || rng.below(4) == 0) continue;
    WantedPair& pair = merge.pairs[emoji];
    const std::uint64_t halves = rng.below(4);
    if (halves != 0) pair.name = std::to_string(rng.below(2));
    if (halves != 1) pair.picture = {"s3://bucket/a.png", std::to_string(rng.below(2))};
  }
  return merge;
}

// As the Cleaner does.
void finish_disconnection(User& user) {
  if (user.mode == Mode::kDisconnecting) user.erase();
}

TEST(FollowMerge, ReachesTheFileAfterPeersAppliedDifferentVersions) {
  crdt::Rng rng(crdt::Rng::Seed{1});
  for (std::uint64_t round = 0; round < tests::case_count(1'500u, 50'000u); ++round) {
    SCOPED_TRACE(round);
    std::array<DocumentCopy, 2> peers{{{{1}}, {{2}}}};
    std::map<std::string, std::string> etags;  // By request and emoji.
    const auto apply = [&](DocumentCopy& peer, const FileMerge& merge) {
      for (const auto& [emoji, pair] : merge.pairs)
        etags[merge.request + emoji] = pair.picture.etag;
      peer.change(finish_disconnection);
      peer.change([&](User& user) { merge_file(merge, user); });
    };
    for (int step = 0; step < 6; ++step) {
      apply(peers.at(rng.below(2)), drawn_file_merge(rng, step));
      if (rng.below(4) == 0) peers[0].sync(peers[1]);
    }
    peers[0].sync(peers[1]);
    const FileMerge last = drawn_file_merge(rng, 99);
    apply(peers[0], last);
    peers[0].change(finish_disconnection);

    const User user = read_user(peers[0].document);
    ASSERT_EQ(user.mode, last.listed ? Mode::kActive : Mode::kAbsent);
    ASSERT_EQ(user.pairs.size(), last.pairs.size());
    for (const auto& [emoji, wanted] : last.pairs) {
      ASSERT_EQ(user.pairs.at(emoji).name, wanted.name);
      ASSERT_EQ(etags[user.pairs.at(emoji).choice() + emoji], wanted.picture.etag);
    }
    const crdt::Document merged = peers[0].document;
    apply(peers[0], last);
    ASSERT_EQ(read_user(peers[0].document).followed, user.followed);
    ASSERT_EQ(peers[0].document.groups(), merged.groups());
  }
}

TEST(FollowMerge, RespectsAStoredDisconnectionThatLeftTheFollowedPairs) {
  FileMerge merge{true, {{":a:", {"A"}}}};
  User user;
  merge_file(merge, user);
  user.mode = Mode::kDisconnecting;  // Release 0.2.0 leaves `followed` as it is.
  user.pairs.clear();
  EXPECT_EQ(merge_file(merge, user).changed, 0U);
  user.erase();
  EXPECT_EQ(merge_file(merge, user).changed, 0U);
  merge.connected = true;
  EXPECT_EQ(merge_file(merge, user).changed, 1U);
}

TEST(FollowMerge, LeavesOutPairsBeyondTheLimit) {
  User user{Mode::kActive};
  for (std::size_t i = 1; i < kPairsMax; ++i) user.pairs[std::to_string(i)].name = "own";
  const MergeResult result = merge_file({true, {{":a:", {"A"}}, {":b:", {"B"}}}}, user);
  EXPECT_EQ(result.changed, 1U);
  EXPECT_EQ(result.left_out, std::vector<std::string>{":b:"});
  EXPECT_EQ(user.pairs.size(), kPairsMax);
}

}  // namespace
}  // namespace slack::persona
