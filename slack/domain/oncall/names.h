// Follows the names that entries had before they were renamed. See docs/design/changes.md.
//
// Tokens, windows, pages and alerts keep the name under which they were stored, and readers follow
// it. The shared key incident/names/<section>/<name> holds a NameHistory.
#pragma once

#include <array>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "slack/base/json/value_reader.h"
#include "slack/domain/oncall/contacts/room.h"
#include "slack/domain/oncall/service.h"
#include "slack/domain/people/people_list.h"
#include "slack/runtime/feature/documents.h"

namespace slack::oncall {

// Families of shared keys.
using users::kPeopleKeys;
inline constexpr std::string_view kTeamKeys = "incident/teams/";
inline constexpr std::string_view kScheduleKeys = "incident/schedules/";
inline const std::string kScheduleEntries = documents::kShared.key(kScheduleKeys);
inline constexpr std::string_view kPolicyKeys = "incident/policies/";
inline constexpr std::string_view kNameHistoryKeys = "incident/names/";

// A *target* is a name that can be paged. It stands for the first of these that has the name.
inline constexpr std::array kTargetKeys{kPolicyKeys, kScheduleKeys, kServiceKeys};
inline constexpr std::array kRenamableKeys{kTeamKeys, kRoomKeys, kScheduleKeys, kPolicyKeys,
                                           kServiceKeys};
inline constexpr std::size_t kFormerNamesMax = 100;

struct NameHistory {
  std::string now{};               // For a former name: the entry's present one.
  std::vector<std::string> was{};  // For a present name: the earlier ones, the oldest first.
};

[[nodiscard]] NameHistory read_name_history(const ValueReader& root);

// Returns "schedules" for kScheduleKeys, and "alerts" for the key "incident/alerts".
[[nodiscard]] std::string section_of(std::string_view family);
// Returns the family of keys that has the histories of a family's names.
[[nodiscard]] std::string history_keys_of(std::string_view family);
[[nodiscard]] NameHistory history_of(users::SharedReader& reader, std::string_view family,
                                     const std::string& name);
// Like SharedReader::naming(), but it also finds the entries that use a former name.
[[nodiscard]] std::vector<std::string> entries_naming(users::SharedReader& reader,
                                                      std::string_view family,
                                                      std::set<std::string> names);

// Both return `name` unless it is a former name.
[[nodiscard]] std::string present_name(users::SharedReader& reader, std::string_view family,
                                       std::string name);
[[nodiscard]] std::string present_target(users::SharedReader& reader, std::string name);

// See SharedReader::is_concerned().
[[nodiscard]] bool is_concerned_target(users::SharedReader& reader, const std::string& name);

// Takes any of an entry's names. Its documents are stored under the result, which never changes.
[[nodiscard]] std::string first_name(users::SharedReader& reader, std::string_view family,
                                     const std::string& name);

// Some results of one of the functions above, for code that does not read the store.
struct NameMap {
  std::map<std::string, std::string, std::less<>> changed{};

  [[nodiscard]] std::string operator()(std::string_view name) const {
    const auto found = changed.find(name);
    return found == changed.end() ? std::string(name) : found->second;
  }
};

struct Renames {
  NameMap present_target{};
  NameMap present_service{};
  NameMap first_service{};
};

[[nodiscard]] Renames read_renames(users::SharedReader& reader);

// Returns the entry's free-text `name`, or else its present_name().
[[nodiscard]] std::string display_name(users::SharedReader& reader, std::string_view family,
                                       const std::string& name);

}  // namespace slack::oncall
