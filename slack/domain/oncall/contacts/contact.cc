#include "slack/domain/oncall/contacts/contact.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <tuple>

#include "crdt/base/duration.h"
#include "crdt/base/request_id.h"
#include "slack/base/ids/slack_id.h"
#include "slack/base/text/comma_list.h"
#include "slack/domain/oncall/contacts/provider.h"
#include "slack/domain/oncall/entries/values.h"

namespace slack::oncall {
namespace {

constexpr std::size_t kContactsMax = 10;
constexpr std::size_t kPersonNameCharsMax = 80;

Contact read_contact(const ValueReader& item) {
  static const std::vector<const Provider*> kKnown = contact_providers();
  static const std::vector<std::string> kKeys = [] {
    std::vector<std::string> keys{"after", "urgent_only"};
    for (const Provider* provider : kKnown) keys.emplace_back(provider->name);
    std::ranges::sort(keys);
    return keys;
  }();
  item.refuse_other_keys(kKeys);
  Contact contact;
  std::size_t given = 0;
  for (const Provider* provider : kKnown) {
    if (!item[provider->name].present()) continue;
    contact = {provider, provider->read_address(item[provider->name])};
    ++given;
  }
  if (given != 1) item.fail("expected exactly one of " + comma_list(kKnown, &Provider::name));
  if (item["after"].present()) contact.after = read_delay(item["after"], std::chrono::seconds(0));
  if (item["urgent_only"].present() && contact.provider != nullptr)
    contact.overrides_urgency = item["urgent_only"].boolean() != contact.provider->rings;
  return contact;
}

}  // namespace

bool Contact::is_urgent_only() const { return provider->rings != overrides_urgency; }

std::string Contact::id() const {
  return to_string(crdt::request_id_of({provider->name, address}));
}

Pageable read_pageable(const ValueReader& root) {
  root.expect_keys(
      {"away", "contacts", "deactivated", "email", "name", "operator", "slack", "zone"});
  if (root["name"].present()) std::ignore = root["name"].text(1, kPersonNameCharsMax);
  if (root["zone"].present()) std::ignore = root["zone"].text(1, 64);
  if (root["operator"].present()) std::ignore = root["operator"].boolean();
  if (root["slack"].present())
    std::ignore = read_slack_id(root["slack"], "UW", R"(a Slack user's id, such as "U012AB3CD")");
  Pageable person;
  if (root["email"].present()) {
    const Provider* email = find_provider(kEmail);
    person.email = {email, email->read_address(root["email"])};
  }
  if (root["contacts"].present()) {
    for (const ValueReader& item : root["contacts"].items(0, kContactsMax)) {
      const Contact contact = read_contact(item);
      if (!std::ranges::contains(person.contacts, contact)) person.contacts.push_back(contact);
    }
  }
  if (root["deactivated"].present()) person.deactivated = read_instant(root["deactivated"]);
  for (const ValueReader& item : optional_items(root["away"], kAbsencesMax)) {
    item.expect_keys({"end", "start"});
    person.away.push_back(read_absence(item));
  }
  return person;
}

nlohmann::json to_json(const std::vector<Contact>& contacts) {
  nlohmann::json list = nlohmann::json::array();
  for (const Contact& contact : contacts) {
    list.push_back(
        {{contact.provider->name,
          contact.address.empty() ? nlohmann::json(true) : nlohmann::json(contact.address)},
         {"after", crdt::compact_duration(contact.after)}});
    // Stored lists are compared in this form, so the default must stay implicit.
    if (contact.overrides_urgency) list.back()["urgent_only"] = contact.is_urgent_only();
  }
  return list;
}

std::set<std::string> contact_ids(const std::vector<Contact>& contacts) {
  std::set<std::string> ids;
  for (const Contact& contact : contacts) ids.insert(contact.id());
  return ids;
}

std::vector<Contact> contacts_in_entry(std::string_view json) {
  const auto person = parse_stored(json, read_pageable);
  return person ? person->contacts : std::vector<Contact>();
}

void add_other_contacts(std::vector<Contact>& contacts, const std::vector<Contact>& more,
                        std::set<std::string> except) {
  except.merge(contact_ids(contacts));
  for (const Contact& contact : more) {
    if (!except.contains(contact.id())) contacts.push_back(contact);
  }
}

}  // namespace slack::oncall
