#include "slack/domain/people/people_list.h"

#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>

#include "crdt/base/hash64.h"
#include "crdt/base/injected_bugs.h"
#include "slack/base/ids/person_id.h"
#include "slack/base/ids/slack_id.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/typed_text.h"
#include "slack/base/text/unicode.h"
#include "slack/domain/people/decoded_entries.h"
#include "slack/domain/people/people.h"
#include "slack/runtime/derived/settings_copy.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/shared_config.h"

namespace slack::users {
namespace {

// Stands for a person whom only a cluster could know.
constexpr const char* kUnknownAccount = "U00000000";

bool has_shape_of_slack_id(std::string_view text) {
  const PersonId id(text);
  return (id.is_slack_user() || id.is_slack_group()) && std::ranges::none_of(text, is_lower);
}

// A short word in capitals, such as WENDY, can also be a handle.
bool is_surely_slack_id(std::string_view text) {
  constexpr std::size_t kSlackIdCharsMin = 9;
  return has_shape_of_slack_id(text) &&
         (text.size() >= kSlackIdCharsMin || std::ranges::any_of(text, is_digit));
}

std::string_view without_at_sign(std::string_view typed) {
  typed = trim_typed(typed);
  return typed.substr(typed.starts_with('@') ? 1 : 0);
}

Profile parse_profile(const std::string& text) {
  if (text == "null") return {};
  const nlohmann::json stored = parse_json(text).value_or(nullptr);
  const auto field = [&](const char* key) { return std::string(trim(string_at(stored, key))); };
  Profile profile{true,          field("name"),  field("email"),
                  field("zone"), field("slack"), true_at(stored, "operator")};
  if (!PersonId(profile.slack).is_slack_user()) profile.slack.clear();
  return profile;
}

std::string read_account_link(const crdt::Document& links) {
  const crdt::Leaf* link = links.winner(kAccountLinkPath);
  return link == nullptr ? "" : link->value;
}

std::vector<std::string> account_links_in(const crdt::Document& links) {
  return {read_account_link(links)};
}

// Rewrites the people that the members with certain keys name.
class PersonResolver {
 public:
  PersonResolver(const ApplyPreview& preview, bool writes_handles)
      : people_(SharedReader(preview)), writes_handles_(writes_handles) {}

  crdt::Result<void> walk(const std::string& path, nlohmann::json& value, bool names_people) {
    if (value.is_string()) return names_people ? resolve(path, value) : crdt::Result<void>();
    if (!value.is_structured()) return {};
    for (const auto& item : value.items()) {
      const std::string& key = item.key();
      if (key == "match" || key == "labels") continue;
      const bool inherits = value.is_array() || path.ends_with(".roles");
      const std::string inner =
          value.is_array() ? crdt::concat(path, "[", key, "]") : crdt::concat(path, ".", key);
      const auto done = walk(inner, item.value(), inherits ? names_people : takes_people(key));
      if (!done) return done;
    }
    return {};
  }

 private:
  [[nodiscard]] bool takes_people(std::string_view key) const {
    constexpr std::array<std::string_view, 6> kOnCall{"managers", "members",  "participants",
                                                      "person",   "replaces", "user"};
    constexpr std::array<std::string_view, 7> kOthers{"assignees",  "declare", "invite", "lead",
                                                      "publishers", "resolve", "roles"};
    return (writes_handles_ ? std::ranges::count(kOnCall, key) : std::ranges::count(kOthers, key)) >
           0;
  }

  crdt::Result<void> resolve(const std::string& path, nlohmann::json& value) {
    const std::string typed(trim(value.get_ref<const std::string&>()));
    const bool is_word = !writes_handles_ && (typed == "anyone" || typed == "lead");
    const bool is_handle_too = !is_surely_slack_id(typed) &&
                               people_.profile(PersonId::of_handle(to_lower(typed))).is_listed;
    if (is_word || (has_shape_of_slack_id(typed) && !is_handle_too)) return {};
    const auto id = people_.find(typed);
    if (!id) {
      const crdt::Error error(escape_control(path) + ": " + id.error().message);
      const PeerView& peer = people_.reader().peer();
      if (peer.has_cluster() || !peer.may_be_stored("", error)) return error;
      value = is_handle(typed) && writes_handles_ ? typed : kUnknownAccount;
      return {};
    }
    value = writes_handles_ ? people_.entry_of(*id) : *id;
    return {};
  }

