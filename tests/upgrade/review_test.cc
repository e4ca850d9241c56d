// Postmortems, due dates, sign-in links and search next to a released peer, which has none of them.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/upgrade/fixture.h"

namespace tests {
namespace {

struct UpgradeReview : Upgrade {
  nlohmann::json api(std::size_t peer, const char* method, const std::string& path,
                     const nlohmann::json& body = {}) const {
    return cluster.admin_client(peer).ask(method, "/api/v1" + path, body).value();
  }

  // Returns the body of the request that uses a new link.
  std::string link_for_ann() const {
    const std::string url = api(0, "POST", "/sign-ins", {{"user", "UANN"}})["url"];
    return nlohmann::json{{"link", url.substr(url.rfind('/') + 1)}}.dump();
  }

  node::HttpAnswer use_link(std::size_t peer, const std::string& link) const {
    return call(peer, {"POST", "/api/v1/session", {{"X-Muster-CSRF", "1"}}, link});
  }
};

// Peers 0 and 1 never run together, so the data can only travel through the released peer 2.
TEST_F(UpgradeReview, AReleasedPeerStoresAndForwardsPostmortemsDueDatesAndSignIns) {
  await_convergence(cluster);
  ASSERT_TRUE(cluster.stop(0) && cluster.stop(1));
  start_upgraded(0);
  await_convergence(cluster, {0, 2});
  ASSERT_THAT(cluster.reply(0, "C1", "declare Checkout is down"), testing::HasSubstr("declared"));
  const std::string incident = "/incidents/T1/C1";
  api(0, "POST", incident + "/tasks", {{"text", "add an alert"}, {"due", "2040-03-01"}});
  api(0, "PATCH", incident + "/postmortem",
      {{"cause", "A **bad** deploy"}, {"state", "in_review"}});
  ASSERT_TRUE(cluster.admin_client(0).ask("POST", "/apply",
                                          nlohmann::json::parse(R"({"people": {"UANN": {}}})")));
  const std::string used = link_for_ann();
  const std::string unused = link_for_ann();
  const std::string cookie(use_link(0, used).header("set-cookie"));
  const node::HttpCall session{
      "GET", "/api/v1/session", {{"Cookie", cookie.substr(0, cookie.find(';'))}}};
  await_convergence(cluster, {0, 2});

  ASSERT_TRUE(cluster.stop(0) && cluster.stop(2));
  cluster.start(2);
  ASSERT_THAT(cluster.reply(2, "C1", "1 <@UBOB>"), testing::HasSubstr("UBOB"));
  start_upgraded(1);
  await_convergence(cluster, {1, 2});
  const nlohmann::json postmortem = api(1, "GET", incident + "/postmortem?format=sections");
  EXPECT_EQ(postmortem["sections"]["cause"]["text"], "A **bad** deploy");
  EXPECT_EQ(postmortem["state"], "in_review");
  const nlohmann::json task = api(1, "GET", incident + "/tasks")["tasks"].at(0);
  EXPECT_EQ(task["due"], "2040-03-01");
  EXPECT_EQ(task["assignees"].at(0)["id"], "UBOB");
  EXPECT_THAT(call(1, session).body, testing::HasSubstr(R"("id":"UANN")"));
  EXPECT_EQ(use_link(1, used).status, 401);
  EXPECT_EQ(use_link(1, unused).status, 200);
  if (released_has_only_tasks()) return;
  EXPECT_EQ(call(2, session).status, 200);
  EXPECT_THAT(api(2, "GET", incident + "/timeline").dump(), testing::HasSubstr("add an alert"));
}

TEST_F(UpgradeReview, SearchFindsTheTasksThatTheReleaseStored) {
  const auto search = [&](const std::string& words) {
    nlohmann::json page;
    await(cluster, "the index", [&] {
      page = api(0, "GET", "/incidents?q=" + words);
      return page["partial"] == false;
    });
    std::vector<std::string> ids;
    for (const nlohmann::json& one : page["incidents"]) ids.push_back(one["id"]);
    return ids;
  };
  await_convergence(cluster);
  ASSERT_TRUE(cluster.command(0, "C1", "add roll back"));
  ASSERT_TRUE(cluster.command(0, "C1", "add renew the certificate"));
  ASSERT_TRUE(cluster.command(0, "C2", "add call the vendor"));
  await_convergence(cluster);
  const auto lists = [&] {
    return cluster.reply(0, "C1", "list") + cluster.reply(0, "C2", "list");
  };
  const std::string stored = lists();
  for (const char* task : {"roll back", "renew the certificate", "call the vendor"})
    ASSERT_THAT(stored, testing::HasSubstr(task)) << cluster.logs();
  if (!released_has_only_tasks() &&
      !released_has_paging()) {  // Its index exists, and must be rebuilt.
    ASSERT_THAT(search("certificate"), testing::IsEmpty());
  }
  ASSERT_TRUE(cluster.stop(0));
  start_upgraded(0);
  await_convergence(cluster);
  EXPECT_THAT(search("certificate"), testing::ElementsAre("T1/C1"));
  EXPECT_EQ(api(0, "GET", "/tasks")["total"], 3) << lists() << cluster.logs();
}

}  // namespace
}  // namespace tests
