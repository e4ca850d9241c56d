#include "slack/domain/oncall/names.h"

#include <algorithm>
#include <utility>

#include "crdt/base/injected_bugs.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/json/read_value.h"
#include "slack/base/text/ascii.h"
#include "slack/domain/oncall/entries/values.h"
#include "slack/domain/people/decoded_entries.h"

namespace slack::oncall {
namespace {

// A rename updates all former names, so only concurrent renames leave a chain.
constexpr int kNameHopsMax = 8;

std::string parse_display_name(const std::string& entry) {
  return std::string(trim(string_at(parse_json(entry).value_or(nullptr), "name")));
}

}  // namespace

NameHistory read_name_history(const ValueReader& root) {
  root.expect_keys({"now", "was"});
  NameHistory history;
  if (root["now"].present()) history.now = read_name(root["now"]);
  for (const ValueReader& item : optional_items(root["was"], kFormerNamesMax))
    history.was.push_back(read_name(item));
  return history;
}

std::string section_of(std::string_view family) {
  if (family.ends_with('/')) family.remove_suffix(1);
  return std::string(family.substr(family.rfind('/') + 1));
}

std::string history_keys_of(std::string_view family) {
  return crdt::concat(kNameHistoryKeys, section_of(family), "/");
}

NameHistory history_of(users::SharedReader& reader, std::string_view family,
                       const std::string& name) {
  const std::string text = reader.value(history_keys_of(family), name);
  if (text == "null" || crdt::injected(crdt::Bug::kRenameNotFollowed)) return {};
  const auto history = parse_stored(text, read_name_history);
  return history ? *history : NameHistory();
}

std::vector<std::string> entries_naming(users::SharedReader& reader, std::string_view family,
                                        std::set<std::string> names) {
  for (std::set<std::string> added = names; !added.empty();) {
    for (const std::string& history : reader.naming(kNameHistoryKeys, std::exchange(added, {}))) {
      const std::string former = history.substr(history.find('/') + 1);
      if (names.insert(former).second) added.insert(former);
    }
  }
  return reader.naming(family, names);
}

std::string present_name(users::SharedReader& reader, std::string_view family, std::string name) {
  for (int hop = 0; hop < kNameHopsMax && !reader.has(family, name); ++hop) {
    std::string next = history_of(reader, family, name).now;
    if (next.empty()) break;
    name = std::move(next);
  }
  return name;
}

std::string present_target(users::SharedReader& reader, std::string name) {
  for (const std::string_view family : kTargetKeys) {
    if (reader.has(family, name)) break;
    const std::string present = present_name(reader, family, name);
    if (present != name && reader.has(family, present)) return present_target(reader, present);
  }
  return name;
}

bool is_concerned_target(users::SharedReader& reader, const std::string& name) {
  return std::ranges::any_of(
      kTargetKeys, [&](std::string_view family) { return reader.is_concerned(family, name); });
}

std::string first_name(users::SharedReader& reader, std::string_view family,
                       const std::string& name) {
  const NameHistory own = history_of(reader, family, name);
  const std::vector<std::string> was =
      own.now.empty() ? own.was
                      : history_of(reader, family, present_name(reader, family, name)).was;
  return was.empty() ? name : was.front();
}

Renames read_renames(users::SharedReader& reader) {
  Renames renames;
  for (const std::string_view family : kTargetKeys) {
    for (const std::string& name : reader.names(history_keys_of(family))) {
      renames.present_target.changed[name] = present_target(reader, name);
      if (family != kServiceKeys) continue;
      renames.present_service.changed[name] = present_name(reader, family, name);
      renames.first_service.changed[name] = first_name(reader, family, name);
    }
  }
  return renames;
}

std::string display_name(users::SharedReader& reader, std::string_view family,
                         const std::string& name) {
  const std::string present = present_name(reader, family, name);
  const auto text = users::parsed_value<&parse_display_name>(reader, family, present);
  return text->empty() ? present : *text;
}

}  // namespace slack::oncall
