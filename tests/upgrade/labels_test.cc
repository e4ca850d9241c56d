// Labels, due dates and the new keys of playbooks beside peers of the release.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/upgrade/fixture.h"

namespace tests {
namespace {

using nlohmann::json;
using testing::AllOf;
using testing::HasSubstr;

TEST_F(Upgrade, LabelsSurviveReleasedPeersAndAPlaybookWaitsForTheLast) {
  const json file = json::parse(R"({"playbooks": {"eu": {"match": {"region": "eu"},
      "tasks": [{"text": "Tell support", "role": "comms"}]}}})");
  const auto run = [&](int peer, const std::string& text) {
    const std::string reply = reply_on(cluster[peer], "C1", text);
    await_convergence(cluster);
    return reply;
  };
  await_convergence(cluster);
  upgrade(1);
  // Releases 0.2.0 to 0.5.0 would run a playbook without its conditions, or ignore it.
  if (!released_has_only_tasks() && !released_is_previous())
    EXPECT_FALSE(cluster[1].admin().ask("POST", "/apply", file));
  run(1, "declare Checkout is down\nadd add a retry");
  run(1, "label region=eu\ndue 1 2099-03-01");
  EXPECT_THAT(run(2, "add call the vendor"), HasSubstr("#2"));

  for (const int peer : {2, 3}) upgrade(peer);
  await(cluster, "the playbook to be accepted",
        [&] { return static_cast<bool>(cluster[3].admin().ask("POST", "/apply", file)); });
  run(3, "sev 1\nrole comms");
  EXPECT_THAT(run(2, "status"),
              AllOf(HasSubstr("region: eu"), HasSubstr("vendor"), HasSubstr("Tell support")));
  const std::string id = api(3, "GET", "/incidents?label=region%3Deu")["incidents"][0]["id"];
  EXPECT_EQ(api(3, "GET", "/incidents/" + id)["tasks"][0]["due"], "2099-03-01");
}

TEST_F(Upgrade, ATokensTextThatResemblesANewVerbKeepsItsMeaning) {
  if (!released_has_paging()) GTEST_SKIP() << "this release takes no commands from tokens";
  await_convergence(cluster);
  upgrade(1);
  // Returns what a new incident has after the text, on the peer that has read it.
  const auto outcome = [&](int peer, const std::string& text) {
    const json declared = api(peer, "POST", "/incidents", {{"title", "Down"}});
    const std::string path = "/incidents/" + declared["incident"]["id"].get<std::string>();
    api(peer, "POST", path + "/tasks", {{"text", "look"}});
    const auto answer =
        cluster[peer].admin().ask("POST", "/api/v1" + path + "/commands", {{"text", text}});
    json result{static_cast<bool>(answer)};
    const json incident = api(peer, "GET", path);
    for (const json& task : incident["tasks"]) result.push_back({task["text"], task["due"]});
    return result;
  };
  for (const char* text : {"label region=eu", "tag env: prod", "unlabel region", "service none",
                           "due 1 tomorrow", "1 due friday", "ticket 1", "create a ticket for #1"})
    EXPECT_EQ(outcome(1, text), outcome(2, text)) << text;
}

}  // namespace
}  // namespace tests
