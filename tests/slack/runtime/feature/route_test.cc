#include "slack/runtime/feature/route.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "crdt/base/rng.h"

namespace {

using testing::ElementsAre;
using testing::Optional;

TEST(MatchPath, ReturnsWhatThePatternLeavesOpen) {
  EXPECT_THAT(slack::match_path("/", "/"), Optional(ElementsAre()));
  EXPECT_THAT(slack::match_path("/a/", "/a/b/c"), Optional(ElementsAre("b/c")));
  EXPECT_THAT(slack::match_path("/a/*", "/a/"), Optional(ElementsAre("")));
  EXPECT_THAT(slack::match_path("/a/{}/{}/b", "/a/x/y/b"), Optional(ElementsAre("x", "y")));
  for (const auto& [pattern, path] : {std::pair{"/", "/a"},
                                      {"/a/", "/a/"},
                                      {"/a/*", "/a"},
                                      {"/a/{}", "/a/"},
                                      {"/a/{}", "/a/x/"},
                                      {"/a/{}/b", "/a//b"}}) {
    EXPECT_FALSE(slack::match_path(pattern, path)) << pattern << ' ' << path;
  }
}

TEST(MatchPath, AMatchSpellsItsPath) {
  crdt::Rng rng({29});
  int matches = 0;
  for (int i = 0; i < 20'000; ++i) {
    std::string path = "/a";
    for (auto length = rng.below(8); length > 0; --length) path += "/ab"[rng.below(3)];
    const auto parts = slack::match_path("/a/{}/b/{}", path);
    if (!parts) continue;
    ++matches;
    EXPECT_EQ("/a/" + std::string(parts->at(0)) + "/b/" + std::string(parts->at(1)), path);
    EXPECT_EQ(std::ranges::count(path, '/'), 4);
  }
  EXPECT_GT(matches, 0);
}

}  // namespace
