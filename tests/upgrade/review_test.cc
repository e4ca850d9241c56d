// Postmortems, due dates and sign-in links next to a released peer.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/upgrade/fixture.h"

namespace tests {
namespace {

struct UpgradeReview : Upgrade {
  // Returns the body of the request that uses a new link.
  std::string link_for_ann() const {
    const std::string url = api(1, "POST", "/sign-ins", {{"user", "UANN"}})["url"];
    return nlohmann::json{{"link", url.substr(url.rfind('/') + 1)}}.dump();
  }

  node::HttpAnswer use_link(int peer, const std::string& link) const {
    return call(peer, {"POST", "/api/v1/session", {{"X-Muster-CSRF", "1"}}, link});
  }
};

// Peers 1 and 2 never run together, so the data can only travel through the released peer 3.
TEST_F(UpgradeReview, AReleasedPeerStoresAndForwardsPostmortemsDueDatesAndSignIns) {
  await_convergence(cluster);
  ASSERT_TRUE(cluster[1].stop() && cluster[2].stop());
  start_upgraded(1);
  await_convergence(cluster, {1, 3});
  ASSERT_THAT(reply_on(cluster[1], "C1", "declare Checkout is down"),
              testing::HasSubstr("declared"));
  const std::string incident = "/incidents/T1/C1";
  api(1, "POST", incident + "/tasks", {{"text", "add an alert"}, {"due", "2040-03-01"}});
  api(1, "PATCH", incident + "/postmortem",
      {{"cause", "A **bad** deploy"}, {"state", "in_review"}});
  ASSERT_TRUE(cluster[1].admin().ask("POST", "/apply",
                                     nlohmann::json::parse(R"({"people": {"UANN": {}}})")));
  const std::string used = link_for_ann();
  const std::string unused = link_for_ann();
  const std::string cookie(use_link(1, used).header("set-cookie"));
  const node::HttpCall session{
      "GET", "/api/v1/session", {{"Cookie", cookie.substr(0, cookie.find(';'))}}};
  await_convergence(cluster, {1, 3});

  ASSERT_TRUE(cluster[1].stop() && cluster[3].stop());
  cluster[3].start().value();
  ASSERT_THAT(reply_on(cluster[3], "C1", "1 <@UBOB>"), testing::HasSubstr("UBOB"));
  start_upgraded(2);
  await_convergence(cluster, {2, 3});
  const nlohmann::json postmortem = api(2, "GET", incident + "/postmortem?format=sections");
  EXPECT_EQ(postmortem["sections"]["cause"]["text"], "A **bad** deploy");
  EXPECT_EQ(postmortem["state"], "in_review");
  const nlohmann::json task = api(2, "GET", incident + "/tasks")["tasks"].at(0);
  EXPECT_EQ(task["due"], "2040-03-01");
  EXPECT_EQ(task["assignees"].at(0)["id"], "UBOB");
  EXPECT_THAT(call(2, session).body, testing::HasSubstr(R"("id":"UANN")"));
  EXPECT_EQ(use_link(2, used).status, 401);
  EXPECT_EQ(use_link(2, unused).status, 200);
  EXPECT_EQ(call(3, session).status, 200);
  EXPECT_THAT(api(3, "GET", incident + "/timeline").dump(), testing::HasSubstr("add an alert"));
}

}  // namespace
}  // namespace tests