  PeopleList people_;
  bool writes_handles_;
};

}  // namespace

PeerView view_of(FeatureContext& context) {
  return {
      context.cluster_time(),
      context.settings(),
      [&context](const std::string& zone, crdt::WallTime time) {
        return context.utc_offset(zone, time);
      },
      [&context](const std::string& key) { return context.copy_of(key); },
      [&context](std::string_view prefix) { return context.document_keys(prefix, {}, SIZE_MAX); },
      {},
      [&context] { return context.peer_names(); },
      &context,
      &context};
}

std::uint64_t generation_of_people(DocumentReader& store) {
  return derived<SettingsCopy>(store).generation + generation_of<documents::kPerson.prefix>(store) +
         generation_of<documents::kAccount.prefix>(store);
}

std::string config_key_of(std::string_view family, std::string_view name) {
  return crdt::concat(documents::kShared.prefix, family, name);
}

void SharedReader::note_read(std::string_view key) { keys_read_.push_back(crdt::hash64(key)); }

crdt::Document SharedReader::document(const std::string& key) {
  note_read(key);
  auto document = peer_.document(key);
  incomplete_ |= !document;
  return document ? *std::move(document) : crdt::Document();
}

const SettingsCopy* SharedReader::copy() const {
  return peer_.documents == nullptr ? nullptr : &derived<SettingsCopy>(*peer_.documents);
}

const StoredSetting* SharedReader::stored(std::string_view family, const std::string& name) {
  static const StoredSetting kUnset;
  key_.assign(documents::kShared.prefix).append(family).append(name);
  const std::string_view key = documents::kShared.name_in(key_);
  const SettingsCopy* known = copy();
  if (preview_ != nullptr && (known == nullptr || preview_->stored != &known->settings ||
                              preview_->values.contains(key))) {
    if (const StoredSetting* unchanged = preview_->unchanged(key)) return unchanged;
    const std::string_view text = preview_->value(key);
    if (text == "null") return &kUnset;
    std::shared_ptr<const StoredSetting>& planned = planned_[std::string(key)];
    if (!planned || planned->text != text)
      planned = std::make_shared<const StoredSetting>(std::string(text));
    return planned.get();
  }
  if (known == nullptr || known->stale.contains(key_)) return nullptr;
  note_read(key_);
  const auto* found = known->by_key.find(key);
  return found == nullptr ? &kUnset : *found;
}

std::string SharedReader::value(std::string_view family, const std::string& name) {
  if (const StoredSetting* setting = stored(family, name)) return setting->text;
  if (preview_ != nullptr) return std::string(preview_->value(std::string(family) + name));
  if (family.ends_with('/') && !is_slack_id(name)) return "null";
  return config_value(document(config_key_of(family, name)));
}

bool SharedReader::has(std::string_view family, const std::string& name) {
  const StoredSetting* setting = stored(family, name);
  return setting != nullptr ? setting->is_set() : value(family, name) != "null";
}

nlohmann::json SharedReader::json(std::string_view family, const std::string& name) {
  return parse_json(value(family, name)).value_or(nullptr);
}

std::vector<std::string> SharedReader::names(std::string_view family) {
  if (preview_ != nullptr) return preview_->names(family);
  std::vector<std::string> found;
  const std::string prefix = config_key_of(family, "");
  if (const SettingsCopy* known = copy(); known != nullptr && known->stale.empty()) {
    note_read(prefix);
    for (auto at = known->settings.lower_bound(family);
         at != known->settings.end() && at->first.starts_with(family); ++at) {
      if (at->second.is_set()) found.push_back(at->first.substr(family.size()));
    }
    return found;
  }
  for (const std::string& key : peer_.document_keys(prefix))
    found.push_back(key.substr(prefix.size()));
  std::erase_if(found, [&](const std::string& name) { return !has(family, name); });
  return found;
}

std::vector<std::string> SharedReader::naming(std::string_view family,
                                              const std::set<std::string>& words) {
  const SettingsCopy* known = copy();
  if (known == nullptr || !known->stale.empty() ||
      (preview_ != nullptr && preview_->stored != &known->settings) ||
      crdt::injected(crdt::Bug::kSettingsAreNotIndexed))
    return names(family);
  if (preview_ != nullptr && previewed_words_ == nullptr) {
    previewed_words_ = std::make_shared<TermIndex>();
    for (const auto& [key, text] : preview_->values) previewed_words_->set(key, words_in(text));
  }
  std::set<std::string> found;
  for (const std::string& word : words) {
    const std::uint64_t hash = keys_read_.emplace_back(word_hash(word));
    known->words.find(hash, family, found);
    if (previewed_words_ != nullptr) previewed_words_->find(hash, family, found);
  }
  std::erase_if(found, [&](const std::string& name) { return !has(family, name); });
  return {found.begin(), found.end()};
}

const KnownNames& SharedReader::kept_names(std::string_view family,
                                           const std::function<KnownNames()>& read) {
  struct NamesInForce {
    std::uint64_t generation = 0;
    std::map<std::string, KnownNames, std::less<>> by_family;
  };
  const SettingsCopy* known = copy();
  if (preview_ != nullptr || known == nullptr || !known->stale.empty() ||
      crdt::injected(crdt::Bug::kSettingsAreNotIndexed))
    return own_names_[std::string(family)] = read();
  DocumentReader& store = *peer_.documents;
  auto& kept = store.decoded_values().lasting<NamesInForce>();
  const std::uint64_t generation = generation_of_people(store);
  if (std::exchange(kept.generation, generation) != generation) kept.by_family.clear();
  const auto found = kept.by_family.find(family);
  return found != kept.by_family.end() ? found->second
                                       : kept.by_family[std::string(family)] = read();
}

bool SharedReader::is_concerned(std::string_view family, const std::string& name) const {
  return preview_ == nullptr || !preview_->concerned ||
         preview_->concerned->contains(std::string(family) + name);
}

std::vector<std::string> SharedReader::concerned_names(std::string_view family) {
  if (preview_ == nullptr || !preview_->concerned) return names(family);
  std::vector<std::string> found;
  for (const std::string& key : *preview_->concerned) {
    if (key.starts_with(family) && preview_->value(key) != "null")
      found.push_back(key.substr(family.size()));
  }
  return found;
}

void SharedReader::visit_names(work::Steps& steps, std::string_view family,
                               const VisitName& visit) {
  steps.for_each([this, family] { return names(family); }, visit);
}

void SharedReader::visit_concerned(work::Steps& steps, std::string_view family,
                                   const VisitName& visit) {
  steps.for_each([this, family] { return concerned_names(family); }, visit);
}

const Profile& PeopleList::entry(const std::string& name) {
  const auto [known, added] = entries_.try_emplace(name);
  if (added) known->second = parsed_value<&parse_profile>(reader_, kPeopleKeys, name);
  return *known->second;
}

std::string PeopleList::link_of(const std::string& id) {
  return *decoded_document<&read_account_link>(reader_, documents::kAccount.key(id));
}

std::string PeopleList::id_of(const std::string& name) {
  const PersonId given(name);
  const std::string handle(given.is_local() ? given.name() : name);
  if (!is_handle(handle)) return name;
  const Profile& profile = entry(handle);
  std::string local = PersonId::of_handle(handle);
  const bool may_match = profile.slack.empty() && !profile.email.empty();
  if (unlinked_.contains(local)) return local;
  std::string account = may_match ? link_of(local) : profile.slack;
  if (account.empty()) unlinked_.insert(local);
  if (account.empty() || (may_match && entry(account).is_listed)) return local;
  handles_[account] = handle;
  return account;
}

std::string PeopleList::entry_of(const std::string& id) {
  const PersonId who(id);
  if (who.is_local()) return std::string(who.name());
  if (!who.is_slack_user() || entry(id).is_listed) return id;
  // An apply has not written the links of its new entries yet.
  if (reader_.is_preview() && !handles_.contains(id)) {
    for (const std::string& name : reader_.naming(kPeopleKeys, {id})) std::ignore = id_of(name);
  }
  if (const auto known = handles_.find(id); known != handles_.end()) return known->second;
  const std::string handle = link_of(id);
  return handles_[id] = !handle.empty() && id_of(handle) == id ? handle : id;
}

std::string PeopleList::former_id_of(const std::string& id) {
  const std::string name = entry_of(id);
  return is_handle(name) ? PersonId::of_handle(name) : id;
}

std::set<std::string> PeopleList::ids_of(const std::string& name) {
  const std::string id = id_of(name);
  return {id, former_id_of(id)};
}

std::set<std::string> PeopleList::words_for(const std::string& user) {
  std::set<std::string> words = ids_of(user);
  const std::string id = id_of(user);
  if (!PersonId(id).is_slack_user()) return words;
  words.insert_range(reader_.naming(kPeopleKeys, {id}));
  if (DocumentReader* store = reader_.peer().documents)
    words.merge(names_with<documents::kAccount.prefix, &account_links_in>(*store, id));
  return words;
}

std::vector<std::string> PeopleList::operator_ids() {
  std::vector<std::string> ids;
  for (const std::string& name : reader_.naming(kPeopleKeys, {"operator"})) {
    std::string id = id_of(name);
    if (profile(id).is_operator) ids.push_back(std::move(id));
  }
  return ids;
}

std::string PeopleList::name_of(const std::string& id) {
  if (!is_slack_id(id)) return "";
  std::string name = entry_of(id);
  if (const Profile& profile = entry(name); !profile.name.empty()) return profile.name;
  Person newest;
  const auto directory = reader_.peer().document(documents::kPerson.key() + id_of(id));
  for (const auto& [path, person] : directory ? read_person_entries(*directory) : PersonEntries()) {
    if (!person.name.empty() && person.asked >= newest.asked) newest = person;
  }
  return newest.name.empty() && name != id ? name : newest.name;
}

std::vector<std::string> PeopleList::entries_with(std::string_view address) {
  if (address.empty()) return {};
  std::vector<std::string> owners;
  std::vector<std::string> others;
  for (std::string& name : reader_.naming(kPeopleKeys, {std::string(address)})) {
    const auto has_address = [&](const nlohmann::json& contact) {
      return equal_ignoring_case(trim(string_at(contact, "email")), address);
    };
    if (equal_ignoring_case(entry(name).email, address)) {
      owners.push_back(std::move(name));
    } else if (std::ranges::any_of(child(reader_.json(kPeopleKeys, name), "contacts"),
                                   has_address)) {
      others.push_back(std::move(name));
    }
  }
  return owners.empty() ? others : owners;
}

std::string PeopleList::id_named(const std::string& name) {
  if (ids_by_name_.empty()) {
    for (const std::string& listed : reader_.names(kPeopleKeys))
      ids_by_name_.emplace(name_of(id_of(listed)), id_of(listed));
  }
  return ids_by_name_[name];
}

std::string PeopleList::nearest(std::string_view typed) {
  if (typed.starts_with('@')) typed.remove_prefix(1);
  std::vector<std::string> known;
  const bool is_address = typed.contains('@');
  for (std::string& name : reader_.names(kPeopleKeys)) {
    const Profile& profile = entry(name);
    if (casefold(profile.name) == casefold(typed)) return name;
    if (is_address ? !profile.email.empty() : is_handle(name))
      known.push_back(is_address ? to_lower(profile.email) : std::move(name));
  }
  const std::string found = nearest_of(to_lower(typed), known);
  return is_address && !found.empty() ? entries_with(found).front() : found;
}

crdt::Error PeopleList::unknown(std::string_view typed) {
  const std::string nearest = this->nearest(typed);
  return crdt::Error("there is no person " + quote_typed(typed) +
                     (nearest.empty() ? "; give a handle or an e-mail address from `people`, or a "
                                        "Slack id such as U012AB3CD"
                                      : "; did you mean " + nearest + '?'));
}

crdt::Result<std::string> PeopleList::find_by_key(std::string_view typed) {
  const PersonId given(typed);
  const std::string handle = to_lower(given.is_local() ? given.name() : typed);
  if (is_handle(handle) && entry(handle).is_listed && !is_surely_slack_id(typed))
    return id_of(handle);
  if (given.is_slack_user() && has_shape_of_slack_id(typed)) return std::string(typed);
  if (!typed.contains('@')) return "";
  const std::vector<std::string> owners = entries_with(typed);
  if (owners.size() > 1)
    return crdt::Error("several people have the address " + quote_typed(typed) + "; give a handle");
  return owners.empty() ? "" : id_of(owners.front());
}

const KnownNames& PeopleList::known_names() {
  return reader_.kept_names(kPeopleKeys, [&] {
    KnownNames known;
    for (const std::string& name : reader_.names(kPeopleKeys)) {
      const std::string shown = name_of(id_of(name));
      known.push_back({name, shown.empty() ? name : shown});
    }
    return known;
  });
}

crdt::Result<std::string> PeopleList::find_by_name(std::string_view typed, NameMatch match) {
  const auto name = key_meant_by(without_at_sign(typed), known_names(), match);
  return name && !name->empty() ? id_of(*name) : name;
}

crdt::Result<std::string> PeopleList::find(std::string_view typed, NameMatch match) {
  typed = without_at_sign(typed);
  const PersonId given(typed);
  auto id = find_by_key(typed);
  if (id && id->empty() && !given.is_local()) id = find_by_name(typed, match);
  if (id && id->empty()) return unknown(given.is_local() ? given.name() : typed);
  return id;
}

std::string PeopleList::find_listed(std::string_view typed) {
  const auto id = find_by_key(without_at_sign(typed));
  return id && !id->empty() && profile(*id).is_listed ? *id : "";
}

NameMatch name_match_for(std::string_view actor) {
  return PersonId(actor).is_person() ? NameMatch::kBeginning : NameMatch::kWhole;
}

crdt::Result<void> resolve_to_handles(const ApplyPreview& preview, const std::string& path,
                                      nlohmann::json& value) {
  return PersonResolver(preview, true).walk(path, value, false);
}

crdt::Result<void> resolve_to_ids(const ApplyPreview& preview, const std::string& path,
                                  nlohmann::json& value) {
  return PersonResolver(preview, false).walk(path, value, false);
}

}  // namespace slack::users
