// Reading a person's own contacts, as each release has stored them.
#include "slack/domain/oncall/contacts/own_contacts.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "slack/runtime/feature/packed.h"

namespace slack::oncall {
namespace {

struct ListWithoutVotes {  // As releases up to 0.4.0 stored it.
  std::string json;
  std::string basis;

  static auto fields(auto& self) { return std::tie(self.json, self.basis); }
};

std::string mail_list_of(const std::string& name) {
  return R"([{"email":")" + name + R"(@example.com"}])";
}

std::string mail_entry_of(const std::string& name) {
  return R"({"contacts":)" + mail_list_of(name) + '}';
}

// Merges in a list that was written at `time`, concurrently with all others.
void add_own_list(crdt::Document& person, std::uint64_t time, const std::string& name,
                  bool has_votes) {
  crdt::Document side;
  crdt::Edit edit(side, {time}, {{}, "ann"}, {static_cast<std::int64_t>(time)});
  if (has_votes) {
    write_own_contacts(edit, contacts_in_entry(mail_entry_of(name)), mail_list_of("given"));
  } else {
    edit.write("contacts", pack(ListWithoutVotes{mail_entry_of(name), mail_list_of("given")}));
  }
  side.apply(edit.finish());
  person.merge(side.fragment({}));
}

auto is_mail_of(const std::string& name) {
  return testing::Field(&Contact::address, name + "@example.com");
}

TEST(StoredOwnContacts, UnitesConcurrentLists) {
  crdt::Document person;
  EXPECT_FALSE(read_own_contacts(person).has_value());
  add_own_list(person, 1, "given", true);
  add_own_list(person, 2, "new", true);
  const OwnContacts own = read_own_contacts(person).value();
  EXPECT_THAT(own.contacts, testing::ElementsAre(is_mail_of("new"), is_mail_of("given")));
  EXPECT_THAT(own.additions, testing::ElementsAre(is_mail_of("new")));
  EXPECT_TRUE(own.exempt.empty());
  EXPECT_EQ(own.chosen_at, crdt::WallTime(std::chrono::microseconds(1)));
}

TEST(StoredOwnContacts, AListWithoutVotesCountsAsItIs) {
  crdt::Document person;
  add_own_list(person, 1, "removed", false);
  add_own_list(person, 2, "new", false);
  const OwnContacts own = read_own_contacts(person).value();
  EXPECT_THAT(own.contacts, testing::ElementsAre(is_mail_of("new")));
  EXPECT_TRUE(own.additions.empty());
  EXPECT_EQ(own.exempt, contact_ids(own.contacts));
}

TEST(StoredOwnContacts, VotesApplyOnceAConcurrentListHasCastSome) {
  crdt::Document person;
  add_own_list(person, 1, "voted", true);
  add_own_list(person, 2, "new", false);
  const OwnContacts own = read_own_contacts(person).value();
  EXPECT_THAT(own.contacts, testing::ElementsAre(is_mail_of("new")));
  EXPECT_TRUE(own.exempt.empty());
}

}  // namespace
}  // namespace slack::oncall
