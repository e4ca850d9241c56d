// One side of a partition takes each kind of privilege away, and the other edits the same entries.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "tests/cluster/cluster.h"

namespace {

void expect_removals_to_win(bool removes_first) {
  using Json = nlohmann::json;
  const Json base = Json::parse(R"({"version": 1,
      "people": {"left": {"operator": true}, "deleted": {"operator": true},
                 "demoted": {"operator": true}, "moved": {"email": "old@example.com"}},
      "teams": {"pay": {"managers": ["U1", "U2"], "members": ["U3"]}, "web": {}},
      "policies": {"pay": {"team": "pay", "steps": [{"notify": [{"person": "U1"}]}]}},
      "services": {"shop": {"policy": "pay", "keys": ["the-key-of-an-old-monitor"]}},
      "settings": {"permissions": {"resolve": ["U1", "U2"]}},
      "status_page": {"title": "Acme", "url": "https://acme.test",
                      "components": {"api": "API"}}})");
  const Json removals = Json::parse(R"({
      "people": {"left": {"deactivated": "2020-01-01T00:00:00Z"}, "deleted": null,
                 "demoted": {"operator": null}, "moved": {"email": "new@example.com"}},
      "teams": {"pay": {"managers": ["U1"], "members": []}},
      "policies": {"pay": {"team": "web"}}, "services": {"shop": {"keys": null}},
      "settings": {"permissions": {"resolve": ["U1"]}}, "status_page": {"publishers": ["U1"]}})");
  const Json edits = Json::parse(R"({
      "people": {"left": {"zone": "UTC"}, "deleted": {"zone": "UTC"}, "demoted": {"zone": "UTC"},
                 "moved": {"zone": "UTC"}},
      "teams": {"pay": {"name": "Payments"}}, "policies": {"pay": {"repeat": 2}},
      "services": {"shop": {"close_after": "1d"}}, "settings": {"channel_prefix": "x-"},
      "status_page": {"title": "Acme Status"}})");
  const auto patched = [](Json file, const Json& patch) {
    file.merge_patch(patch);
    return file;
  };
  tests::LocalCluster cluster = tests::start_listed();
  const auto apply = [&](int peer, const Json& file) {
    const auto answer = cluster[peer].admin().ask("POST", "/apply?prune=true", file);
    ASSERT_TRUE(answer) << answer.error().message;
  };
  apply(1, base);
  ASSERT_EQ(tests::settle(cluster), "");
  cluster.links().isolate(3);
  apply(1, patched(base, removes_first ? removals : edits));
  apply(3, patched(base, removes_first ? edits : removals));
  cluster.links().rejoin(3);
  ASSERT_EQ(tests::settle(cluster), "");

  for (int peer = 1; peer <= 3; ++peer) {
    const std::string config = cluster[peer].config();
    const std::string dump = tests::run_muster({"config", "dump", "--json", "--config", config});
    EXPECT_EQ(Json::parse(dump.substr(dump.find('{'))), patched(patched(base, edits), removals));
    EXPECT_THAT(tests::run_muster({"doctor", "--config", config}, 1),
                testing::HasSubstr("incident/people/left was changed on two peers"));
  }
}

TEST(RemovalWins, OverALaterEdit) { expect_removals_to_win(true); }
TEST(RemovalWins, OverAnEarlierEdit) { expect_removals_to_win(false); }

}  // namespace
