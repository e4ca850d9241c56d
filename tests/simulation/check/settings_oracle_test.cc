#include "simulation/check/settings_oracle.h"

#include <gtest/gtest.h>

namespace {

using namespace simulation;

TEST(SettingsOracle, AllowsAnAttemptAndRequiresAConfirmedOne) {
  const PersonaStep onboard{PersonaAction::kOnboard, 1s, "UP1", 0, ":x:", "Away"};
  const ListedUser with_pair{"pending", {{":x:", {{"Away", ""}}}}};
  SettingsOracle oracle;
  EXPECT_EQ(oracle.wrong(with_pair), R"(has "Away" as :x: name)");
  oracle.attempted(onboard);
  EXPECT_EQ(oracle.wrong(with_pair), "");
  EXPECT_EQ(oracle.wrong({}), "");
  oracle.confirmed(onboard);
  EXPECT_NE(oracle.wrong({}), "");
  oracle.confirmed({PersonaAction::kRemove, 2s, "UP1", 0, ":x:"});
  EXPECT_NE(oracle.wrong(with_pair), "");
  oracle.data_lost();
  EXPECT_EQ(oracle.wrong(with_pair), "");
}

TEST(SettingsOracle, RequiresConsentToLastUnlessARefreshWasLost) {
  SettingsOracle oracle;
  oracle.confirmed({PersonaAction::kConsent, 1s, "UP1"});
  EXPECT_EQ(oracle.wrong({"active"}), "");
  EXPECT_NE(oracle.wrong({"paused"}), "");
  EXPECT_NE(oracle.wrong({"pending"}), "");
  oracle.token_lost();
  EXPECT_EQ(oracle.wrong({"pending"}), "");
}

}  // namespace
