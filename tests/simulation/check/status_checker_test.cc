// find_status_error() must accept correct statuses and reject wrong ones.
#include "simulation/check/status_checker.h"

#include <gtest/gtest.h>

namespace {

using simulation::find_status_error;

std::string status(const std::string& state, const std::string& member,
                   const std::string& catching_up = "") {
  return R"({"name":"a","catching_up":")" + catching_up + R"(","peers":[{"name":"b","state":")" +
         state + R"(","member":")" + member + R"("},{"name":"z","state":"down","member":"dead"}]})";
}

TEST(StatusChecker, AcceptsPeersThatAreLinkedAndAlive) {
  EXPECT_EQ(find_status_error(status("linked", "alive"), {"a", "b"}), std::nullopt);
}

TEST(StatusChecker, RejectsAPeerThatIsDeadOrNotLinked) {
  EXPECT_EQ(find_status_error(status("linked", "suspect"), {"a", "b"}),
            "a believes b suspect and linked");
  EXPECT_EQ(find_status_error(status("dialling", "alive"), {"a", "b"}),
            "a believes b alive and not linked");
  EXPECT_EQ(find_status_error(status("down", ""), {"a", "b"}),
            "a believes b unheard of and not linked");
}

TEST(StatusChecker, IgnoresAnEarlierPeerWithTheSameName) {
  EXPECT_EQ(find_status_error(R"({"name":"a","peers":[{"name":"b","state":"down","member":"dead"},)"
                              R"({"name":"b","state":"linked","member":"alive"}]})",
                              {"a", "b"}),
            std::nullopt);
}

TEST(StatusChecker, RejectsAnUnknownPeerAndAnUnfinishedCatchUp) {
  EXPECT_EQ(find_status_error(status("linked", "alive"), {"a", "b", "c"}), "a knows no c");
  EXPECT_EQ(find_status_error(status("linked", "alive", "it was copied"), {"a", "b"}),
            "a is still catching up: it was copied");
  EXPECT_EQ(
      find_status_error(R"({"name":"a","ready":false,"not_ready":"clock","peers":[]})", {"a"}),
      "a is not ready: clock");
  EXPECT_EQ(find_status_error("busy", {"a"}), "no status: busy");
}

}  // namespace
