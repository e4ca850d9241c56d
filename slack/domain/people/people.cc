#include "slack/domain/people/people.h"

#include <algorithm>

#include "slack/base/ids/slack_id.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/sha256.h"
#include "slack/base/text/utf8.h"
#include "slack/domain/people/people_list.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/packed.h"

namespace slack::users {
namespace {

constexpr std::string_view kFirstEntryPath = "facts";
constexpr std::string_view kOtherEntryPrefix = "via/";  // Sorts after kFirstEntryPath.
constexpr std::size_t kPersonNameBytesMax = 320;        // Slack allows 80 characters.
constexpr std::size_t kTimeZoneBytesMax = 64;           // The longest IANA name has 32.

auto entry_of_installation(const PersonEntries& entries, std::string_view installation) {
  return std::ranges::find_if(
      entries, [&](const auto& entry) { return entry.second.installation == installation; });
}

void add_person_entry(crdt::Edit& edit, PersonEntries entries, const Person& person) {
  if (entries.erase(std::string(kFirstEntryPath)) == 0) {
    edit.write(kFirstEntryPath, pack(person));
    return;
  }
  while (entries.size() + 1 >= kPersonEntriesMax) {
    const auto oldest =
        std::ranges::min_element(entries, {}, [](const auto& entry) { return entry.second.asked; });
    edit.remove(oldest->first);
    entries.erase(oldest);
  }
  edit.write(std::string(kOtherEntryPrefix) + person.installation, pack(person));
}

}  // namespace

PersonEntries read_person_entries(const crdt::Document& document) {
  PersonEntries entries;
  for (const auto& [name, leaves] : document.groups()) {
    for (const crdt::Leaf& leaf : leaves) {
      if (leaf.path != kFirstEntryPath && !leaf.path.starts_with(kOtherEntryPrefix)) continue;
      if (&leaf == document.winner(leaf.path)) entries[leaf.path] = unpack<Person>(leaf.value);
    }
  }
  return entries;
}

Person account_in(const PersonEntries& entries) {
  const auto weight = [](const Person& one) {
    return std::tuple(one.account_status != AccountStatus::kUnknown,
                      one.is_at_home() && !one.installation.empty(), one.asked);
  };
  Person best;
  for (const auto& [path, entry] : entries) {
    if (weight(entry) > weight(best)) best = entry;
  }
  return best;
}

PersonEntries find_person_entries(FeatureContext& context, std::string_view user) {
  if (!is_slack_id(user)) return {};
  const auto document = context.copy_of(documents::kPerson.key(user));
  return document ? read_person_entries(*document) : PersonEntries();
}

std::optional<Person> find_person(FeatureContext& context, std::string_view user,
                                  std::string_view installation) {
  const PersonEntries entries = find_person_entries(context, user);
  const auto found = entry_of_installation(entries, installation);
  return found == entries.end() ? std::nullopt : std::optional(found->second);
}

bool store_person(FeatureContext& context, const std::string& user, Person person) {
  if (!is_slack_id(user)) return true;
  person.name = to_valid_utf8(person.name.substr(0, kPersonNameBytesMax));
  if (person.time_zone.size() > kTimeZoneBytesMax) person.time_zone.clear();
  person.asked = context.slack_time();
  return context.update(documents::kPerson.key(user), person.asked, [&](crdt::Edit& edit) {
    const PersonEntries entries = read_person_entries(edit.document());
    const auto own = entry_of_installation(entries, person.installation);
    if (own == entries.end()) return add_person_entry(edit, entries, person);
    const Person& stored = own->second;
    for (const auto text : {&Person::name, &Person::time_zone, &Person::team, &Person::enterprise,
                            &Person::mail_hash}) {
      if ((person.*text).empty()) person.*text = stored.*text;
    }
    if (person.account_status == AccountStatus::kUnknown)
      person.account_status = stored.account_status;
    Person refreshed = stored;
    refreshed.asked = person.asked;
    if (pack(refreshed) != pack(person) || stored.stale_at(person.asked))
      edit.write(own->first, pack(person));
  });
}

std::string hash_of_mail(std::string_view address) {
  return address.empty() ? "" : sha256_hex(to_lower(trim(address)));
}

const std::string& NameCache::operator()(std::string_view id) {
  const auto known = names_.find(id);
  if (known != names_.end()) return known->second;
  const std::string person(id);
  return names_[person] = PeopleList(context_).name_of(person);
}

}  // namespace slack::users
