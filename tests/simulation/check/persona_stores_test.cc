#include "simulation/check/persona_stores.h"

#include <gtest/gtest.h>

namespace {

using namespace simulation;

TEST(PersonaStores, FindsATokenInClear) {
  Disk::Contents disk;
  disk["row"] = "..xoxp-1..";
  EXPECT_EQ(token_in_clear(disk, {"xoxp-2"}), "");
  EXPECT_EQ(token_in_clear(disk, {"xoxp-1"}), "xoxp-1");
}

TEST(PersonaStores, FindsLeftoverPicturesAndUserData) {
  StoreView view;
  const auto store = [&](const char* key, const char* path, const std::string& value) {
    view.documents[key].leaves[path].emplace_back().value = value;
  };
  const PictureLabels labels{{"abc", "beach"}};
  EXPECT_EQ(unreferenced_picture(view, labels), "");
  store("picture/abc", "data/0/0", picture_of_label("beach"));
  EXPECT_EQ(remaining_user_data(view), "");
  store("persona/T1/U1", "claim/1", "abc");
  EXPECT_EQ(unreferenced_picture(view, labels), "beach");
  store("persona/T1/U1", "pair/x/picture", "abc");
  EXPECT_EQ(unreferenced_picture(view, labels), "");
  EXPECT_NE(remaining_user_data(view), "");
}

TEST(PersonaStores, FindsAClaimedPictureWithoutBytes) {
  StoreView view;
  const PictureLabels labels{{"abc", "beach"}};
  auto& leaves = view.documents["picture/abc"].leaves;
  EXPECT_EQ(claimed_picture_without_bytes(view, labels), "");
  leaves["claim/1"].emplace_back();
  EXPECT_EQ(claimed_picture_without_bytes(view, labels), "beach");
  leaves["data/0/0"].emplace_back().value = picture_of_label("beach");
  EXPECT_EQ(claimed_picture_without_bytes(view, labels), "");
}

}  // namespace
