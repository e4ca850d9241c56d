#include "slack/domain/oncall/address_book.h"

#include <algorithm>

#include "slack/base/text/ascii.h"
#include "slack/base/text/typed_text.h"
#include "slack/domain/oncall/contacts/own_contacts.h"
#include "slack/domain/oncall/setup.h"
#include "slack/runtime/derived/derived.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/shared_config.h"
#include "slack/runtime/feature/sign_in.h"

namespace slack::oncall {
namespace {

std::vector<Contact> contacts_in_config(const crdt::Document& config) {
  auto person = parse_stored(config_value(config), read_pageable);
  if (person && person->email) person->contacts.push_back(*person->email);
  return person ? person->contacts : std::vector<Contact>();
}

template <auto kContactsIn>
std::vector<std::string> addresses_in(const crdt::Document& document) {
  std::vector<std::string> addresses;
  for (const Contact& one : kContactsIn(document))
    addresses.push_back(comparable_address(one.address));
  return addresses;
}

// REQUIRES a result of comparable_address().
template <auto& kPrefix, auto kContactsIn>
std::vector<AddressBook::Entry> entries_with(FeatureContext& context, const std::string& address) {
  users::PeopleList people(context);
  std::vector<AddressBook::Entry> found;
  for (const std::string& name :
       names_with<kPrefix, &addresses_in<kContactsIn>>(context, address)) {
    const auto contacts = context.inspect(crdt::concat(kPrefix, name), kContactsIn);
    for (const Contact& one : contacts ? *contacts : std::vector<Contact>()) {
      if (comparable_address(one.address) == address) found.push_back({people.id_of(name), one});
    }
  }
  return found;
}

}  // namespace

std::string comparable_address(std::string_view typed) {
  std::string address = to_lower(without_padding(typed));
  if (address.find_first_not_of("0123456789+-./() ") != std::string::npos) return address;
  std::erase_if(address, [](char c) { return !is_digit(c); });
  return address.starts_with("00") ? address.substr(2) : address;
}

std::vector<AddressBook::Entry> AddressBook::listed_with(std::string_view address) {
  std::vector<Entry> found = entries_with<users::kPeopleEntries, &contacts_in_config>(
      context_, comparable_address(address));
  std::erase_if(
      found, [&](const Entry& one) { return !equal_ignoring_case(one.contact.address, address); });
  return found;
}

std::map<std::string, std::set<std::string>> AddressBook::users_with(
    const std::set<std::string>& addresses) {
  std::map<std::string, std::set<std::string>> users;
  for (const std::string& address : addresses) {
    for (const Entry& one :
         entries_with<users::kPeopleEntries, &contacts_in_config>(context_, address))
      users[address].insert(one.user);
    for (const Entry& one :
         entries_with<documents::kResponder.prefix, &chosen_contacts>(context_, address))
      users[address].insert(one.user);
  }
  return users;
}

bool AddressBook::belongs_to(const std::string& user, std::string_view address) {
  if (const std::vector<Entry> listed = listed_with(address); !listed.empty())
    return std::ranges::all_of(listed, [&](const Entry& entry) { return entry.user == user; });
  const auto person = context_.copy_of(person_key(user));
  const auto own = person ? read_own_contacts(*person) : std::nullopt;
  if (!own) return false;
  const auto sign_ins = context_.copy_of(sign_in_key_of(user));
  return !sign_ins || !is_revoked(*sign_ins, own->chosen_at);
}

}  // namespace slack::oncall
