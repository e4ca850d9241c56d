#include "slack/runtime/feature/shared_entry.h"

#include <algorithm>
#include <functional>
#include <map>
#include <nlohmann/json.hpp>
#include <set>
#include <tuple>
#include <utility>
#include <vector>

#include "crdt/base/injected_bugs.h"
#include "crdt/document/path.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/calendar.h"
#include "slack/runtime/feature/packed.h"

namespace slack {
namespace {

constexpr std::string_view kEntryValuePath = "value";
constexpr std::string_view kEntryDeletionsPath = "deletions";
constexpr std::string_view kRemovedPartsPath = "removed";
constexpr std::size_t kEarlierRemovalsKept = 500;
constexpr std::string_view kPermissionFields = "permissions.";
constexpr const char* kAnyoneItem = "anyone";

using EntryParts = std::map<std::string, std::vector<nlohmann::json>>;  // By field.

bool is_permission_field(std::string_view field) {
  return field == "publishers" || field.starts_with(kPermissionFields);
}

bool is_team_list(std::string_view field) { return field == "managers" || field == "members"; }

bool is_list_of_parts(std::string_view field) {
  return is_permission_field(field) || is_team_list(field) || field == "contacts" ||
         field == "keys";
}

bool has_part(const std::vector<nlohmann::json>& parts, const nlohmann::json& part) {
  return std::find(parts.begin(), parts.end(), part) != parts.end();
}

EntryParts parts_of_entry(std::string_view json) {
  nlohmann::json entry = parse_json(json).value_or(nullptr);
  if (!entry.is_object()) entry = nlohmann::json::object();
  const nlohmann::json permissions = child(entry, "permissions");
  entry.erase("permissions");
  for (const char* action : {"declare", "resolve"})
    entry[std::string(kPermissionFields) + action] = child(permissions, action);
  entry.emplace("publishers", nullptr);
  EntryParts parts;
  for (const auto& item : entry.items()) {
    const nlohmann::json& value = item.value();
    if (value.is_array() && is_list_of_parts(item.key())) {
      parts[item.key()].assign(value.begin(), value.end());
    } else if (!value.is_null()) {
      parts[item.key()].push_back(value);
    } else if (is_permission_field(item.key())) {
      parts[item.key()].emplace_back(kAnyoneItem);
    }
  }
  return parts;
}

// A contact is the same part whenever it is used.
std::string removal_path(const std::string& field, nlohmann::json part) {
  if (field == "contacts" && part.is_object()) {
    for (const char* key : {"after", "urgent_only"}) part.erase(key);
  }
  return crdt::child_path(kRemovedPartsPath,
                          to_string(crdt::request_id_of({field, json_text(part)})));
}

// Includes the other ways in which a concurrent edit could give the same access back.
std::set<std::string> removals_between(const EntryParts& before, EntryParts after) {
  std::set<std::string> paths;
  for (const auto& [field, parts] : before) {
    if (is_permission_field(field) && has_part(after[field], kAnyoneItem)) continue;
    for (const nlohmann::json& part : parts) {
      if (has_part(after[field], part)) continue;
      if (is_team_list(field) && has_part(after["managers"], part)) continue;
      paths.insert(removal_path(field, part));
      if (is_permission_field(field)) paths.insert(removal_path(field, kAnyoneItem));
      if (is_team_list(field))
        paths.insert({removal_path("managers", part), removal_path("members", part)});
    }
  }
  return paths;
}

// `parts` are those of all values, the latest first. Returns null to leave the field out.
nlohmann::json merged_field(const crdt::Document& document, const std::string& field,
                            const std::vector<nlohmann::json>& parts, std::size_t values) {
  if (field == "deactivated") {
    return std::ranges::min(parts, {}, [](const nlohmann::json& time) {
      return parse_rfc3339(trim(time.is_string() ? time.get<std::string>() : ""));
    });
  }
  std::vector<nlohmann::json> kept;
  std::set<std::string> seen;
  for (const nlohmann::json& part : parts) {
    const std::string path = removal_path(field, part);
    if (document.at(path).empty() && seen.insert(path).second) kept.push_back(part);
  }
  if (is_permission_field(field) && has_part(kept, kAnyoneItem)) return nullptr;
  if (is_list_of_parts(field))
    return field == "keys" && kept.empty() ? nlohmann::json() : nlohmann::json(kept);
  if (field == "operator" && has_part(kept, false)) return false;
  if (!kept.empty()) return kept.front();
  // Each side has replaced what the other one ended with. A policy still needs its steps.
  const bool grants =
      field == "operator" || field == "email" || field == "slack" || field == "team";
  return parts.size() == values && !grants ? parts.front() : nlohmann::json();
}

std::string merged_entry(const crdt::Document& document, std::vector<const crdt::Leaf*> values) {
  std::ranges::sort(values, std::greater(),
                    [](const crdt::Leaf* one) { return std::tie(one->timestamp, one->value); });
  EntryParts all;
  for (const crdt::Leaf* value : values) {
    for (const auto& [field, parts] : parts_of_entry(value->value))
      all[field].insert(all[field].end(), parts.begin(), parts.end());
  }
  nlohmann::json entry = nlohmann::json::object();
  for (const auto& [field, parts] : all) {
    nlohmann::json merged = merged_field(document, field, parts, values.size());
    if (merged.is_null()) continue;
    (field.starts_with(kPermissionFields)
         ? entry["permissions"][field.substr(kPermissionFields.size())]
         : entry[field]) = std::move(merged);
  }
  return json_text(entry);
}

std::uint64_t deletions_of_entry(const crdt::Document& document) {
  std::uint64_t count = 0;
  for (const crdt::Leaf& leaf : document.at(kEntryDeletionsPath))
    count = std::max(count, unpack<std::uint64_t>(leaf.value));
  return count;
}

void keep_latest_removals(crdt::Edit& edit, std::size_t count) {
  std::set<std::pair<crdt::LwwTimestamp, std::string>> votes;
  crdt::for_each_below(edit.document(), kRemovedPartsPath, [&](const auto& path, auto, auto) {
    votes.emplace(edit.document().winner(path)->timestamp, path);
  });
  for (; votes.size() > count; votes.erase(votes.begin())) edit.remove(votes.begin()->second);
}

}  // namespace

std::optional<std::string> read_entry(const crdt::Document& document) {
  const crdt::Leaf* latest = document.winner(kEntryValuePath);
  if (latest == nullptr) return std::nullopt;
  const crdt::Document::Siblings counts = document.at(kEntryDeletionsPath);
  if (counts.size() <= 1 || crdt::injected(crdt::Bug::kEditRestoresAccess)) return latest->value;
  std::vector<const crdt::Leaf*> values;
  for (const crdt::Leaf& value : document.at(kEntryValuePath)) {
    const auto count = std::ranges::find_if(counts, [&](const crdt::Leaf& one) {
      return one.dot.replica == value.dot.replica && one.origin == value.origin;
    });
    if (count == counts.end()) return latest->value;
    if (unpack<std::uint64_t>(count->value) == deletions_of_entry(document))
      values.push_back(&value);
  }
  if (values.empty()) return std::nullopt;
  const auto differs = [&](const crdt::Leaf* one) { return one->value != values.front()->value; };
  return std::ranges::any_of(values, differs) ? merged_entry(document, values)
                                              : values.front()->value;
}

void write_entry(crdt::Edit& edit, std::string json) {
  const crdt::Document& document = edit.document();
  const EntryParts after = parts_of_entry(json);
  std::set<std::string> removals =
      removals_between(parts_of_entry(read_entry(document).value_or("null")), after);
  keep_latest_removals(edit, kEarlierRemovalsKept);
  for (const auto& [field, parts] : after) {
    for (const nlohmann::json& part : parts) {
      const std::string path = removal_path(field, part);
      removals.erase(path);
      if (!document.at(path).empty()) edit.remove(path);
    }
  }
  for (const std::string& path : removals) edit.write(path, "");
  edit.write(kEntryDeletionsPath, pack(deletions_of_entry(document)));
  edit.write(kEntryValuePath, std::move(json));
}

void delete_entry(crdt::Edit& edit) {
  keep_latest_removals(edit, 0);
  edit.write(kEntryDeletionsPath, pack(deletions_of_entry(edit.document()) + 1));
  edit.remove(kEntryValuePath);
}

}  // namespace slack
