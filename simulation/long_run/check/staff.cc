#include "simulation/long_run/check/staff.h"

#include <algorithm>

#include "crdt/base/bytes.h"
#include "crdt/base/duration.h"
#include "simulation/long_run/story/calendar.h"
#include "slack/base/json/json_reader.h"

namespace simulation::long_run {
namespace {

using nlohmann::json;
using slack::child;
using slack::string_at;

Contact read_listed_contact(const json& item, const std::string& id) {
  Contact contact{"", id, duration_at(item, "after")};
  for (const auto& [key, value] : item.items()) {
    if (key == "after" || key == "urgent_only") continue;
    contact.provider = key;
    if (value.is_string() && key != "webhook") contact.address = value.get<std::string>();
  }
  contact.is_urgent_only = item.value("urgent_only", contact.has_cap());
  return contact;
}

// A date is in the person's zone, and as the end it includes that day.
Time read_absence_bound(const json& absence, const char* key, const std::string& zone) {
  const std::string text = string_at(absence, key);
  const Time written = parse_instant(text).value();
  if (text.contains('T')) return written;
  const Time local = written + (std::string_view(key) == "end" ? 24h : 0h);
  const auto offset = [&](Time at) { return zone_offset(zone, wall_time(at)).value_or(0s); };
  return local - offset(local - offset(local));
}

Responder read_listed_person(const std::string& handle, const json& entry) {
  const std::string account = string_at(entry, "slack");
  Responder person{account.empty() ? "P-" + handle : account};
  person.leaves_at = parse_instant(string_at(entry, "deactivated")).value_or(Time::max());
  const std::string zone = string_at(entry, "zone");
  for (const json& item : child(entry, "away"))
    person.absences.push_back(
        {read_absence_bound(item, "start", zone), read_absence_bound(item, "end", zone)});
  for (const json& item : child(entry, "contacts"))
    person.contacts.push_back(read_listed_contact(item, person.id));
  if (person.contacts.empty() && entry.contains("email"))
    person.contacts.push_back({"email", string_at(entry, "email")});
  if (!account.empty() && !std::ranges::contains(person.contacts, "slack", &Contact::provider))
    person.contacts.push_back({"slack", account});
  return person;
}

Step read_listed_step(const json& item, const json& file) {
  Step step{.takes_turns = slack::true_at(item, "take_turns"),
            .wait = duration_at(item, "wait", Step().wait)};
  for (const json& target : child(item, "notify")) {
    const std::string kind = target.begin().key();
    const std::string name = string_at(target, kind);
    if (kind == "schedule" || kind == "next") {
      step.schedules.push_back(kind == "next" ? name + kNextOf : name);
    } else if (kind == "team") {
      for (const char* list : {"members", "managers"}) {
        for (const json& member : child(child(child(file, "teams"), name), list))
          step.responders.push_back(member.get<std::string>());
      }
    } else {
      step.responders.push_back(kind == "person" ? name : crdt::concat(kind, "/", name));
    }
  }
  return step;
}

}  // namespace

Duration duration_at(const json& object, const char* key, Duration otherwise) {
  const auto duration = crdt::parse_duration(string_at(object, key));
  return duration ? *duration : otherwise;
}

Duration Policy::round() const {
  Duration sum{0};
  for (const Step& step : steps) sum += step.wait;
  return sum;
}

Staff::Staff(const json& file) {
  Step operators;
  for (const auto& [handle, entry] : child(file, "people").items()) {
    responders[handle] = read_listed_person(handle, entry);
    if (slack::true_at(entry, "operator")) operators.responders.push_back(handle);
  }
  if (!operators.responders.empty()) policies[kOperators] = {{operators}};
  for (const auto& [name, entry] : child(file, "rooms").items()) {
    for (const auto& [kind, url] : entry.items()) {
      const std::string address = string_at(entry, kind);
      if (url.is_string())
        responders["room/" + name].contacts = {{kind, address.substr(address.rfind('/') + 1)}};
    }
  }
  // The fake names a service by the first letter of its key.
  responders["pagerduty/shop"].contacts = {{"pagerduty", "a"}};
  for (const auto& entry : child(file, "schedules").items()) {
    schedules.insert(entry.key());
    policies[entry.key()] = {{{.schedules = {entry.key()}}}, 2};
    const json& leavers = child(entry.value(), "deactivated");
    for (const auto& leaver : leavers.items()) {
      leaves_schedule_at[{entry.key(), leaver.key()}] =
          parse_instant(string_at(leavers, leaver.key())).value_or(Time::max());
    }
  }
  for (const auto& [name, entry] : child(file, "policies").items()) {
    Policy& policy = policies[name] = {{},
                                       slack::number_at(entry, "repeat").value_or(0),
                                       duration_at(entry, "delay"),
                                       duration_at(entry, "ack_timeout")};
    for (const json& item : child(entry, "steps"))
      policy.steps.push_back(read_listed_step(item, file));
  }
}

std::string Staff::name_with_id(const std::string& id) const {
  for (const auto& [name, responder] : responders) {
    if (!id.empty() && responder.id == id) return name;
  }
  return "";
}

std::string Staff::owner_of(const std::string& contact_key) const {
  for (const auto& [name, responder] : responders) {
    if (std::ranges::contains(responder.contacts, contact_key, &Contact::key)) return name;
  }
  return "";
}

const Contact* Staff::contact(const std::string& contact_key) const {
  const auto owner = responders.find(owner_of(contact_key));
  if (owner == responders.end()) return nullptr;
  return &*std::ranges::find(owner->second.contacts, contact_key, &Contact::key);
}

const Policy* Staff::policy(const std::string& name) const {
  const auto found = policies.find(name);
  return found == policies.end() ? nullptr : &found->second;
}

Time Staff::leaves_at(const std::string& name) const {
  const auto found = responders.find(name);
  return found == responders.end() ? Time::min() : found->second.leaves_at;
}

void Extremes::include(const Staff& staff) {
  for (const auto& [name, policy] : staff.policies) {
    policy_max = std::max(policy_max, policy.total());
    ack_timeout_max = std::max(ack_timeout_max, policy.ack_timeout);
    if (policy.ack_timeout > 0s) ack_timeout_min = std::min(ack_timeout_min, policy.ack_timeout);
    for (const Step& step : policy.steps) {
      wait_min = std::min(wait_min, step.wait);
      wait_max = std::max(wait_max, step.wait);
    }
  }
  for (const auto& [name, responder] : staff.responders) {
    for (const Contact& contact : responder.contacts)
      after_max = std::max(after_max, contact.after);
  }
}

}  // namespace simulation::long_run
