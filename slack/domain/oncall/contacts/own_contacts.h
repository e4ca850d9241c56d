// The contacts that people choose for themselves, as the document at person_key() stores them.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "crdt/document/edit.h"
#include "slack/domain/oncall/contacts/contact.h"
#include "slack/domain/people/removed_contacts.h"

namespace slack::oncall {

// The union of a person's concurrent lists. An operator may have replaced it since.
struct OwnContacts {
  std::vector<Contact> contacts{};
  crdt::WallTime chosen_at{};  // The time of the earliest list.

  // These five describe the latest list.
  crdt::LwwTimestamp timestamp{};
  std::string json{};            // Like an entry of `people`.
  std::string basis{};           // The operator's list that it replaced, as JSON, or "".
  users::ContactIds replaced{};  // The contacts of that list.
  bool restates = false;

  // Those of `contacts` that outlast a concurrent list of an operator, unless a vote removes them.
  std::vector<Contact> additions{};
  // Those of `contacts` to which no vote applies.
  users::ContactIds exempt{};
};

// Leaves out the lists of someone who has been deleted.
[[nodiscard]] std::optional<OwnContacts> read_own_contacts(const crdt::Document& person);
// Returns its `contacts`, or none.
[[nodiscard]] std::vector<Contact> chosen_contacts(const crdt::Document& person);
// Also counts the lists that read_own_contacts() leaves out.
[[nodiscard]] bool stores_own_contacts(const crdt::Document& person);

// The same edit must cast the list's votes. See slack/domain/people/removed_contacts.h. A list
// that `restates` what its peer had replaces the earlier lists and votes that its peer lacks.
void write_own_contacts(crdt::Edit& edit, const std::vector<Contact>& contacts, std::string basis,
                        bool restates = false);
void remove_own_contacts(crdt::Edit& edit);
// For a deleted person. It also voids what is chosen concurrently, and removes the votes.
void erase_own_contacts(crdt::Edit& edit);

}  // namespace slack::oncall
