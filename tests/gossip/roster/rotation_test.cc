#include "gossip/roster/rotation.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <random>

#include "tests/gossip/roster/rotations.h"

namespace tests {
namespace {

using gossip::RosterState;
using testing::HasSubstr;
using testing::Optional;

class KeyRotation : public testing::Test {
 protected:
  KeyRotation() {
    roster.insert(to_record(kCluster, Admissions().founder()));
    roster.insert(to_record(kCluster, Admissions().joined("b", 1)));
  }

  static gossip::PublicKey node(const std::string& name) { return public_key_of(identity(name)); }
  static gossip::VerifyKey key(std::uint8_t byte) { return verify_key_of(seed(byte)); }
  static crdt::Record admission(std::uint8_t by, const std::string& name) {
    return entry_by(by, member(name, RosterState::kActive));
  }

  // Returns a record that an operator or a node could sign while its peer has `side`.
  static crdt::Record draw_record(const gossip::Roster& side, std::uint8_t& by, std::uint8_t fresh,
                                  std::mt19937& random) {
    const std::string name(1, static_cast<char>('a' + random() % 6));
    const Admissions world{seed(by)};
    const auto token = static_cast<std::uint8_t>(random() % 4);
    switch (random() % 7) {
      case 0:
        return rotation_in(side, std::exchange(by, fresh), fresh);
      case 1:
        return to_record(kCluster, world.joined(name, token, random() % 2 == 0 ? "a" : "c"));
      case 2:
        return to_record(kCluster, world.self(name, 2));
      case 3:
        return to_record(kCluster, world.permit(token));
      case 4:
        return to_record(kCluster, gossip::withdraw(kCluster, seed(by), world.permit(token).id));
      case 5:
        return entry_by(by, member(name, RosterState::kRemoved, 2));
      default:
        return admission(by, name);
    }
  }

