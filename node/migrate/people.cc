#include "node/migrate/people.h"

#include <algorithm>
#include <set>
#include <tuple>

#include "crdt/base/duration.h"
#include "node/os/time_zone.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/typed_text.h"

namespace node::migrate {
namespace {

using nlohmann::json;

// Returns null, and adds a note, if Muster has no such contact.
json contact_for(Entry& entry, const Notification& notification) {
  const bool rings = notification.kind == "sms" || notification.kind == "voice";
  if (!rings && notification.kind != "email" && notification.kind != "slack") {
    entry.note("Notifications by " + slack::quote_typed(notification.kind) +
               " cannot be carried over. Add a contact such as `ntfy`, `pushover` or `telegram`.");
    return nullptr;
  }
  if (rings && notification.address.empty()) {
    entry.note("The API gives no phone number. Add a contact such as {" + notification.kind +
               ": \"+15005550001\"}, or have the person add it in the console.");
    return nullptr;
  }
  json contact{
      {notification.kind, notification.kind == "slack" ? json(true) : json(notification.address)}};
  if (notification.after.count() > 0) contact["after"] = crdt::compact_duration(notification.after);
  if (rings && notification.is_for_quiet_pages) contact["urgent_only"] = false;
  return contact;
}

// One part that is refused must not cost the person their place in the schedules.
void keep_if_valid(Entry& entry, json& value, json changed, const std::string& part) {
  if (const auto valid = entry.check(changed); !valid) {
    return entry.note(part + " is left out, because Muster refuses it (" + valid.error().message +
                      "). Correct it by hand.");
  }
  value = std::move(changed);
}

}  // namespace

void put_person(Entry& entry, Person person) {
  json value = json::object();
  if (!person.zone.empty() && !utc_offset_of(person.zone, {}))
    entry.note("The time zone " + slack::quote_typed(std::exchange(person.zone, "")) +
               " is unknown. Set `zone`.");
  for (const auto& [key, text] :
       {std::pair("name", person.name), std::pair("email", person.email),
        std::pair("zone", person.zone), std::pair("slack", person.slack)}) {
    json changed = value;
    changed[key] = text;
    if (!text.empty())
      keep_if_valid(entry, value, std::move(changed), std::string("`") + key + '`');
  }
  for (Notification& notification : person.notifications) {
    if (notification.kind != "push" || person.mobile.empty()) continue;
    entry.note(
        "The product's own app does not work with Muster, so a text takes the place of each urgent "
        "push. For pushes, add an `ntfy` or `pushover` contact.");
    if (!notification.is_for_quiet_pages) notification = {"sms", person.mobile, notification.after};
  }
  std::erase_if(person.notifications, [&](const Notification& notification) {
    return notification.kind == "push" && !person.mobile.empty();
  });
  const auto identity = [](const Notification& one) {
    return std::tie(one.after, one.kind, one.address);
  };
  std::ranges::sort(person.notifications, {}, [&](const Notification& one) {
    return std::pair(identity(one), !one.is_for_quiet_pages);
  });
  const Notification* previous = nullptr;
  for (const Notification& notification : person.notifications) {
    if (previous != nullptr && identity(*previous) == identity(notification)) continue;
    previous = &notification;
    const json contact = contact_for(entry, notification);
    if (contact.is_null()) continue;
    json changed = value;
    changed["contacts"].push_back(contact);
    keep_if_valid(entry, value, std::move(changed), "The contact " + slack::json_text(contact));
  }
  entry.put(std::move(value));
}

void put_team(Account& account, Entry& entry, const std::vector<Member>& members) {
  std::set<std::string> plain;
  std::set<std::string> managers;
  for (const Member& member : members)
    (member.is_manager ? managers : plain).insert(account.need(Section::kPeople, member.id, entry));
  plain.erase("");
  managers.erase("");
  json value{{"members", plain}};
  if (!managers.empty()) value["managers"] = managers;
  json named = value;
  named["name"] = entry.title;
  entry.put(entry.check(named) ? std::move(named) : std::move(value));
}

std::vector<std::string> people_of(const Entry& team) {
  std::vector<std::string> people;
  for (const char* key : {"managers", "members"}) {
    for (const json& handle : slack::child(team.value, key)) people.push_back(handle);
  }
  return people;
}

}  // namespace node::migrate
