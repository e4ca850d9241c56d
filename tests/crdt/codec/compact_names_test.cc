#include "crdt/codec/compact_names.h"

#include <gtest/gtest.h>

#include <string>

namespace {

using crdt::ByteReader;
using crdt::Bytes;
using crdt::ByteWriter;
using crdt::kNameBytesMax;
using crdt::kNameSlots;

class CompactNames : public testing::Test {
 protected:
  crdt::SentNames sent;
  crdt::DefinedNames defined;
  crdt::ReceivedNames received;

  // Sends one message that refers to `names`. Returns the definitions that had to precede it.
  Bytes carry(const std::vector<std::string>& names) {
    sent.begin_message();
    ByteWriter out;
    for (const std::string& name : names) sent.refer(out, name);
    const Bytes definitions = defined.take_definitions(sent);
    EXPECT_TRUE(received.define(definitions));
    const Bytes message = out.take();
    ByteReader in(message);
    for (const std::string& name : names) EXPECT_EQ(received.name(in), name);
    EXPECT_TRUE(in.at_end());
    size = message.size();
    return definitions;
  }

  static std::string numbered(std::uint64_t number) { return "name " + std::to_string(number); }

  std::size_t size = 0;  // The size of the last message.
};

TEST_F(CompactNames, ANameIsDefinedOncePerLink) {
  EXPECT_FALSE(carry({"alpha", "beta", "alpha"}).empty());
  EXPECT_TRUE(carry({"beta", "alpha"}).empty());
  EXPECT_EQ(size, 2u);
}

TEST_F(CompactNames, EachLinkGetsItsOwnDefinitions) {
  carry({"alpha"});
  crdt::DefinedNames other;
  sent.begin_message();
  ByteWriter out;
  sent.refer(out, "alpha");
  EXPECT_TRUE(defined.take_definitions(sent).empty());
  EXPECT_FALSE(other.take_definitions(sent).empty());
}

TEST_F(CompactNames, EvictsTheLeastRecentlyUsedName) {
  carry({"kept"});
  carry({"lost"});
  for (std::uint64_t i = 0; i < kNameSlots - 1; ++i) carry({numbered(i), "kept"});
  EXPECT_TRUE(carry({"kept"}).empty());
  EXPECT_FALSE(carry({"lost"}).empty());
}

TEST_F(CompactNames, NeverEvictsANameOfTheCurrentMessage) {
  std::vector<std::string> names;
  for (std::uint64_t i = 0; i < kNameSlots + 100; ++i) names.push_back(numbered(i));
  carry(names);
  EXPECT_TRUE(carry({names.front(), names[kNameSlots - 1]}).empty());
  EXPECT_FALSE(carry({names.back()}).empty());
}

TEST_F(CompactNames, AReusedSlotIsDefinedAgain) {
  for (int round = 0; round < 3; ++round) {
    for (std::uint64_t i = 0; i <= kNameSlots; ++i) EXPECT_FALSE(carry({numbered(i)}).empty());
  }
}

TEST_F(CompactNames, VeryLongAndVeryShortNamesAreSentAsLiterals) {
  EXPECT_FALSE(carry({std::string(kNameBytesMax, 'x')}).empty());
  EXPECT_TRUE(carry({std::string(kNameBytesMax + 1, 'x')}).empty());
  EXPECT_TRUE(carry({"", "x"}).empty());
}

// --- Invalid definitions ---

Bytes definition(std::uint64_t slot, const Bytes& name) {
  return ByteWriter().varint(slot).varint(name.size()).bytes(name).take();
}

TEST_F(CompactNames, ATableNeverGrowsPastItsSlots) {
  EXPECT_TRUE(received.define(definition(kNameSlots - 1, "name")));
  EXPECT_FALSE(received.define(definition(kNameSlots, "name")));
  EXPECT_FALSE(received.define(definition(~std::uint64_t{0}, "name")));
}

TEST_F(CompactNames, NamesOutsideTheirBoundsAreRefused) {
  EXPECT_TRUE(received.define(definition(0, Bytes(kNameBytesMax, 'x'))));
  EXPECT_FALSE(received.define(definition(0, Bytes(kNameBytesMax + 1, 'x'))));
  EXPECT_FALSE(received.define(definition(0, "x")));
  EXPECT_FALSE(received.define(definition(0, "")));
}

TEST_F(CompactNames, RejectsTruncatedDefinitions) {
  const Bytes whole = definition(300, "alpha");
  for (std::size_t length = 1; length < whole.size(); ++length) {
    EXPECT_FALSE(received.define(whole.substr(0, length))) << length;
  }
}

TEST_F(CompactNames, AReferenceToAnEmptySlotMakesTheReaderBad) {
  ASSERT_TRUE(received.define(definition(5, "alpha")));
  for (const std::uint64_t slot : {std::uint64_t{4}, std::uint64_t{6}, ~std::uint64_t{0} / 2}) {
    const Bytes reference = ByteWriter().varint(2 * slot + 1).take();
    ByteReader in(reference);
    EXPECT_EQ(received.name(in), "");
    EXPECT_TRUE(in.bad());
  }
}

}  // namespace
