#include "node/demo/language/contained_settings.h"

#include <algorithm>
#include <filesystem>
#include <utility>

#include "crdt/base/bytes.h"
#include "node/os/named_file.h"
#include "slack/base/json/json_file.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/domain/oncall/contacts/provider.h"
#include "slack/domain/rehearsal/addresses.h"

namespace node::cli {
namespace {

constexpr std::size_t kSettingsMebibytesMax = 16;  // As for `muster apply`.

bool looks_like_slack_id(std::string_view text, std::string_view first_letters) {
  const auto fits = [](char c) { return slack::is_upper(c) || slack::is_digit(c); };
  return text.size() > 1 && first_letters.contains(text.front()) && std::ranges::all_of(text, fits);
}

// Adds a Slack user to the cast if necessary, and returns their name.
std::string cast_name_of(const std::string& id, Cast& cast) {
  const auto known = std::ranges::find(cast, id, &Cast::value_type::second);
  return (known != cast.end() ? known : cast.emplace(slack::to_lower(id), id).first)->first;
}

// Returns the address that stands in for one of the person's.
std::string invent_address(const slack::oncall::Provider& provider, const std::string& name,
                           std::size_t index, ContainedSettings& out) {
  for (const std::string& carrier : provider.carriers())
    out.providers.try_emplace(carrier, nlohmann::json::object());
  std::string address = slack::rehearsal::invented_address(provider, name, index);
  out.owners[address] = name;
  return address;
}

void contain_contact(nlohmann::json& contact, const std::string& name, std::size_t index,
                     ContainedSettings& out) {
  for (const slack::oncall::Provider& provider : slack::oncall::providers()) {
    if (provider.name != kSlackProvider && !slack::child(contact, provider.name).is_null())
      contact[provider.name] = invent_address(provider, name, index, out);
  }
}

std::string invented_account(const std::string& name) {
  return sample_cast().contains(name) ? user_id_of(name) : 'U' + channel_id_of(name).substr(1);
}

void contain_person(const std::string& key, nlohmann::json person, ContainedSettings& out) {
  nlohmann::json& people = out.file["people"];
  const bool is_handle = !looks_like_slack_id(key, "UW");
  const std::string name = is_handle ? slack::to_lower(key) : cast_name_of(key, out.cast);
  // The entry replaces the sample person of that name.
  if (is_handle && sample_cast().contains(name)) people.emplace(user_id_of(name), nullptr);
  if (!person.is_object()) return;
  const std::string email = slack::string_at(person, "email");
  if (slack::child(person, "contacts").empty() && !email.empty())
    person["contacts"] = nlohmann::json::array({{{"email", email}}});
  if (slack::child(person, "contacts").is_array()) {
    std::size_t index = 0;
    for (auto& contact : person["contacts"]) contain_contact(contact, name, ++index, out);
  }
  if (is_handle) {
    const std::string given = slack::string_at(person, "slack");
    const std::string id = out.cast[name] = given.empty() ? invented_account(name) : given;
    // A direct message must not hide that a person cannot be reached.
    if (!person.contains("slack") && !slack::child(person, "contacts").empty())
      person["slack"] = id;
  }
  people[key] = std::move(person);
}

void contain_room(nlohmann::json& room, const std::string& url) {
  if (!room.is_object()) return;
  for (const slack::oncall::Provider& provider : slack::oncall::providers())
    room.erase(std::string(provider.name));
  room["mattermost"] = url;
}

// `key` is that of the value, or of the list that holds it.
void contain_references(const std::string& key, nlohmann::json& value, ContainedSettings& out,
                        int depth = 0) {
  if (key == "workspace" && value.is_string()) value = kDemoTeam;
  const std::string service = slack::string_at(value, "pagerduty");
  if (key == "notify" && !service.empty()) {
    const std::string name = "pagerduty-" + slack::to_lower(service);
    const auto& provider = *slack::oncall::find_provider(slack::oncall::kPagerDuty);
    const std::string routing_key = invent_address(provider, name, 0, out);
    out.providers[provider.section->name]["services." + slack::to_lower(service)] = routing_key;
    out.cast[name] = invented_account(name);
    return;
  }
  if (value.is_string()) {
    const std::string text = value;
    // The sample people have Slack ids, and no handles.
    const bool is_person =
        key == "person" || key == "participants" || key == "members" || key == "managers";
    if (is_person && sample_cast().contains(text) && out.cast.contains(text) &&
        !slack::child(out.file, "people").contains(text))
      value = out.cast.at(text);
    if (!std::ranges::any_of(text, slack::is_digit)) return;  // Such as "UTC".
    if (looks_like_slack_id(text, "UW")) cast_name_of(text, out.cast);
    if (looks_like_slack_id(text, "CG")) out.channels.insert(text);
  }
  // The keys at depth 2 are names that the user has chosen.
  const bool has_none =
      depth == 1 ? key == "sources" || key == "people" : depth > 2 && key == "match";
  if (!value.is_structured() || has_none) return;
  for (const auto& item : value.items())
    contain_references(value.is_array() ? key : item.key(), item.value(), out, depth + 1);
}

}  // namespace

std::string find_settings_file(const std::string& folder, const std::string& file) {
  namespace fs = std::filesystem;
  std::error_code ignored;
  const fs::path beside = fs::path(folder) / file;
  const bool is_here = !fs::exists(beside, ignored) && fs::exists(file, ignored);
  return fs::absolute(is_here ? fs::path(file) : beside, ignored);
}

SettingsReader settings_reader_in(const std::string& folder) {
  return [folder](const std::string& file) -> crdt::Result<nlohmann::json> {
    auto read = read_edited_file(find_settings_file(folder, file), kSettingsMebibytesMax);
    if (!read || read->is_object()) return read;
    return crdt::Error(file + ": expected sections such as people and policies");
  };
}

crdt::Result<nlohmann::json> read_inline_object(std::string_view text) {
  // A text that starts with a brace would be taken for JSON.
  auto read = slack::parse_edited_file(crdt::concat("--- ", text));
  if (!read || read->is_object()) return read;
  return crdt::Error("expected an object in braces");
}

crdt::Result<nlohmann::json> read_applied(const ApplyLine& line,
                                          const SettingsReader& read_settings) {
  return line.is_inline() ? read_inline_object(line.file) : read_settings(line.file);
}

ContainedSettings contain_settings(nlohmann::json file, Cast cast, const std::string& phones_url) {
  const nlohmann::json people = slack::child(file, "people");
  ContainedSettings out{std::move(file), std::move(cast)};
  if (slack::child(out.file, "rooms").is_object()) {
    for (const auto& item : out.file["rooms"].items())
      contain_room(item.value(), crdt::concat(phones_url, "/rooms.test/mattermost/", item.key()));
  }
  if (!out.file.is_object() || !(people.is_object() || people.is_null())) return out;
  for (const auto& item : people.items()) contain_person(item.key(), item.value(), out);
  contain_references("", out.file, out);
  return out;
}

}  // namespace node::cli
