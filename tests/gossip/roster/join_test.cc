#include "gossip/roster/join.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "gossip/roster/join_refusal.h"
#include "tests/support/gossip/roster_entries.h"

namespace gossip {
namespace {

using testing::HasSubstr;
using tests::Admissions;
using tests::identity;
using tests::kCluster;
using tests::member;
using tests::wall;

// A sponsor "a" with its roster, and helpers to build and validate join requests.
struct JoinWorld {
  Admissions membership;
  Roster roster{kCluster, {verify_key_of(membership.operator_seed)}};

  JoinWorld() { roster.insert(to_record(kCluster, membership.founder())); }

  [[nodiscard]] JoinRequest request(const std::string& name, std::uint8_t token = 1) const {
    Member about = member(name, RosterState::kJoining);
    about.suffix = 'b';
    return signed_request(name, token, about);
  }
  [[nodiscard]] JoinRequest signed_request(const std::string& name, std::uint8_t token,
                                           const Member& about) const {
    const Permit permit = membership.permit(token);
    return {permit, about,
            sign_as_joiner(kCluster, about, permit, tests::seed(token), identity(name))};
  }
  crdt::Result<RosterEntry> ask(const JoinRequest& request, int now = 500) {
    auto entry = validate_join(roster, request, request.member.node_key, wall(now), identity("a"));
    if (entry) roster.insert(to_record(kCluster, *entry));
    return entry;
  }
  std::string refusal(const JoinRequest& request, int now = 500) {
    const auto entry = ask(request, now);
    return entry ? "" : entry.error().message;
  }
};

TEST(ValidateJoin, AdmitsTheHolderOfAToken) {
  JoinWorld world;
  const auto entry = world.ask(world.request("b"));
  ASSERT_TRUE(entry.has_value()) << entry.error().message;
  EXPECT_EQ(world.roster.find(public_key_of(identity("b")))->member.name, "b");
}

TEST(ValidateJoin, RefusesATokenThatAnotherKeyUsedAndNamesIt) {
  JoinWorld world;
  ASSERT_TRUE(world.ask(world.request("b")).has_value());
  EXPECT_THAT(world.refusal(world.request("c")), HasSubstr("already used by b"));
}

// Tasks that two such peers create concurrently would both be labelled "7b".
TEST(ValidateJoin, RefusesASuffixThatAMemberAlreadyHas) {
  JoinWorld world;
  ASSERT_TRUE(world.ask(world.request("b", 1)).has_value());
  EXPECT_THAT(world.refusal(world.request("c", 2)),
              HasSubstr("b already has the task-number suffix b"));
}

TEST(ValidateJoin, RefusesAnAddressThatIsAnotherMembers) {
  JoinWorld world;
  JoinRequest request = world.request("b");
  request.member.address = "a:7100";
  request = world.signed_request("b", 1, request.member);
  EXPECT_THAT(world.refusal(request), HasSubstr("a already has the address a:7100"));
}

TEST(ValidateJoin, RefusesATokenThatAnOperatorWithdrew) {
  JoinWorld world;
  const JoinRequest request = world.request("b");
  world.roster.insert(
      to_record(kCluster, withdraw(kCluster, world.membership.operator_seed, request.permit.id)));
  EXPECT_THAT(world.refusal(request), HasSubstr("withdrawn by an operator"));
}

// Both joiners lost their answers, one on each side of a partition.
TEST(ValidateJoin, AcceptsRetriesOfBothKeysThatUsedOneTokenInAPartition) {
  JoinWorld world;
  world.roster.insert(to_record(kCluster, world.membership.joined("b", 1)));
  world.roster.insert(to_record(kCluster, world.membership.joined("c", 1)));
  for (const char* name : {"b", "c"}) EXPECT_EQ(world.refusal(world.request(name, 1)), "") << name;
  EXPECT_THAT(world.refusal(world.request("d", 1)), HasSubstr("already used"));
}

TEST(ValidateJoin, GivesTheSameKeyTheSameAnswerEvenAfterExpiry) {
  JoinWorld world;
  const auto first = world.ask(world.request("b"));
  ASSERT_TRUE(first.has_value());
  const auto again = world.ask(world.request("b"), 5'000);
  ASSERT_TRUE(again.has_value()) << again.error().message;
  EXPECT_EQ(*again, *first);
}

// Otherwise anyone who can submit entries could get the cluster's secrets with an expired token.
TEST(ValidateJoin, RefusesAnExpiredTokenDespiteASelfSponsoredEntry) {
  JoinWorld world;
  world.roster.insert(to_record(kCluster, world.membership.joined("b", 1, "b")));
  EXPECT_THAT(world.refusal(world.request("b"), 5'000), HasSubstr("expired"));
}

TEST(ValidateJoin, RefusesAnExpiredTokenAndSaysHowLongAgo) {
  JoinWorld world;
  EXPECT_THAT(world.refusal(world.request("b"), 1'000), HasSubstr("expired 0 s ago"));
  EXPECT_THAT(world.refusal(world.request("b"), 5'000), HasSubstr("expired 1 h 6 min ago"));
}

TEST(ValidateJoin, RefusesATokenFromAnUnknownOperator) {
  JoinWorld world;
  JoinRequest request = world.request("b");
  Admissions outsider;
  outsider.operator_seed = tests::seed(7);
  request.permit = outsider.permit(1);
  EXPECT_THAT(world.refusal(request), HasSubstr("not signed by an operator"));
}

TEST(ValidateJoin, RefusesAForgedRequest) {
  JoinWorld world;
  JoinRequest request = world.request("b");
  request.member.name = "root";
  EXPECT_THAT(world.refusal(request), HasSubstr("not signed with its token"));
  request = world.request("b");
  const auto other =
      validate_join(world.roster, request, public_key_of(identity("c")), wall(1), identity("a"));
  EXPECT_THAT(other.error().message, HasSubstr("not signed with its token"));
}

TEST(ValidateJoin, RefusesANameThatIsTakenAndAKeyThatWasRemoved) {
  JoinWorld world;
  JoinRequest request = world.request("b");
  request.member.name = "a";
  request = world.signed_request("b", 1, request.member);
  EXPECT_THAT(world.refusal(request), HasSubstr("named a already exists"));
  ASSERT_TRUE(world.ask(world.request("b")).has_value());
  Member gone = world.request("b").member;
  gone.state = RosterState::kRemoved;
  gone.version = 2;
  world.roster.insert(to_record(kCluster, world.membership.by_operator(gone)));
  EXPECT_THAT(world.refusal(world.request("b", 1)), HasSubstr("permanently removed"));
  EXPECT_THAT(world.refusal(world.request("b", 2)), HasSubstr("permanently removed"));
}

// A joiner and the sponsor's channel, wired together.
struct JoinLink {
  JoinWorld world;
  Token token{kCluster, world.membership.permit(1),
              {},       tests::seed(1),
              {},       {{"a:1", public_key_of(identity("a"))}}};
  crdt::Rng rng{crdt::Rng::Seed{5}};
  PreSharedKey key = joining_key({}, token.permit.id);

  Joiner joiner() {
    token.pre_shared_key = key;
    return Joiner(token, token.sponsors[0], identity("b"), world.request("b"), rng);
  }
  SecureChannel sponsor(const std::string& cluster = kCluster) {
    SecureChannel channel(joining_channel(Role::kResponder, cluster, token.permit.id, identity("a"),
                                          joining_key({}, token.permit.id)),
                          rng);
    static_cast<void>(channel.start());
    return channel;
  }
};

TEST(JoinLink, CarriesTheRequestAndTheAnswer) {
  JoinLink link;
  Joiner joiner = link.joiner();
  SecureChannel sponsor = link.sponsor();
  const crdt::Bytes first = joiner.start();
  ASSERT_TRUE(begins_join_preamble(crdt::BytesView(first).substr(0, 2)));
  EXPECT_EQ(read_join_preamble(crdt::BytesView(first).substr(0, kJoinPreambleBytes)).value(),
            link.token.permit.id);
  const Received second =
      sponsor.receive(crdt::BytesView(first).substr(kJoinPreambleBytes)).value();
  EXPECT_FALSE(joiner.asked());
  const crdt::Bytes third = joiner.receive(second.to_send).value();
  EXPECT_TRUE(joiner.asked());  // From here on the token may be spent.
  const Received asked = sponsor.receive(third).value();
  ASSERT_EQ(asked.frames.size(), 1U);
  EXPECT_EQ(decode_join_request(asked.frames[0]).value(), link.world.request("b"));

  JoinAnswer answer;
  answer.entries = {to_record(kCluster, link.world.membership.founder())};
  answer.operators = {verify_key_of(link.world.membership.operator_seed)};
  answer.cluster_secret.bytes.fill(3);
  answer.secrets = "shared";
  ASSERT_TRUE(joiner.receive(sponsor.encrypt(encode(answer))).has_value());
  ASSERT_TRUE(joiner.answer().has_value());
  EXPECT_EQ(*joiner.answer(), answer);
}

TEST(JoinLink, FailsForAnotherClusterBeforeAnyKeyIsRevealed) {
  JoinLink link;
  Joiner joiner = link.joiner();
  SecureChannel sponsor = link.sponsor("other");
  const crdt::Bytes first = joiner.start();
  EXPECT_FALSE(sponsor.receive(crdt::BytesView(first).substr(kJoinPreambleBytes)).has_value());
}

TEST(JoinLink, WithoutTheTokensKeyTheSponsorLearnsNothing) {
  JoinLink link;
  link.key = joining_key({}, TokenId{77});
  Joiner joiner = link.joiner();
  SecureChannel sponsor = link.sponsor();
  const crdt::Bytes first = joiner.start();
  const Received second =
      sponsor.receive(crdt::BytesView(first).substr(kJoinPreambleBytes)).value();
  const auto third = joiner.receive(second.to_send);
  EXPECT_TRUE(!third || !sponsor.receive(*third));
}

// A sponsor that added its own key would become an operator on the new node.
TEST(JoinAnswer, IsRefusedIfTheSponsorAltersTheOperatorKeys) {
  JoinLink link;
  const VerifyKey honest = verify_key_of(link.world.membership.operator_seed);
  link.token.operators = hash_of({honest});
  JoinAnswer answer;
  answer.entries = {to_record(kCluster, link.world.membership.founder())};
  answer.operators = {honest};
  EXPECT_FALSE(fault_of(link.token, answer).has_value());
  answer.operators.push_back(verify_key_of(tests::seed(7)));
  EXPECT_THAT(fault_of(link.token, answer)->message, HasSubstr("different operator keys"));
  answer.operators = {verify_key_of(tests::seed(7))};
  EXPECT_THAT(fault_of(link.token, answer)->message, HasSubstr("different operator keys"));
  answer.refusal = "no";
  EXPECT_EQ(fault_of(link.token, answer)->message, "no");
}

// A token lists up to eight sponsors. One that is busy must not prevent the join.
TEST(JoinRefusal, TriesTheNextSponsorOnlyIfTheRefusalIsLocal) {
  JoinAnswer answer;
  EXPECT_FALSE(should_try_next_sponsor(answer));
  answer.refusal = "this token was already used by b";
  EXPECT_FALSE(should_try_next_sponsor(answer));
  answer.refusal = "this peer is catching up with the others; ask another one";
  EXPECT_TRUE(should_try_next_sponsor(answer));
}

TEST(JoinMessages, AreRefusedIfTruncated) {
  const JoinWorld world;
  const crdt::Bytes request = encode(world.request("b"));
  for (std::size_t size = 0; size < request.size(); ++size) {
    EXPECT_FALSE(decode_join_request(crdt::BytesView(request).substr(0, size)).has_value());
  }
  JoinAnswer full;
  full.entries = {to_record(kCluster, world.membership.founder())};
  full.operators = {VerifyKey{}};
  const crdt::Bytes answer = encode(full);
  for (std::size_t size = 0; size < answer.size(); ++size) {
    EXPECT_FALSE(decode_join_answer(crdt::BytesView(answer).substr(0, size)).has_value());
  }
}

}  // namespace
}  // namespace gossip
