#include "slack/domain/oncall/address_book.h"

#include <algorithm>
#include <utility>

#include "slack/base/text/ascii.h"
#include "slack/base/text/typed_text.h"
#include "slack/domain/oncall/contacts/own_contacts.h"
#include "slack/domain/oncall/setup.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/shared_config.h"
#include "slack/runtime/feature/sign_in.h"

namespace slack::oncall {

std::string comparable_address(std::string_view typed) {
  std::string address = to_lower(without_padding(typed));
  if (address.find_first_not_of("0123456789+-./() ") != std::string::npos) return address;
  std::erase_if(address, [](char c) { return !is_digit(c); });
  return address.starts_with("00") ? address.substr(2) : address;
}

void AddressBook::update(Index& index, std::string_view prefix, ReadContacts read) {
  std::map<std::string, std::uint64_t> versions;
  std::multimap<std::string, Entry> added;
  for (const std::string& key : context_.document_keys(prefix, {}, SIZE_MAX)) {
    const std::string user = key.substr(prefix.size());
    const auto version = context_.version(key);
    if (!version) continue;
    if (const auto known = index.versions.find(user);
        known != index.versions.end() && known->second == *version) {
      versions.insert(index.versions.extract(known));
    } else if (const auto document = context_.copy_of(key)) {
      versions.emplace(user, *version);
      for (const Contact& contact : read(*document))
        added.emplace(comparable_address(contact.address), Entry{user, contact});
    }
  }
  // The users who are left over have a changed, removed or corrupt document.
  const auto outdated = std::exchange(index.versions, std::move(versions));
  if (!outdated.empty()) {
    std::erase_if(index.entries,
                  [&](const auto& entry) { return outdated.contains(entry.second.user); });
  }
  index.entries.merge(added);
}

void AddressBook::update_listed() {
  update(listed_, documents::kShared.key(kPeopleKeys), [](const crdt::Document& config) {
    auto person = parse_stored(config_value(config), read_pageable);
    if (person && person->email) person->contacts.push_back(*person->email);
    return person ? person->contacts : std::vector<Contact>();
  });
}

std::vector<AddressBook::Entry> AddressBook::listed_with(std::string_view address) {
  update_listed();
  users::PeopleList people(context_);
  std::vector<Entry> found;
  for (auto [at, end] = listed_.entries.equal_range(comparable_address(address)); at != end; ++at) {
    if (equal_ignoring_case(at->second.contact.address, address))
      found.push_back({people.id_of(at->second.user), at->second.contact});
  }
  return found;
}

std::map<std::string, std::set<std::string>> AddressBook::users_with(
    const std::set<std::string>& addresses) {
  update_listed();
  update(chosen_, documents::kResponder.prefix, chosen_contacts);
  users::PeopleList people(context_);
  std::map<std::string, std::set<std::string>> users;
  for (const std::string& address : addresses) {
    for (const Index* index : {&listed_, &chosen_}) {
      for (auto [at, end] = index->entries.equal_range(address); at != end; ++at)
        users[address].insert(people.id_of(at->second.user));
    }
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
