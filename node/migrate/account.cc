#include "node/migrate/account.h"

#include <algorithm>

#include "crdt/document/leaf.h"
#include "slack/base/ids/person_id.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/sha256.h"
#include "slack/base/text/typed_text.h"
#include "slack/base/text/unicode.h"
#include "slack/domain/changes/mistakes.h"
#include "slack/features.h"
#include "slack/runtime/feature/shared_config.h"

namespace node::migrate {
namespace {

using nlohmann::json;

constexpr std::array<std::string_view, kSectionNames.size()> kEntryNouns{
    "person", "team", "schedule", "policy", "service", "heartbeat", "window"};

std::string noun_of(Section section) {
  return std::string(kEntryNouns.at(static_cast<std::size_t>(section)));
}

// Ends with `suffix`, unless that is empty.
std::string name_from(Section section, std::string_view title, const std::string& suffix) {
  const bool is_person = section == Section::kPeople;
  std::string name;
  for (const char c :
       slack::to_lower(slack::to_ascii(is_person ? title.substr(0, title.find('@')) : title))) {
    if (slack::is_lower(c) || slack::is_digit(c) || (c == '_' && !name.empty())) {
      name += c;
    } else if (!name.empty() && name.back() != '-') {
      name += '-';
    }
  }
  const auto shortened = [&](std::string text) {
    const std::size_t size = is_person ? 30 : slack::kSettingNameCharsMax;
    text.resize(std::min(text.size(), suffix.empty() ? size : size - suffix.size() - 1));
    while (text.ends_with('-')) text.pop_back();
    return suffix.empty() ? text : text + '-' + suffix;
  };
  std::string plain = shortened(name);
  if (is_person ? slack::is_handle(plain) : slack::is_setting_name(plain)) return plain;
  return shortened(noun_of(section) + '-' + name);
}

}  // namespace

void Entry::note(std::string text) {
  if (!std::ranges::contains(notes, text)) notes.push_back(std::move(text));
}

crdt::Result<void> Entry::check(const json& candidate) const {
  const slack::Hooks& hooks = slack::app_hooks();
  const auto shared =
      std::ranges::find(hooks.shared_keys, kSectionNames.at(static_cast<std::size_t>(section)),
                        &slack::SharedKey::section);
  const std::string text = slack::json_text(candidate);
  if (text.size() > crdt::kValueBytesMax) return crdt::Error("it has more than 16 KiB");
  if (const auto valid = hooks.validate(std::string(shared->key) + name, text); !valid)
    return valid;
  return slack::changes::refuse_mistakes(*shared, text, slack::incident::Settings::standard());
}

void Entry::put(json candidate) {
  if (const auto valid = check(candidate); !valid)
    return note("It is left out, because Muster refuses it (" + valid.error().message +
                "). Add it by hand.");
  value = std::move(candidate);
}

// All who would have the same name get a suffix. Otherwise, a later import could give a name that
// is in use to a newcomer.
void Account::add(Section section, const json& items, std::string_view title_key,
                  const Convert& convert) {
  std::map<std::string, const json*> by_id;
  for (const json& item : items) by_id.emplace(slack::string_at(item, "id"), &item);
  if (by_id.erase("") > 0) note("A " + noun_of(section) + " without an id is left out.");
  std::map<std::string, std::size_t> claims;
  for (const auto& [id, item] : by_id)
    ++claims[name_from(section, slack::string_at(*item, title_key), "")];
  // A page for a name goes to a policy before a schedule.
  const auto is_taken = [&](const std::string& name) {
    return entries(section).contains(name) ||
           (section == Section::kPolicies && entries(Section::kSchedules).contains(name));
  };
  std::size_t done = 0;
  for (const auto& [id, item] : by_id) {
    const std::string title = slack::string_at(*item, title_key);
    std::string name = name_from(section, title, "");
    const bool is_shared = claims[name] > 1;
    if (!is_shared && is_taken(name)) name = name_from(section, title, noun_of(section));
    for (std::string seed = id; (is_shared && seed == id) || is_taken(name); seed += '+')
      name = name_from(section, title, slack::sha256_hex(seed).substr(0, 4));
    Entry& entry = entries(section)[name] = {section, name, title};
    by_id_[{section, id}] = &entry;
    if (is_shared)
      entry.note(
          "Its name has a suffix, because another is equal. If you have applied it under the plain "
          "name, keep that name.");
    convert(entry, *item);
    if (on_progress_) on_progress_(section, ++done, by_id.size());
  }
}

Entry* Account::find(Section section, const std::string& id) {
  const auto found = by_id_.find({section, id});
  return found == by_id_.end() || found->second->value.is_null() ? nullptr : found->second;
}

std::string Account::name_of(Section section, const std::string& id) {
  const Entry* entry = find(section, id);
  return entry == nullptr ? "" : entry->name;
}

std::string Account::need(Section section, const std::string& id, Entry& user) {
  std::string name = name_of(section, id);
  if (!name.empty()) return name;
  const auto known = by_id_.find({section, id});
  if (known == by_id_.end() && section == Section::kSchedules) missing_schedules_.insert(id);
  user.note("It names the " + noun_of(section) + ' ' +
            (known == by_id_.end()
                 ? slack::quote_typed(id) + ", which the key cannot read or is deleted"
                 : known->second->name + ", which is left out") +
            ". Name another in its place.");
  return name;
}

void Account::set_owner(json& value, const std::string& team_id) {
  if (const Entry* team = find(Section::kTeams, team_id)) value["team"] = team->name;
}

}  // namespace node::migrate
