// Labels, due dates and playbooks beside peers of the release.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/upgrade/fixture.h"

namespace tests {
namespace {

using nlohmann::json;
using testing::AllOf;
using testing::HasSubstr;

TEST_F(Upgrade, LabelsSurviveReleasedPeersAndSelectAPlaybook) {
  const json file = json::parse(R"({"playbooks": {"eu": {"match": {"region": "eu"},
      "tasks": [{"text": "Tell support", "role": "comms"}]}}})");
  const auto run = [&](int peer, const std::string& text) {
    const std::string reply = reply_on(cluster[peer], "C1", text);
    await_convergence(cluster);
    return reply;
  };
  await_convergence(cluster);
  upgrade(1);
  run(1, "declare Checkout is down\nadd add a retry");
  run(1, "label region=eu\ndue 1 2099-03-01");
  EXPECT_THAT(run(2, "add call the vendor"), HasSubstr("#2"));

  for (const int peer : {2, 3}) upgrade(peer);
  ASSERT_TRUE(cluster[3].admin().ask("POST", "/apply", file));
  run(3, "sev 1\nrole comms");
  EXPECT_THAT(run(2, "status"),
              AllOf(HasSubstr("region: eu"), HasSubstr("vendor"), HasSubstr("Tell support")));
  const std::string id = api(3, "GET", "/incidents?label=region%3Deu")["incidents"][0]["id"];
  EXPECT_EQ(api(3, "GET", "/incidents/" + id)["tasks"][0]["due"], "2099-03-01");
}

}  // namespace
}  // namespace tests
