#include "node/cli/cluster/member_proof.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "crdt/base/bytes.h"
#include "tests/support/gossip/roster_entries.h"

namespace {

using testing::HasSubstr;
using tests::Admissions;

class MemberProof : public testing::Test {
 protected:
  void say(const gossip::RosterEntry& entry) {
    entries.push_back(crdt::to_hex(to_record(tests::kCluster, entry).value));
  }

  [[nodiscard]] crdt::Result<gossip::Member> proven(const std::string& name) const {
    gossip::Roster roster(tests::kCluster, {gossip::verify_key_of(ours.operator_seed)});
    return node::cli::read_member_proof(entries, roster,
                                        gossip::public_key_of(tests::identity(name)));
  }

  const Admissions ours{};
  nlohmann::json entries = nlohmann::json::array();
};

TEST_F(MemberProof, AcceptsAMemberAdmittedByTheOperatorAndReturnsItsNextVersion) {
  say(ours.founder());
  say(ours.joined("b", 7));
  const auto member = proven("b");
  ASSERT_TRUE(member);
  EXPECT_EQ(member->name, "b");
  EXPECT_EQ(member->version, 2U);
}

TEST_F(MemberProof, RejectsAKeySuppliedByAHostilePeer) {
  say(ours.founder());
  say(ours.self("x", 1));
  EXPECT_THAT(proven("x").error().message, HasSubstr("nothing was signed"));
}

TEST_F(MemberProof, RejectsAMemberAdmittedByAnotherOperator) {
  const Admissions theirs{tests::seed(201)};
  say(theirs.founder());
  say(theirs.joined("b", 7));
  EXPECT_FALSE(proven("b"));
}

TEST_F(MemberProof, RejectsAResponseWithoutEntries) {
  entries = {7, "zz", "", nullptr};
  EXPECT_FALSE(proven("a"));
}

}  // namespace
