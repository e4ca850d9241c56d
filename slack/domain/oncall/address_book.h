// Finds the users who have a contact address.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "slack/domain/oncall/contacts/contact.h"
#include "slack/runtime/feature/context.h"

namespace slack::oncall {

// Ignores case, and how a phone number is written.
[[nodiscard]] std::string comparable_address(std::string_view typed);

// A corrupt value counts as absent.
class AddressBook {
 public:
  struct Entry {
    std::string user;
    Contact contact;
  };

  explicit AddressBook(FeatureContext& context) : context_(context) {}

  // Returns the contacts in `people` that have the address, ignoring case.
  [[nodiscard]] std::vector<Entry> listed_with(std::string_view address);

  // Returns the users who have each address in `people` or in their own list, even if the other
  // list has replaced that one. REQUIRES results of comparable_address().
  [[nodiscard]] std::map<std::string, std::set<std::string>> users_with(
      const std::set<std::string>& addresses);

  // Whether the address of one of the user's contacts may be sent a sign-in. It may not if an
  // operator has listed it for someone else, or if the user chose it before their sign-ins were
  // revoked, because whoever had their session could have done that.
  [[nodiscard]] bool belongs_to(const std::string& user, std::string_view address);

 private:
  FeatureContext& context_;
};

}  // namespace slack::oncall
