// Earlier releases garbled or cut some bodies, and so found other keys in them.
#include <gtest/gtest.h>

#include "tests/upgrade/fixture.h"

namespace tests {
namespace {

TEST_F(Upgrade, EachReleaseResolvesTheAlertsThatTheOtherHasReadDifferently) {
  if (!released_has_services()) GTEST_SKIP() << "this release does not list alerts";
  await_convergence(cluster);
  const std::string token = grant("alerts");
  nlohmann::json labels;
  for (int i = 0; i < 150; ++i) labels.push_back("tag" + std::to_string(i));
  // Returns how many alerts fire afterwards.
  const auto report = [&](int peer, const char* status) {
    for (std::string body : {std::string("{\"title\": \"Caf\xE9\""),
                             R"({"title": "Tags", "labels": )" + labels.dump()}) {
      body.append(R"(, "status": ")").append(status).append("\"}");
      EXPECT_EQ(
          call(peer,
               {"POST", "/api/v1/alerts/generic", {{"Authorization", "Bearer " + token}}, body})
              .status,
          200);
    }
    await_convergence(cluster);
    return api(peer, "GET", "/alerts").at("alerts").size();
  };
  upgrade(1);
  EXPECT_EQ(report(1, "firing"), 2U);
  EXPECT_EQ(report(3, "resolved"), 0U);
  EXPECT_EQ(report(3, "firing"), 2U);
  upgrade(2);
  upgrade(3);
  EXPECT_EQ(report(2, "firing"), 2U);
  EXPECT_EQ(report(2, "resolved"), 0U);
}

}  // namespace
}  // namespace tests