  gossip::Roster roster{kCluster, {key(kFirstOperator)}};
};

TEST_F(KeyRotation, KeepsTheMembersAndEndsTheOldKeysAndTheirTokens) {
  const auto members = roster.members();
  roster.insert(to_record(kCluster, Admissions().permit(2)));
  roster.insert(rotation_in(roster, kFirstOperator, 1));
  roster.insert(admission(kFirstOperator, "x"));
  roster.insert(rotation_in(roster, 1, 2));
  EXPECT_EQ(roster.members(), members);
  EXPECT_EQ(roster.operators(), std::set{key(2)});
  EXPECT_TRUE(roster.outstanding(wall(0)).empty());
  EXPECT_THAT(roster.validate(admission(1, "y")), Optional(HasSubstr("was replaced")));
  EXPECT_TRUE(roster.unapproved().contains(node("x")));
  roster.insert(admission(2, "x"));
  EXPECT_NE(roster.find(node("x")), nullptr);
}

TEST_F(KeyRotation, NeedsEveryKey) {
  gossip::Roster two(kCluster, {key(1), key(2)});
  const crdt::Record alone = rotation_in(two, 1, 3);
  EXPECT_THAT(two.validate(alone), Optional(HasSubstr("all operator keys")));
  two.insert(alone);
  EXPECT_EQ(two.operators(), (std::set{key(1), key(2)}));
}

TEST_F(KeyRotation, AnEarlierRemovalStaysAndAConcurrentOneIsFlagged) {
  roster.insert(entry_by(kFirstOperator, member("a", RosterState::kRemoved, 2)));
  roster.insert(rotation_in(roster, kFirstOperator, 1));
  roster.insert(entry_by(kFirstOperator, member("b", RosterState::kRemoved, 2)));
  EXPECT_TRUE(roster.removed(node("a")));
  const gossip::TokenId id = roster.void_removals(node("b")).at(0);
  roster.insert(to_record(kCluster, gossip::withdraw(kCluster, seed(kFirstOperator), id)));
  EXPECT_EQ(roster.find(node("b"))->flags, std::vector{gossip::RosterFlag::kVoidRemoval});
  roster.insert(to_record(kCluster, gossip::withdraw(kCluster, seed(1), id)));
  roster.insert(rotation_in(roster, 1, 2));
  EXPECT_TRUE(roster.find(node("b"))->flags.empty());
}

TEST_F(KeyRotation, ConcurrentOnesBothCountUntilTheNext) {
  const crdt::Record left = rotation_in(roster, kFirstOperator, 1);
  roster.insert(admission(kFirstOperator, "c"));
  roster.insert(rotation_in(roster, kFirstOperator, 2));
  EXPECT_TRUE(roster.follow_rotations({left}).empty()) << "only a member can deliver it";
  roster.insert(left);
  roster.insert(admission(2, "d"));
  EXPECT_TRUE(roster.keys().is_split());
  roster.insert(rotation_in(roster, 1, 3));
  EXPECT_EQ(roster.operators(), std::set{key(3)});
  EXPECT_EQ(roster.members().size(), 4U);
}

TEST_F(KeyRotation, TheRosterDoesNotDependOnTheOrderOfRecords) {
  const auto outcome = [&](const std::vector<crdt::Record>& records) {
    gossip::Roster all(kCluster, {key(kFirstOperator)});
    for (const crdt::Record& record : records) all.insert(record);
    return std::tuple(all.members(), all.unapproved(), all.operators(), all.waiting(),
                      all.outstanding(wall(0)), all.records_to_keep());
  };
  for (unsigned run = 0; run < 20; ++run) {
    std::mt19937 random(run);
    std::vector<crdt::Record> records = roster.records({});
    std::array sides{std::pair(roster, kFirstOperator), std::pair(roster, kFirstOperator)};
    for (std::uint8_t step = 10; step < 30; ++step) {
      auto& [side, by] = sides.at(random() % 2);
      side.insert(records.emplace_back(draw_record(side, by, step, random)));
    }
    for (const crdt::Record& proof : sides[0].first.proof_of(key(sides[0].second)))
      records.push_back(proof);
    const auto expected = outcome(records);
    for (int order = 0; order < 3; ++order) {
      std::shuffle(records.begin(), records.end(), random);
      EXPECT_TRUE(outcome(records) == expected) << "seed " << run;
    }
  }
}

TEST_F(KeyRotation, RejectsEveryChangedByteAndEveryPrefixButTheShortForm) {
  const crdt::Bytes value = rotation_in(roster, kFirstOperator, 1).value;
  const auto is_read = [](const crdt::Bytes& bytes) {
    const auto record = gossip::rotation_or_entry(bytes);
    return record && gossip::read_rotation(kCluster, *record);
  };
  EXPECT_TRUE(is_read(value));
  int prefixes = 0;
  for (std::size_t at = 0; at < value.size(); ++at) {
    crdt::Bytes changed = value;
    changed[at] ^= 1;
    EXPECT_FALSE(is_read(changed)) << at;
    prefixes += is_read(value.substr(0, at)) ? 1 : 0;
  }
  EXPECT_EQ(prefixes, 1);
}

TEST_F(KeyRotation, RefusesToExceedItsLimits) {
  std::set<gossip::RecordHash> kept;
  const auto sign = [&](std::size_t generation) {
    return gossip::sign_rotation(kCluster, generation, {seed(1)}, {key(2)}, kept);
  };
  while (kept.size() < gossip::kKeptMax)
    kept.insert(gossip::record_hash({"", std::to_string(kept.size())}));
  EXPECT_TRUE(
      gossip::read_rotation(kCluster, to_record(kCluster, sign(gossip::kGenerationMax).value())));
  EXPECT_FALSE(sign(gossip::kGenerationMax + 1));
  kept.emplace();
  EXPECT_FALSE(sign(1));
}

}  // namespace
}  // namespace tests
