#include "slack/domain/oncall/contacts/own_contacts.h"

#include <algorithm>
#include <functional>
#include <nlohmann/json.hpp>
#include <utility>

#include "crdt/types/counter.h"
#include "slack/base/json/json_reader.h"
#include "slack/runtime/feature/packed.h"

namespace slack::oncall {
namespace {

constexpr std::string_view kOwnContactsPath = "contacts";
const crdt::Counter kContactErasures("erased");

struct StoredOwnList {
  std::string json;
  std::string basis;
  std::optional<std::int64_t> erasures{};  // Releases up to 0.4.0 did not set it.
  bool has_voted = false;                  // Releases up to 0.5.0 did not vote on contacts.
  bool restates = false;

  static auto fields(auto& self) {
    return std::tie(self.json, self.basis, self.erasures, self.has_voted, self.restates);
  }
};

struct DatedOwnList : StoredOwnList {
  crdt::LwwTimestamp timestamp;
};

// Returns the concurrent lists, the latest first, without those of someone who has been deleted.
std::vector<DatedOwnList> own_lists_in(const crdt::Document& person) {
  std::vector<DatedOwnList> lists;
  for (const crdt::Leaf& leaf : person.at(kOwnContactsPath)) {
    auto list = unpack<StoredOwnList>(leaf.value);
    if (!list.erasures || *list.erasures >= kContactErasures.total(person))
      lists.push_back({std::move(list), leaf.timestamp});
  }
  std::ranges::stable_sort(lists, std::greater(), &DatedOwnList::timestamp);
  return lists;
}

}  // namespace

std::optional<OwnContacts> read_own_contacts(const crdt::Document& person) {
  const std::vector<DatedOwnList> lists = own_lists_in(person);
  if (lists.empty()) return std::nullopt;
  const DatedOwnList& latest = lists.front();
  OwnContacts own{
      .chosen_at = crdt::WallTime(std::chrono::microseconds(lists.back().timestamp.micros)),
      .timestamp = latest.timestamp,
      .json = latest.json,
      .basis = latest.basis,
      .replaced = contact_ids(contacts_in_entry(R"({"contacts":)" + latest.basis + '}')),
      .restates = latest.restates};
  for (const DatedOwnList& list : lists) {
    add_other_contacts(own.contacts, contacts_in_entry(list.json));
    if (!list.has_voted) break;  // An earlier list could bring back what it has removed.
    if (latest.restates) break;
  }
  // A list without votes withdrew none, and an operator may have replaced it without casting any.
  if (latest.has_voted) add_other_contacts(own.additions, own.contacts, own.replaced);
  if (std::ranges::none_of(lists, &DatedOwnList::has_voted)) own.exempt = contact_ids(own.contacts);
  for (const Contact& one : own.contacts) {
    if (latest.restates && !users::is_removed_after(person, one.id(), latest.timestamp))
      own.exempt.insert(one.id());
  }
  return own;
}

std::vector<Contact> chosen_contacts(const crdt::Document& person) {
  return read_own_contacts(person).value_or(OwnContacts()).contacts;
}

bool stores_own_contacts(const crdt::Document& person) {
  return !person.at(kOwnContactsPath).empty();
}

void write_own_contacts(crdt::Edit& edit, const std::vector<Contact>& contacts, std::string basis,
                        bool restates) {
  edit.write(kOwnContactsPath,
             pack(StoredOwnList{json_text({{"contacts", to_json(contacts)}}), std::move(basis),
                                kContactErasures.total(edit.document()), true, restates}));
}

void remove_own_contacts(crdt::Edit& edit) { edit.remove(kOwnContactsPath); }

void erase_own_contacts(crdt::Edit& edit) {
  kContactErasures.add(edit, 1);
  users::erase_contact_votes(edit);
  remove_own_contacts(edit);
}

}  // namespace slack::oncall
