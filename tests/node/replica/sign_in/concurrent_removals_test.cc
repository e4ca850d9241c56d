// What one side of a partition takes from a person stays out, whatever the other side changes.
#include <tuple>

#include "crdt/repository/repository.h"
#include "tests/node/replica/paging/pager.h"

namespace tests::paging {
namespace {

enum class ContactsBy { kApi, kFile };

void set_topics(Pager& team, ContactsBy way, const std::vector<std::string>& topics,
                std::size_t peer = 0) {
  json entry{{"contacts", json::array()}};
  for (const std::string& topic : topics) entry["contacts"].push_back({{"ntfy", topic}});
  if (way == ContactsBy::kApi) {
    team.write("PUT", "/people/U1/contacts", entry, {.peer = peer});
  } else {
    team.write("POST", "//apply?wait=local", {{"people", {{"U1", entry}}}}, {.peer = peer});
  }
  team.wait(1s);
}

std::string topics_on(Pager& team, std::size_t peer) {
  return team.read("/people/U1/contacts", {.peer = peer})["contacts"].dump();
}

// How the phone is listed, how it is removed, and how the other side adds a contact.
using RemovedContact = testing::TestWithParam<std::tuple<ContactsBy, ContactsBy, ContactsBy>>;

TEST_P(RemovedContact, StaysOutUntilSomeoneAddsItAgain) {
  const auto [listed, removed, added] = GetParam();
  Pager team;
  set_topics(team, listed, {"desk", "stolen"});
  team.split_off(2);
  set_topics(team, removed, {"desk"});
  set_topics(team, added, {"desk", "stolen", "tablet"}, 2);
  team.rejoin();
  for (const std::size_t peer : {0, 1, 2})
    EXPECT_THAT(topics_on(team, peer), Not(HasSubstr("stolen")));
  team.fire();
  team.wait(5s);
  EXPECT_THAT(team.received(), UnorderedElementsAre("ntfy desk", "ntfy tablet"));
  set_topics(team, listed, {"stolen"});
  EXPECT_THAT(topics_on(team, 1), HasSubstr("stolen"));
}

const auto kContactWays = testing::Values(ContactsBy::kApi, ContactsBy::kFile);
INSTANTIATE_TEST_SUITE_P(Ways, RemovedContact,
                         testing::Combine(kContactWays, kContactWays, kContactWays));

TEST(ReplacedContact, KeepsItsReplacement) {
  for (const ContactsBy way : {ContactsBy::kApi, ContactsBy::kFile}) {
    Pager team;
    team.split_off(2);
    set_topics(team, way, {"spare"});
    set_topics(team, ContactsBy::kApi, {"ann", "tablet"}, 2);
    team.rejoin();
    team.fire();
    team.wait(5s);
    EXPECT_THAT(team.received(), UnorderedElementsAre("ntfy spare", "ntfy tablet"));
  }
}

TEST(AddedContact, OutlastsALaterListOfAnOperatorWhoCouldNotSeeIt) {
  for (const ContactsBy way : {ContactsBy::kApi, ContactsBy::kFile}) {
    Pager team;
    set_topics(team, ContactsBy::kApi, {"ann", "stolen"});
    team.split_off(2);
    set_topics(team, ContactsBy::kApi, {"ann", "stolen", "tablet"}, 2);
    set_topics(team, ContactsBy::kFile, {"desk"});
    team.rejoin();
    team.fire();
    team.wait(5s);
    EXPECT_THAT(team.received(), UnorderedElementsAre("ntfy desk", "ntfy tablet"));
    set_topics(team, way, {"spare"});
    EXPECT_THAT(topics_on(team, 2), AllOf(HasSubstr("spare"), Not(HasSubstr("tablet"))));
  }
}

TEST(ReplacedContact, LeavesABoundedNumberOfVotes) {
  Pager team;
  for (int round = 0; round < 15; ++round) {
    std::vector<std::string> topics(10, "topic" + std::to_string(round));
    for (std::size_t i = 0; i < topics.size(); ++i) topics[i].append(i, 'x');
    set_topics(team, ContactsBy::kApi, topics);
  }
  crdt::Repository repository;
  repository.use(team.cluster.store(0).begin());
  EXPECT_EQ(repository.copy_of("paging/person/U1").value().leaf_count(), 100U + 10 + 1);
  team.cluster.store(0).abort();
}

// The entry's former name, and the other side's change to it as a merge patch.
using MovedEntry = testing::TestWithParam<std::tuple<const char*, const char*>>;

TEST_P(MovedEntry, GetsWhatTheOtherSideDidUnderItsFormerName) {
  const std::string former = std::get<0>(GetParam());
  const json patch = json::parse(std::get<1>(GetParam()));
  json moved = json::parse(R"({"slack": "U3", "operator": true, "contacts": [{"ntfy": "cy"}]})");
  json entry = moved;
  if (former == "U3") entry.erase("slack");
  Pager team(json{{"people", {{former, entry}}}});
  team.split_off(2);
  entry.merge_patch(patch);
  team.write("POST", "//apply?wait=local", {{"people", {{former, entry}}}});
  team.wait(1s);
  team.write("POST", "//apply?wait=local", {{"people", {{former, nullptr}, {"cy", moved}}}},
             {.peer = 2});
  team.rejoin();
  moved.merge_patch(patch);
  for (const std::size_t peer : {0, 1, 2}) {
    EXPECT_EQ(team.call("GET", "//config/incident/people/cy", {}, {.peer = peer}).body["value"],
              moved);
    EXPECT_EQ(team.call("GET", "//config/incident/people/" + former, {}, {.peer = peer}).status,
              404);
    EXPECT_EQ(team.ir("list", "U3", peer).contains("is deactivated"),
              patch.contains("deactivated"));
  }
}

INSTANTIATE_TEST_SUITE_P(
    Changes, MovedEntry,
    testing::Combine(testing::Values("U3", "cyrus"),
                     testing::Values(R"({"deactivated": "2026-01-01T00:00:00Z"})",
                                     R"({"operator": null, "contacts": []})", "null")));

}  // namespace
}  // namespace tests::paging
