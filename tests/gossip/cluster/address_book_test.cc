#include "gossip/cluster/address_book.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "gossip/protocol/addresses_wire.h"

namespace {

using gossip::MemberAddress;
using testing::ElementsAre;
using testing::IsEmpty;

class AddressBookTest : public testing::Test {
 protected:
  const MemberAddress own{{{1}}, "0.0.0.0:7100"};
  const gossip::PublicKey b{{2}};
  const gossip::PublicKey c{{3}};
  gossip::AddressBook book{own};
};

TEST_F(AddressBookTest, AnnouncesOnlyWhileSharingAndOncePerChange) {
  book.linked(b, "b:1");
  EXPECT_FALSE(book.take_announcement());
  book.start_sharing();
  EXPECT_THAT(book.take_announcement().value().entries, ElementsAre(own, MemberAddress{b, "b:1"}));
  book.learn(b, "", {b, "b:2"});
  book.learn(b, "", {c, "c:1"});
  EXPECT_FALSE(book.take_announcement());
}

TEST_F(AddressBookTest, DoesNotAnnounceSecondHandAddressesOrLostLinks) {
  book.start_sharing();
  book.linked(b, "b:1");
  book.linked(c, "");
  book.learn(b, "", {c, "c:1"});
  book.unlinked(b);
  EXPECT_THAT(book.take_announcement().value().entries, ElementsAre(own));
  EXPECT_THAT(book.candidates(b), ElementsAre("b:1"));
  EXPECT_THAT(book.candidates(c), ElementsAre("c:1"));
}

TEST_F(AddressBookTest, ReplacesAWildcardHostWithTheOriginOfTheLink) {
  book.start_sharing();
  book.linked(b, "");
  book.learn(b, "", {b, "0.0.0.0:7100"});
  EXPECT_THAT(book.candidates(b), IsEmpty());
  book.learn(b, "10.0.0.2:40112", {b, "0.0.0.0:7100"});
  EXPECT_THAT(book.take_announcement().value().entries,
              ElementsAre(own, MemberAddress{b, "10.0.0.2:7100"}));
  book.learn(c, "[::1]:40113", {c, "[::]:7101"});
  EXPECT_THAT(book.candidates(c), ElementsAre("[::1]:7101"));
}

TEST_F(AddressBookTest, KeepsTheMostRecentCandidatesUntilTheMemberIsRemoved) {
  for (const char* address : {"c:1", "c:2", "c:3", "c:4", "c:3"}) book.learn(b, "", {c, address});
  EXPECT_THAT(book.candidates(c), ElementsAre("c:3", "c:4", "c:2"));
  book.remove(c);
  EXPECT_THAT(book.candidates(c), IsEmpty());
}

TEST(AddressesWire, RejectsTruncatedOversizedAndUnprintableEntries) {
  const auto body = [](const std::string& address, std::size_t count = 1) {
    return gossip::addresses_body({std::vector(count, MemberAddress{{}, address})});
  };
  const std::string longest(gossip::kDialAddressBytesMax, 'h');
  EXPECT_TRUE(gossip::decode_addresses(body(longest)));
  EXPECT_TRUE(gossip::decode_addresses(body("h:1", gossip::kListMax)));
  for (const crdt::Bytes& bad : {body(longest + "h"), body(""), body("h\n:1"),
                                 body("h:1", gossip::kListMax + 1), body("h:1").substr(0, 34)}) {
    EXPECT_FALSE(gossip::decode_addresses(bad));
  }
}

}  // namespace
