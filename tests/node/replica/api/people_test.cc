// The replicated directory of users, as the API and exports use it.
#include "slack/domain/people/people.h"

#include <tuple>

#include "crdt/repository/repository.h"
#include "slack/runtime/feature/packed.h"
#include "tests/node/replica/api/client.h"

namespace tests::api {
namespace {

using testing::HasSubstr;
using testing::IsEmpty;

crdt::Document person_document(ApiTeam& team, const std::string& user) {
  node::MemoryStore store = team.cluster.placed(0);
  crdt::Repository repository;
  repository.use(store.begin());
  crdt::Document document = repository.copy_of("person/" + user).value();
  store.abort();
  return document;
}

TEST(ApiPeople, EveryPeerKnowsNamesAfterARestartWhileSlackIsDown) {
  ApiTeam team;
  team.ir("declare Checkout is down");
  team.ir("lead <@U2>");
  team.run();
  team.outage = true;
  for (std::size_t peer = 0; peer < 3; ++peer) team.cluster.crash(peer);
  for (std::size_t peer = 1; peer < 3; ++peer) team.cluster.start(peer);
  team.run(10s);
  for (std::size_t peer = 1; peer < 3; ++peer) {
    const Via via{kOperator, peer};
    EXPECT_EQ(team.read("/incidents/T1/C1", via)["lead"]["name"], "Bob");
    EXPECT_EQ(team.read("/people?q=bob", via)["people"].size(), 1);
    EXPECT_THAT(team.call("GET", "/incidents/T1/C1/postmortem", {}, via).reply.body,
                HasSubstr("Bob"));
  }
}

TEST(ApiPeople, AnExportHasCurrentNamesOrElseThoseOfTheDirectory) {
  ApiTeam team;
  team.ir("declare Checkout is down");
  team.ir("lead <@U2>");
  team.run();
  team.slack.users().add({.id = "U2", .real_name = "Roberta"});
  EXPECT_THAT(team.exported(), HasSubstr("Roberta"));

  team.rate_limited = "users.info";
  team.ir("export json");
  team.run(std::chrono::seconds(40));  // Each lookup waits for the rate limit first.
  const auto& file = team.slack.direct_messages("U1").back().files.at(0);
  EXPECT_THAT(file.bytes, testing::AllOf(testing::StartsWith("{"), HasSubstr("Roberta")));
}

TEST(ApiPeople, WritesAnEntryOnlyWhenItChanges) {
  ApiTeam team;
  team.ir("web", "U2");
  const crdt::Document first = person_document(team, "U2");
  ASSERT_FALSE(first.empty());
  for (std::size_t peer = 0; peer < 3; ++peer) team.ir("web", "U2", peer);
  EXPECT_EQ(person_document(team, "U2").version(), first.version());

  team.slack.users().add({.id = "U2", .real_name = "Rob", .time_zone = "Asia/Tokyo"});
  team.ir("web", "U2", 1);
  const auto entries = slack::users::read_person_entries(person_document(team, "U2"));
  ASSERT_EQ(entries.size(), 1);
  EXPECT_EQ(entries.at("facts").name, "Rob");
  EXPECT_EQ(entries.at("facts").time_zone, "Asia/Tokyo");
}

TEST(ApiPeople, TheDirectoryGrantsNoAccess) {
  ApiTeam team;
  team.ir("declare Public one");
  team.run();
  EXPECT_EQ(team.titles("", {team.sign_in_from_slack("U2")}).size(), 1);
  team.outage = true;
  const std::string unconfirmed = team.sign_in_from_slack("U2");
  EXPECT_THAT(team.read("/session", {unconfirmed}).dump(), HasSubstr("Bob"));
  EXPECT_THAT(team.titles("", {unconfirmed}), IsEmpty());
  EXPECT_THAT(team.ir("stats", "U2"), HasSubstr("couldn't check"));
}

TEST(ApiPeople, KeepsABoundedEntryForEachWorkspace) {
  ApiTeam team;
  team.ir("web", "U2");
  for (std::size_t i = 0; i < slack::users::kPersonEntriesMax; ++i) {
    std::string body = team.slack.client().command(team.now(), "U2", "/ir web");
    body.replace(body.find("team_id=T1"), 10, "team_id=T2" + std::to_string(i));
    team.send(body);
    team.run(2s);
  }
  const auto entries = slack::users::read_person_entries(person_document(team, "U2"));
  EXPECT_EQ(entries.size(), slack::users::kPersonEntriesMax);
  EXPECT_EQ(entries.at("facts").installation, "T1");
  EXPECT_FALSE(entries.contains("via/T20"));
  EXPECT_TRUE(entries.contains("via/T27"));
}

struct ReleasedPerson {  // As release 0.2.0 stores it.
  std::string name;
  std::string installation;
  crdt::WallTime asked;

  static auto fields(auto& self) { return std::tie(self.name, self.installation, self.asked); }
};

TEST(ApiPeople, ReadsAnEntryWithoutTheLaterFields) {
  const crdt::WallTime asked(1'767'225'600s);
  const auto upgraded =
      slack::unpack<slack::users::Person>(slack::pack(ReleasedPerson{"Ann", "T1", asked}));
  EXPECT_EQ(std::tie(upgraded.name, upgraded.asked, upgraded.time_zone),
            std::tuple("Ann", asked, ""));
}

}  // namespace
}  // namespace tests::api
