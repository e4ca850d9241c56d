#include "simulation/check/profile_oracle.h"

#include <gtest/gtest.h>

namespace {

using namespace simulation;

class ProfileOracleTest : public testing::Test {
 protected:
  std::string judge(const Look& look, const std::string& emoji, Time sent = 1min) {
    oracle.written({}, sent, look);
    return oracle.wrong(user, emoji);
  }

  Coverage coverage;
  const Look own{"Ann", "face"};
  const Look away{"Away", "beach"};
  ProfileOracle oracle{own, coverage};
  ListedUser user{"active", {{":full:", {away}}, {":half:", {{"Busy", ""}}}}};
};

TEST_F(ProfileOracleTest, RequiresBothHalvesOfThePair) {
  EXPECT_EQ(judge(own, ":full:"), R"(shows the name "Ann" instead of "Away")");
  EXPECT_EQ(judge({"Away", "face"}, ":full:"), R"(shows the photo "face" instead of "beach")");
  EXPECT_EQ(judge(away, ":full:"), "");
}

TEST_F(ProfileOracleTest, FindsAPersonaInPlaceOfTheOriginal) {
  EXPECT_NE(judge(away, ""), "");
  EXPECT_NE(judge({"Busy", "beach"}, ":half:"), "");
  EXPECT_NE(judge({"Busy", ""}, ":half:"), "");
  EXPECT_EQ(judge({"Busy", "face"}, ":half:"), "");
}

TEST_F(ProfileOracleTest, RequiresTheDefaultPairUnlessPaused) {
  user.pairs["default"] = {away};
  EXPECT_NE(judge(own, ":other:"), "");
  EXPECT_EQ(judge(away, ""), "");
  user.state = "paused";
  EXPECT_NE(judge(away, ""), "");
}

TEST_F(ProfileOracleTest, AllowsAChangeByHandUntilTheEmojiChanges) {
  oracle.changed_by_hand(1s, 0, "Anna", ":half:");
  EXPECT_EQ(oracle.wrong(user, ":half:"), "");
  EXPECT_NE(judge({"Anna", "beach"}, ":full:"), "");
}

TEST_F(ProfileOracleTest, FindsAChangeByHandThatAReadWouldHaveSaved) {
  oracle.changed_by_hand(1s, 0, "Anna", "");
  EXPECT_EQ(judge(own, "", 17s), R"(shows the name "Ann" instead of "Anna")");
}

TEST_F(ProfileOracleTest, FindsAChangeByHandThatTheWriterHadRead) {
  oracle.changed_by_hand(1s, 0, "Anna", "");
  oracle.read({}, 2s);
  EXPECT_NE(judge(own, "", 3s), "");
}

TEST_F(ProfileOracleTest, ExcusesARaceOnlyUntilItsEventIsAccepted) {
  oracle.changed_by_hand(1s, 0, "Anna", "");
  const ProfileOracle::Choices event = oracle.unreported();
  EXPECT_NE(judge(away, "", 2s), "");
  EXPECT_EQ(judge(own, ""), "");
  oracle.reported(event, "");
  EXPECT_NE(judge(own, ""), "");
}

TEST_F(ProfileOracleTest, ExcusesLostRecordsOnlyUntilTheUserActsAgain) {
  EXPECT_EQ(judge({"Busy", "face"}, ":half:"), "");
  oracle.records_lost(":half:");
  EXPECT_EQ(oracle.wrong(user, ""), "");
  EXPECT_NE(oracle.wrong(user, ":full:"), "");
  EXPECT_NE(judge(away, ""), "");
  oracle.changed_by_hand(2min, 0, "Anna", "");
  EXPECT_NE(judge({"Busy", "face"}, "", 3min), "");
}

}  // namespace
