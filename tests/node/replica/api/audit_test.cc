// What the audit log records, and that every peer shows the same log.
#include "node/audit/writer.h"
#include "node/state/export.h"
#include "slack/base/text/calendar.h"
#include "tests/node/replica/api/client.h"

namespace tests::api {
namespace {

using testing::AllOf;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;

struct AuditLog : testing::Test {
  // "actor action target" for each entry, oldest first.
  std::vector<std::string> lines(const std::string& query = "", std::size_t peer = 0) {
    std::vector<std::string> found;
    const json page = team.read("//audit" + query, {kOperator, peer});
    for (const json& entry : page.at("entries")) {
      found.insert(found.begin(), entry.value("actor", "") + ' ' + entry.value("action", "") + ' ' +
                                      entry.value("target", ""));
    }
    return found;
  }

  void set(const std::string& key, const Via& via = {}) {
    team.write("PUT", "//config/" + key, {{"value", "hunter2"}}, via);
  }

  const json model = json::parse(
      R"({"models": {"all": {"events": "*", "group_by": "type", "aggregate": "count"}}})");
  const json users = json::parse(R"({"users": {"U1": {"fire": {"name": "Busy"}}}})");
  const json record = json::parse(node::to_line(crdt::Record{"zkey", "value"}));
  ApiTeam team;
};

TEST_F(AuditLog, RecordsEachChangeWithItsActorAndNoSecret) {
  const Via alice{team.grant("alice", "operator")};
  set("k", alice);
  team.write("DELETE", "//config/k", {}, alice);
  team.write("POST", "//apply?file=m.json&message=Add", model, alice);
  team.write("POST", "//replay/all", {}, alice);
  team.write("POST", "//onboard?team=T1", users, alice);
  team.write("POST", "//personas/remove?team=T1&user=U1", {}, alice);
  team.write("POST", "//import", {{"lines", {record}}}, alice);
  team.write("DELETE", "/sign-ins/user-U1", {}, {team.sign_in({{"token", alice.who.substr(7)}})});
  team.write("POST", "//admins/revoke", {{"name", "alice"}});
  team.run();
  EXPECT_THAT(lines("", 2),
              ElementsAre("operator token.grant alice", "alice config.set k",
                          "alice config.delete k", "alice config.apply incident/models/all",
                          "alice model.replay all", "alice persona.onboard T1",
                          "alice persona.remove T1/U1", "alice data.import store",
                          "alice signin.revoke user-U1", "operator token.revoke alice"));
  const json entries = team.read("//audit").at("entries");
  const std::string hash = crdt::to_hex(gossip::view_of(node::hash_token(alice.who.substr(7))));
  EXPECT_THAT(entries.dump(), AllOf(Not(HasSubstr("hunter2")), Not(HasSubstr(hash)),
                                    Not(HasSubstr(alice.who.substr(7)))));
  EXPECT_EQ(entries.back().at("details"), json({{"role", "operator"}}));
  EXPECT_EQ(entries.back().at("peer"), "a");
  const auto is_audit = [](const std::string& line) { return line.contains("audit: "); };
  EXPECT_EQ(std::ranges::count_if(team.cluster.notices(0), is_audit), 10);
  for (const json& entry : entries) {
    EXPECT_EQ(lines("?action=" + entry.value("action", "")).size(), 1U) << entry;
  }
}

TEST_F(AuditLog, RefusalsDryRunsAndRepeatsRecordNothing) {
  team.grant("bob", "reader");
  const auto repeatable = [&] {
    team.write("POST", "//admins/revoke", {{"name", "bob"}});
    team.write("POST", "//apply", model);
    team.write("POST", "//import", {{"lines", {record}}});
  };
  repeatable();
  const auto before = lines();
  repeatable();
  team.write("POST", "//apply?dry_run=true", {{"models", {{"all", nullptr}}}});
  team.write("POST", "//onboard?team=T1&dry_run", users);
  EXPECT_EQ(team.call("PUT", "//config/k", {{"value", 1}}, {kReader}).status, 403);
  EXPECT_EQ(team.call("PUT", "//config/k", {{"value", 1}, {"if_version", "x"}}).status, 409);
  EXPECT_EQ(team.call("DELETE", "//config/k").status, 404);
  EXPECT_EQ(team.call("POST", "//forget", {{"channel", "T1/C404"}}).status, 404);
  EXPECT_EQ(team.call("POST", "//replay/none").status, 404);
  EXPECT_EQ(team.call("POST", "//personas/remove?team=T1&user=U404").status, 404);
  EXPECT_EQ(team.call("POST", "//import", {{"lines", {record, 1}}}).status, 400);
  EXPECT_EQ(lines(), before);
}

TEST_F(AuditLog, BothSidesOfAPartitionEndWithTheSameLog) {
  team.split_off(2);
  set("left");
  set("right", {kOperator, 2});
  EXPECT_THAT(lines("", 2), ElementsAre("operator config.set right"));
  team.cluster.heal();
  team.run(20s);
  EXPECT_EQ(lines().size(), 2U);
  for (const std::size_t peer : {1U, 2U}) {
    EXPECT_EQ(team.read("//audit", {kOperator, peer}), team.read("//audit"));
  }
}

TEST_F(AuditLog, AFailedCommitLeavesNeitherTheChangeNorItsEntry) {
  team.cluster.store(0).set_disk_full(true);
  team.cluster.submit(0, team.request("PUT", "//config/k", {{"value", 1}}, {}));
  team.cluster.pass(100ms);
  EXPECT_EQ(team.call("GET", "//config/k").status, 404);
  EXPECT_THAT(lines(), IsEmpty());
  EXPECT_THAT(team.cluster.notices(0), Not(testing::Contains(HasSubstr("audit: "))));
}

TEST_F(AuditLog, ForgetKeepsOlderEntriesAndAddsNoContent) {
  team.cluster.set_ahead(1, -72h);
  set("old", {kOperator, 1});
  team.ir("add rotate the leaked key");
  team.write("POST", "//forget", {{"channel", "T1/C1"}});
  const auto cutoff = std::chrono::floor<std::chrono::seconds>(team.now() - 48h);
  team.write("POST", "//forget", {{"before", cutoff.time_since_epoch().count()}});
  team.run(20s);
  EXPECT_THAT(lines("", 2), ElementsAre("operator config.set old", "operator forget.channel T1/C1",
                                        "operator forget.before " + slack::timestamp_text(cutoff)));
  EXPECT_THAT(team.read("//audit").dump(), Not(HasSubstr("leaked")));
}

TEST_F(AuditLog, FiltersAndPages) {
  set("one");
  team.run(5s);
  const std::string since = slack::timestamp_text(team.now());
  node::HttpRequest reported = team.request("PUT", "//config/two", {{"value", 2}}, {});
  reported.reported_user = " Ann ";
  ASSERT_EQ(team.cluster.ask(0, reported).status, 200);
  team.grant("bob", "reader");
  EXPECT_THAT(lines("?actor=ann"), ElementsAre("operator config.set two"));
  EXPECT_THAT(lines("?actor=bob"), IsEmpty());
  EXPECT_THAT(lines("?action=Config.*&since=" + since), ElementsAre("operator config.set two"));
  EXPECT_THAT(lines("?action=grant"), ElementsAre("operator token.grant bob"));
  const std::string next = team.read("//audit?limit=2").at("next");
  EXPECT_THAT(lines("?after=" + next), ElementsAre("operator config.set one"));
  EXPECT_FALSE(team.read("//audit?limit=3").contains("next"));
  for (const std::string query :
       {"limit=0", "limit=1001", "since=x", "after=x", "action=x", "x=1"}) {
    EXPECT_EQ(team.call("GET", "//audit?" + query).status, 400) << query;
  }
}

TEST_F(AuditLog, AReportedUserIsBoundedAndStaysText) {
  node::HttpRequest request = team.request("PUT", "//config/k", {{"value", 1}}, {});
  request.reported_user = "\x1b[2J\xff actor=root " + std::string(1000, '\xff');
  ASSERT_EQ(team.cluster.ask(0, request).status, 200);
  const std::string user = team.read("//audit").at("entries").at(0).at("reported_user");
  EXPECT_LE(user.size(), node::kAuditUserBytesMax);
  EXPECT_THAT(team.cluster.notices(0),
              testing::Contains(HasSubstr("actor=operator reported_user=\"\\u001b[2J")));
}

}  // namespace
}  // namespace tests::api
