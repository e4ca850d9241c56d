// The routes behind the console's settings page.
#include "tests/node/replica/api/client.h"

namespace tests::api {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;

struct ApiConfiguration : testing::Test {
  json section(const std::string& name, std::size_t peer = 0) {
    return team.read("/configuration?section=" + name, {browser, peer});
  }

  Answer save(const std::string& name, const json& value, const std::string& version,
              std::size_t peer = 0) {
    return team.call("POST", "/configuration?prune=true&if_version=" + version, {{name, value}},
                     {browser, peer});
  }

  static json playbook(const std::string& name, const std::string& task) {
    return {{name, {{"tasks", {task}}}}};
  }

  ApiTeam team;
  const std::string browser = team.sign_in({{"token", team.grant("alice", "operator").substr(7)}});
  const json rules = json::parse(R"({"rules": [{"match": {"env": "dev"}, "ignore": true}]})");
};

TEST_F(ApiConfiguration, SavesASectionThatEveryPeerThenReads) {
  const json empty = section("alerts");
  EXPECT_EQ(empty["value"], json::object());
  EXPECT_EQ(save("alerts", rules, empty["version"]).status, 200);
  const json saved = section("alerts");
  EXPECT_EQ(saved["value"], rules);
  EXPECT_NE(saved["version"], empty["version"]);
  EXPECT_EQ(section("alerts", 2), saved);
  EXPECT_EQ(team.read("//config/incident/alerts")["set_by"], "alice (console)");
  EXPECT_EQ(team.read("//audit?action=config.apply")["entries"][0]["actor"], "alice");
  for (const char* query : {"", "?section=", "?section=tokens"}) {
    EXPECT_EQ(team.call("GET", std::string("/configuration") + query).status, 400) << query;
  }
}

TEST_F(ApiConfiguration, RefusesWhatApplyRefusesInTheSameWords) {
  for (const char* file :
       {R"({"alerts": {"rules": [{"match": null}]}})", R"({"playbooks": {"db": {"tasks": 1}}})",
        R"({"settings": {"severities": []}})", R"({"playbook": {}})", "alerts: [", "[]"}) {
    const Answer saved = team.call("POST", "/configuration", file, {browser});
    EXPECT_EQ(saved.status, 400) << file;
    EXPECT_EQ(saved.body, team.call("POST", "//apply", file).body);
  }
}

TEST_F(ApiConfiguration, DetectsAConcurrentEditOfItsSectionOnly) {
  const std::string version = section("playbooks")["version"];
  team.write("POST", "//apply", {{"alerts", rules}});
  EXPECT_EQ(save("playbooks", playbook("db", "fail over"), version).status, 200);
  const Answer late = save("playbooks", playbook("web", "restart"), version, 1);
  EXPECT_EQ(late.status, 409);
  EXPECT_THAT(late.reply.body, HasSubstr("nothing was applied"));
  EXPECT_EQ(section("playbooks", 1)["value"], playbook("db", "fail over"));
}

TEST_F(ApiConfiguration, PrunesOnlyItsSection) {
  const json people = json::parse(R"({"U1": {"contacts": [{"ntfy": "ann"}]}})");
  team.write("POST", "//apply",
             {{"alerts", rules}, {"people", people}, {"playbooks", playbook("db", "fail over")}});
  EXPECT_EQ(save("playbooks", playbook("web", "restart"), section("playbooks")["version"]).status,
            200);
  EXPECT_EQ(section("playbooks")["value"], playbook("web", "restart"));
  EXPECT_EQ(section("people")["value"], people);
  EXPECT_EQ(section("alerts")["value"], rules);
}

TEST_F(ApiConfiguration, ShowsBothValuesAfterAPartitionUntilOneIsSaved) {
  const std::string version = section("playbooks")["version"];
  team.split_off(2);
  EXPECT_EQ(save("playbooks", playbook("db", "left"), version).status, 200);
  EXPECT_EQ(save("playbooks", playbook("db", "right"), version, 2).status, 200);
  const std::vector<std::string> seen{section("playbooks")["version"],
                                      section("playbooks", 2)["version"]};
  team.cluster.heal();
  team.run(20s);
  const json merged = section("playbooks");
  EXPECT_EQ(section("playbooks", 2), merged);
  EXPECT_EQ(merged["conflicts"][0]["key"], "incident/playbooks/db");
  EXPECT_THAT(merged.dump(), testing::AllOf(HasSubstr("left"), HasSubstr("right")));
  for (const std::string& old : seen)
    EXPECT_EQ(save("playbooks", merged["value"], old).status, 409);
  EXPECT_EQ(save("playbooks", merged["value"], merged["version"]).status, 200);
  EXPECT_THAT(section("playbooks", 2)["conflicts"], IsEmpty());
}

struct ApiTokens : ApiConfiguration {
  // Returns the Authorization header.
  std::string create(const std::string& name, std::size_t peer = 0) {
    const json made =
        team.write("POST", "/tokens", {{"name", name}, {"role", "responder"}}, {browser, peer});
    return "Bearer " + made["token"].get<std::string>();
  }

  std::vector<std::string> rows() {
    std::vector<std::string> all;
    const json listed = team.read("/tokens");
    for (const json& row : listed["admins"]) {
      all.push_back(row.value("name", "") + ' ' + row.value("state", "") + " by " +
                    row.value("granted_by", ""));
    }
    return all;
  }

  int status_of(const std::string& who) {
    return team.call("GET", "/session", {}, {who, 2}).status;
  }
};

TEST_F(ApiTokens, AreShownOnceAndWorkUntilTheyAreRevoked) {
  const std::string robot = create("robot");
  EXPECT_EQ(team.read("/session", {robot, 2})["user"]["role"], "responder");
  const std::string secret = robot.substr(robot.rfind('.') + 1);
  EXPECT_EQ(team.stores_with(secret), 0);
  EXPECT_THAT(team.read("/tokens").dump() + json(team.cluster.notices(0)).dump(),
              Not(HasSubstr(secret)));
  EXPECT_EQ(team.read("//audit?action=token.grant")["entries"][0]["actor"], "alice");
  const std::pair<json, int> mistakes[] = {{{{"name", "robot"}, {"role", "reader"}}, 409},
                                           {{{"name", "operator"}, {"role", "reader"}}, 400},
                                           {{{"name", "king"}, {"role", "king"}}, 400},
                                           {nullptr, 400}};
  for (const auto& [body, status] : mistakes) {
    const Answer refused = team.call("POST", "/tokens", body, {browser});
    EXPECT_EQ(refused.status, status) << body;
    EXPECT_FALSE(refused.body.contains("token"));
  }
  team.write("POST", "/tokens/revoke?wait=all", {{"name", "robot"}}, {browser});
  EXPECT_EQ(status_of(robot), 401);
  EXPECT_THAT(rows(), ElementsAre("alice granted by operator", "robot revoked by alice"));
}

TEST_F(ApiTokens, OfARevokedSessionAreVoidUnlessTheRevocationKnewThem) {
  const std::string known = create("known");
  team.split_off(2);
  const std::string hidden = create("hidden", 2);
  EXPECT_THAT(team.write("POST", "/tokens/revoke", {{"name", "alice"}})["gave"],
              ElementsAre("known"));
  team.cluster.heal();
  team.run(20s);
  EXPECT_THAT(rows(), ElementsAre("alice revoked by operator", "hidden void by alice",
                                  "known granted by alice"));
  EXPECT_EQ(status_of(browser), 401);
  EXPECT_EQ(status_of(hidden), 401);
  EXPECT_EQ(status_of(known), 200);
}

}  // namespace
}  // namespace tests::api
