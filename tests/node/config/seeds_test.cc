#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/node/config/fixture.h"

namespace {

using testing::HasSubstr;
using SeedsConfig = tests::ConfigTest;

TEST_F(SeedsConfig, TrimsSeedsAndDropsDuplicates) {
  config_json["peers"]["seeds"] = {" muster:7100\r\n", "[::1]:7100", "muster:7100"};
  const gossip::Config gossip = load().value().replica.gossip;
  EXPECT_THAT(gossip.seeds, testing::ElementsAre("muster:7100", "[::1]:7100"));
  EXPECT_EQ(gossip.listen, "[::1]:7100");
}

TEST_F(SeedsConfig, RejectsAddressesThatCannotBeDialed) {
  const auto refusal_for = [&](const json& seeds) { return refusal_of("/peers/seeds", seeds); };
  EXPECT_THAT(refusal_for("muster:7100"), HasSubstr("peers.seeds"));
  for (const char* seed : {"muster", "::1:7100", "http://muster:7100", ""}) {
    EXPECT_THAT(refusal_for(json::array({seed})), HasSubstr("is not host:port")) << seed;
  }
  for (const char* seed : {"muster:0", "0.0.0.0:7100", "[::]:7100"}) {
    EXPECT_THAT(refusal_for(json::array({seed})), HasSubstr("cannot connect to")) << seed;
  }
  json many = json::array();
  for (int port = 1; port <= 33; ++port) many.push_back("muster:" + std::to_string(port));
  EXPECT_THAT(refusal_for(many), HasSubstr("at most 32 seeds"));
}

}  // namespace
