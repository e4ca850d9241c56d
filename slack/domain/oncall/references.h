// The table of what refers to what. `muster apply`, the console, `muster doctor` and the limits on
// managers all use it. See docs/design/changes.md.
#pragma once

#include <chrono>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "slack/domain/oncall/setup.h"
#include "slack/runtime/hooks/finding.h"

namespace slack::oncall {

// An entry of a section, or a section without entries.
struct EntryId {
  std::string_view family;  // A static string.
  std::string name{};

  [[nodiscard]] std::string key() const { return std::string(family) + name; }
  [[nodiscard]] std::string path() const;  // "$.policies.web"
  [[nodiscard]] std::string noun() const;  // "policy"
  [[nodiscard]] std::string text() const;  // "the policy web"
  auto operator<=>(const EntryId&) const = default;
};

// Returns nothing for a key that neither has references nor can be referred to.
[[nodiscard]] std::optional<EntryId> entry_at(std::string_view key);

// A row of the table.
struct ReferenceKind {
  // When an operator's change is refused for leaving the name without an entry.
  enum class Required { kNever, kInFile, kInPrivateRule, kAlways };

  std::string_view from;
  std::string_view path;  // Keys, separated by slashes. "*" is any key. Lists need no mention.
  std::string_view to;    // kPolicyKeys stands for a target.
  Required required = Required::kNever;
  std::string_view code{};  // Of the finding for a missing entry, if that is a problem.
};

// A place in the configuration that names an entry.
struct Reference {
  const ReferenceKind* kind = nullptr;
  EntryId from;
  std::string path;  // "$.policies.web.steps[0].notify[1].schedule"
  std::string name;
  bool is_in_private_rule = false;

  [[nodiscard]] bool is_target() const { return kind->to == kPolicyKeys; }
  [[nodiscard]] EntryId named() const { return {kind->to, name}; }
  // Returns "the policy web", "alerts.rules[2]" or "safeguards.fallback".
  [[nodiscard]] std::string holder() const;
  // Returns the entry that it leads to, also through a former name.
  [[nodiscard]] std::optional<EntryId> resolve(users::SharedReader& reader) const;
};

// Visits the references in an entry's value, each with the JSON value that has its name.
void for_each_reference(const EntryId& entry, nlohmann::json& value,
                        const std::function<void(Reference, nlohmann::json&)>& visit);
// Leaves out those of the entries that a change does not concern.
[[nodiscard]] std::vector<Reference> all_references(users::SharedReader& reader);
// Returns the references in the entry.
[[nodiscard]] std::vector<Reference> references_in(users::SharedReader& reader,
                                                   const EntryId& entry);
// Returns the entries of all families that have a reference to the entry.
[[nodiscard]] std::set<EntryId> users_of(users::SharedReader& reader, const EntryId& entry);
// all_references(), with a step for each entry.
void visit_references(work::Steps& steps, users::SharedReader& reader,
                      const std::function<void(const Reference&)>& visit);
// OnCallSetup::named_people(), with a step for each entry.
void add_named_people(work::Steps& steps, OnCallSetup& setup, std::set<std::string>& named);

// Something outside the configuration that depends on an entry.
struct StoredUse {
  EntryId entry;
  std::string_view noun;
  std::string name{};  // Empty if such things are only counted.
};

// documents::kMailedNames has a leaf for each name by which a recipient of the mailbox's mail has
// selected a service, or would have if it existed. The value is the packed time of such a message.
inline constexpr std::chrono::days kMailedNameLifetime{30};

// Returns those names that have not expired.
[[nodiscard]] std::set<std::string> mailed_names(users::SharedReader& reader);
// Returns the mailbox's login in lower case, without a domain.
[[nodiscard]] std::string mailbox_own_name(const AppSettings& settings);

// Returns the valid tokens, the maintenance windows that have not ended, the mailbox and its
// recent recipients.
[[nodiscard]] std::vector<StoredUse> stored_uses_of_services(users::SharedReader& reader);
// Returns the overrides and the open swaps that have not ended, for their schedules and people.
[[nodiscard]] std::vector<StoredUse> stored_uses_of_schedules(OnCallSetup& setup);

// Reports the names that have no entry, except targets, which alerts::review_routes() follows
// further. Also reports the edits that have lost to a concurrent deletion or rename.
[[nodiscard]] Findings review_references(users::SharedReader& reader);
// The same in steps, which append to `findings`. The arguments must outlive them.
void review_references(work::Steps& steps, users::SharedReader& reader, Findings& findings);

}  // namespace slack::oncall
