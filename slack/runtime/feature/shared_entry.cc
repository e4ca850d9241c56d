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
#include "crdt/types/mv_register.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/calendar.h"
#include "slack/runtime/feature/long_value.h"
#include "slack/runtime/feature/packed.h"

namespace slack {
namespace {

constexpr std::string_view kEntryValuePath = "value";
constexpr std::string_view kEntryDeletionsPath = "deletions";
constexpr std::string_view kRemovedPartsPath = "removed";
constexpr std::string_view kEntryEndsPath = "ended";
constexpr std::string_view kCarriedValuesPath = "carried";
constexpr std::string_view kStatementsPath = "stated";
constexpr const char* kStatedDeletion = "deleted";  // Unlike a restatement, these two are not JSON.
constexpr const char* kStatedFinalDeletion = "gone";
constexpr const char* kEndedByMove = "moved";
constexpr const char* kEndedByDeletion = "deleted";
constexpr std::uint64_t kEntryEndsKept = 100;
constexpr std::size_t kEarlierRemovalsKept = 500;
constexpr std::string_view kPermissionFields = "permissions.";
constexpr const char* kAnyoneItem = "anyone";

using EntryParts = std::map<std::string, std::vector<nlohmann::json>>;  // By field.

using HasVote = std::function<bool(const std::string& path)>;

bool is_permission_field(std::string_view field) {
  return field == "publishers" || field.starts_with(kPermissionFields);
}

bool is_team_list(std::string_view field) { return field == "managers" || field == "members"; }

bool is_list_of_parts(std::string_view field) {
  return is_permission_field(field) || is_team_list(field) || field == "contacts" ||
         field == "keys";
}

bool is_granting_field(std::string_view field) {
  return field == "operator" || field == "email" || field == "slack" || field == "team";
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
nlohmann::json merged_field(const HasVote& has_vote, const std::string& field,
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
    if (!has_vote(path) && seen.insert(path).second) kept.push_back(part);
  }
  if (is_permission_field(field) && has_part(kept, kAnyoneItem)) return nullptr;
  if (is_list_of_parts(field))
    return field == "keys" && kept.empty() ? nlohmann::json() : nlohmann::json(kept);
  if (field == "operator" && has_part(kept, false)) return false;
  if (!kept.empty()) return kept.front();
  // Each side has replaced what the other one ended with. A policy still needs its steps.
  return parts.size() == values && !is_granting_field(field) ? parts.front() : nlohmann::json();
}

void sort_latest_first(std::vector<const crdt::Leaf*>& values) {
  std::ranges::sort(values, std::greater(),
                    [](const crdt::Leaf* one) { return std::tie(one->timestamp, one->value); });
}

std::string merged_entry(const HasVote& has_vote, const std::vector<const crdt::Leaf*>& values) {
  EntryParts all;
  for (const crdt::Leaf* value : values) {
    for (const auto& [field, parts] : parts_of_entry(value->value))
      all[field].insert(all[field].end(), parts.begin(), parts.end());
  }
  nlohmann::json entry = nlohmann::json::object();
  for (const auto& [field, parts] : all) {
    nlohmann::json merged = merged_field(has_vote, field, parts, values.size());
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

// `former` is the edit's document, or another one whose value and votes it takes over.
void replace_entry(crdt::Edit& edit, const crdt::Document& former, std::string json) {
  const crdt::Document& document = edit.document();
  const EntryParts after = parts_of_entry(json);
  std::set<std::string> removals =
      removals_between(parts_of_entry(read_entry(document).value_or("null")), after);
  if (&former != &document) {
    removals.merge(removals_between(parts_of_entry(read_entry(former).value_or("null")), after));
    crdt::for_each_below(former, kRemovedPartsPath,
                         [&](const auto& path, auto, auto) { removals.emplace(path); });
  }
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
  withdraw_statements(edit);
}

std::string entry_end_path(std::uint64_t count) {
  return crdt::child_path(kEntryEndsPath, std::to_string(count));
}

void end_entry(crdt::Edit& edit, const char* how) {
  const std::uint64_t count = deletions_of_entry(edit.document()) + 1;
  keep_latest_removals(edit, 0);
  if (count > kEntryEndsKept) edit.remove(entry_end_path(count - kEntryEndsKept));
  if (read_entry(edit.document())) edit.write(entry_end_path(count), how);
  edit.write(kEntryDeletionsPath, pack(count));
  edit.remove(kEntryValuePath);
  withdraw_statements(edit);
}

// Returns nothing for a value that an earlier release has stored.
std::optional<std::uint64_t> deletions_before(const crdt::Document& document,
                                              const crdt::Leaf& value) {
  for (const crdt::Leaf& count : document.at(kEntryDeletionsPath)) {
    if (count.dot.replica == value.dot.replica && count.origin == value.origin)
      return unpack<std::uint64_t>(count.value);
  }
  return std::nullopt;
}

bool has_ended_by(const crdt::Document& document, std::string_view path, std::string_view how) {
  return std::ranges::any_of(document.at(path),
                             [&](const crdt::Leaf& one) { return one.value == how; });
}

// Returns their paths.
std::vector<std::string> late_deletions(const crdt::Document& document) {
  std::vector<std::string> paths;
  crdt::for_each_below(document, kEntryEndsPath, [&](const auto& path, auto, auto) {
    if (has_ended_by(document, path, kEndedByMove) &&
        has_ended_by(document, path, kEndedByDeletion))
      paths.emplace_back(path);
  });
  return paths;
}

std::vector<const crdt::Leaf*> late_values(const crdt::Document& document) {
  std::vector<const crdt::Leaf*> values;
  for (const crdt::Leaf& value : document.at(kEntryValuePath)) {
    const auto count = deletions_before(document, value);
    if (count && has_ended_by(document, entry_end_path(*count + 1), kEndedByMove))
      values.push_back(&value);
  }
  sort_latest_first(values);
  return values;
}

std::string hash_of_values(const std::vector<const crdt::Leaf*>& values) {
  std::string all;
  for (const crdt::Leaf* one : values) all += one->value;
  return to_string(crdt::request_id_of({all}));
}

// Disregards the statements.
std::optional<std::string> written_value(const crdt::Document& document) {
  const crdt::Leaf* latest = document.winner(kEntryValuePath);
  if (latest == nullptr) return std::nullopt;
  const crdt::Document::Siblings counts = document.at(kEntryDeletionsPath);
  if (counts.size() <= 1 || crdt::injected(crdt::Bug::kEditRestoresAccess))
    return whole_value(document, *latest);
  std::vector<const crdt::Leaf*> values;
  for (const crdt::Leaf& value : document.at(kEntryValuePath)) {
    const auto count = deletions_before(document, value);
    if (!count) return latest->value;
    if (*count == deletions_of_entry(document)) values.push_back(&value);
  }
  if (values.empty()) return std::nullopt;
  const auto differs = [&](const crdt::Leaf* one) { return one->value != values.front()->value; };
  if (std::ranges::none_of(values, differs)) return values.front()->value;
  sort_latest_first(values);
  return merged_entry([&](const std::string& path) { return !document.at(path).empty(); }, values);
}

bool is_stated_deletion(const crdt::Leaf& statement) {
  return statement.value == kStatedDeletion || statement.value == kStatedFinalDeletion;
}

// Returns null unless a statement is later than every value.
const crdt::Leaf* latest_statement(const crdt::Document& document) {
  const crdt::Leaf* statement = document.winner(kStatementsPath);
  if (statement == nullptr) return nullptr;
  const crdt::Leaf* value = document.winner(kEntryValuePath);
  return value == nullptr || value->timestamp < statement->timestamp ? statement : nullptr;
}

bool gives_access_back(const std::optional<std::string>& written, std::string_view restated) {
  EntryParts has = parts_of_entry(written.value_or("null"));
  EntryParts asks = parts_of_entry(restated);
  if (has.contains("deactivated") && has["deactivated"] != asks["deactivated"]) return true;
  std::erase_if(asks, [&](const auto& entry) {
    const auto& [field, parts] = entry;
    if (field == "team" && !written) return true;  // The team has not lost it to anyone.
    return !is_list_of_parts(field) && (!is_granting_field(field) || has_part(parts, false));
  });
  return !removals_between(asks, std::move(has)).empty();
}

// Release 0.6.0 states no deletion, and leaves in place the restatements that it has seen.
bool may_restate(const crdt::Document& document, const std::optional<std::string>& written,
                 std::string_view restated) {
  if (!written && (!has_ended_by(document, kStatementsPath, kStatedDeletion) ||
                   has_ended_by(document, kStatementsPath, kStatedFinalDeletion)))
    return false;
  return document.at(kEntryDeletionsPath).empty() || !gives_access_back(written, restated);
}

}  // namespace

std::optional<std::string> read_entry(const crdt::Document& document) {
  const crdt::Leaf* statement = latest_statement(document);
  if (statement != nullptr && is_stated_deletion(*statement)) return std::nullopt;
  std::optional<std::string> written = written_value(document);
  if (statement == nullptr) return written;
  std::string restated = whole_value(document, *statement);
  if (restated == written || !may_restate(document, written, restated)) return written;
  return restated;
}

std::vector<const crdt::Leaf*> entry_values(const crdt::Document& document) {
  std::vector<const crdt::Leaf*> values =
      crdt::MvRegister(std::string(kEntryValuePath)).values(document);
  const crdt::Leaf* statement = latest_statement(document);
  if (statement != nullptr && !is_stated_deletion(*statement) &&
      whole_value(document, *statement) != written_value(document))
    values.insert(values.begin(), statement);
  return values;
}

// Up to release 0.4.0, a deletion left no leaf.
bool has_had_value(const crdt::Document& document) {
  const std::size_t statements = document.at(kStatementsPath).size();
  return statements == 0 ? !document.empty() : document.leaf_count() > statements;
}

void write_entry(crdt::Edit& edit, std::string json) {
  replace_entry(edit, edit.document(), std::move(json));
}

void delete_entry(crdt::Edit& edit) { end_entry(edit, kEndedByDeletion); }

void restate_entry(crdt::Edit& edit) {
  edit.write(kStatementsPath, write_value_parts(edit, read_entry(edit.document()).value()));
  // may_restate() needs the deletions that an earlier restatement has undone.
  for (const crdt::Leaf& statement : edit.document().at(kStatementsPath)) {
    if (is_stated_deletion(statement)) edit.keep(statement.dot);
  }
}

void state_deletion(crdt::Edit& edit, bool is_final) {
  is_final |= has_ended_by(edit.document(), kStatementsPath, kStatedFinalDeletion);
  edit.write(kStatementsPath, is_final ? kStatedFinalDeletion : kStatedDeletion);
}

void withdraw_statements(crdt::Edit& edit) {
  if (!edit.document().at(kStatementsPath).empty()) edit.remove(kStatementsPath);
}

void move_entry_out(crdt::Edit& edit) {
  end_entry(edit, kEndedByMove);
  state_deletion(edit, /*is_final=*/true);
}

void move_entry_in(crdt::Edit& edit, const crdt::Document& former, std::string json) {
  replace_entry(edit, former, std::move(json));
}

bool has_late_changes(const crdt::Document& former) {
  if (!late_deletions(former).empty()) return true;
  const std::vector<const crdt::Leaf*> values = late_values(former);
  const crdt::Leaf* carried = former.winner(kCarriedValuesPath);
  return !values.empty() && (carried == nullptr || carried->value != hash_of_values(values));
}

bool carry_late_changes(crdt::Edit& edit, const crdt::Document& former) {
  if (!late_deletions(former).empty()) {
    delete_entry(edit);
    return true;
  }
  const HasVote has_vote = [&](const std::string& path) {
    return !former.at(path).empty() || !edit.document().at(path).empty();
  };
  crdt::Leaf present;
  present.value = read_entry(edit.document()).value();
  std::vector<const crdt::Leaf*> values = late_values(former);
  values.insert(values.begin(), &present);
  std::string json = merged_entry(has_vote, values);
  EntryParts merged = parts_of_entry(json);
  bool is_whole = json.size() <= crdt::kValueBytesMax;
  if (!is_whole) json = merged_entry(has_vote, {&present});
  for (const crdt::Leaf* value : values) {
    for (const auto& [field, parts] : parts_of_entry(value->value)) {
      is_whole &= is_list_of_parts(field) || merged[field] == parts ||
                  has_vote(removal_path(field, parts.front()));
    }
  }
  replace_entry(edit, former, std::move(json));
  return is_whole;
}

void settle_late_changes(crdt::Edit& edit, bool is_whole) {
  const crdt::Document& document = edit.document();
  for (const std::string& path : late_deletions(document)) edit.write(path, kEndedByDeletion);
  const std::vector<const crdt::Leaf*> values = late_values(document);
  if (values.empty()) return;
  if (!is_whole) return edit.write(kCarriedValuesPath, hash_of_values(values));
  keep_latest_removals(edit, 0);
  edit.remove(kEntryValuePath);
}

}  // namespace slack
