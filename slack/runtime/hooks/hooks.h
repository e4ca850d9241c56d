// What a feature adds to the parts of a peer that all features share. See docs/design/features.md.
//
// Hooks are pure functions. They apply on every peer and in the command line tools, whether or not
// the feature runs there.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "crdt/base/instant.h"
#include "crdt/base/result.h"
#include "slack/base/json/read_value.h"
#include "slack/base/text/shown_time.h"
#include "slack/runtime/hooks/finding.h"

namespace crdt {
class Document;
class Edit;
class ReadView;
}  // namespace crdt

namespace slack {

namespace work {
class Steps;
}  // namespace work

class DocumentReader;
class FeatureContext;

struct AppSettings;
struct ConfigSection;

using ReadDocument = std::function<crdt::Result<crdt::Document>(const std::string& key)>;

// Read access to the state of a running peer.
struct PeerView {
  crdt::WallTime now;
  const AppSettings& settings;
  ZoneLookup utc_offset;
  ReadDocument document;
  std::function<std::vector<std::string>(std::string_view prefix)> document_keys;
  bool has_older_peer = false;  // A member is known to run the previous release (release.h).
  // Returns the names of the cluster's members, this peer's first. May be unset.
  std::function<std::vector<std::string>()> peer_names{};
  DocumentReader* documents = nullptr;  // If set, it has the same documents, and decodes them once.
  FeatureContext* context = nullptr;    // Set for a feature.
  // Set only by `muster check`, whose store is empty. Takes the error about a name that a file does
  // not define, and returns whether a cluster could have it. `family` is empty for any person.
  std::function<bool(std::string_view family, const crdt::Error&)> may_be_stored{};

  [[nodiscard]] bool has_cluster() const { return may_be_stored == nullptr; }
};

struct StoredSetting;
using StoredSettings = std::map<std::string, StoredSetting, std::less<>>;  // By config key.

// The shared keys as `muster apply` would leave them.
struct ApplyPreview {
  const nlohmann::json& file;
  std::map<std::string, std::string, std::less<>> values{};  // JSON text by key.
  const PeerView* peer = nullptr;                            // Null if there is no running peer.
  const StoredSettings* stored = nullptr;  // If set, it has the keys that `values` lacks.
  // If set, the change concerns only these keys, so reviews skip the other entries.
  std::optional<std::set<std::string>> concerned{};

  // Returns "null" for a key that is not set.
  [[nodiscard]] std::string_view value(std::string_view key) const;
  // Returns the rest of each key that is set and has the prefix, in order.
  [[nodiscard]] std::vector<std::string> names(std::string_view prefix) const;
  // Returns null unless the key's value comes from `stored`.
  [[nodiscard]] const StoredSetting* unchanged(std::string_view key) const;
};

// A change to one key of a family. A missing value is null.
struct SettingEdit {
  std::string_view family;
  const std::string& name;
  const nlohmann::json& before;
  const nlohmann::json& after;
};

using AuthorizeEdit = std::function<crdt::Result<void>(const SettingEdit&)>;

// A replicated configuration key, or a family of named ones.
struct SharedKey {
  std::string_view key;  // A family's ends with '/', and the name follows.
  // Checks a value before it is stored. `name` is empty outside a family. An error starts with the
  // JSON path of the invalid value.
  crdt::Result<void> (*validate)(std::string_view name, std::string_view json) = nullptr;
  // Reads a stored value as the feature does, so that `doctor` can report what is skipped. Unset
  // if the feature reports that itself.
  ReadValue read{};
  // Rewrites input, before it is checked, to the equivalent form that is stored.
  void (*respell)(nlohmann::json& value) = nullptr;
  std::string_view section{};  // Its key in a file for `muster apply`, if it has one.
  std::size_t count_max = 0;   // Of a family's keys.
  // Adds warnings about valid values that will not work as intended, at once or in further steps.
  void (*review)(work::Steps&, const ApplyPreview&, std::vector<std::string>& warnings) = nullptr;
  // Refuses valid values that the cluster cannot use in its present state. REQUIRES `peer`.
  crdt::Result<void> (*admit)(const ApplyPreview&) = nullptr;
  bool is_private = false;  // Only operators can read it.
  // Concurrent values are merged, and taking access away wins. See shared_entry.h.
  bool is_merged = false;
  // Whether the text under this key of an object must not appear in the plan of an apply.
  bool (*is_secret)(std::string_view key) = nullptr;
  // Rewrites the people that a section of a file names, before it is checked. REQUIRES `peer`.
  crdt::Result<void> (*resolve)(const ApplyPreview&, const std::string& path,
                                nlohmann::json& section) = nullptr;
  // Lets a person who is not an operator change a family's key. Unset if only operators may.
  // The result serves all edits of one file.
  AuthorizeEdit (*authorize)(const PeerView&, const std::string& user) = nullptr;

  [[nodiscard]] bool is_family() const { return key.ends_with('/'); }
  [[nodiscard]] bool covers(std::string_view other) const {
    return is_family() ? other.starts_with(key) : other == key;
  }
};

// Documents with a channel's content, which `muster forget --channel` removes.
struct PurgeRule {
  std::string_view key_prefix;
  // Returns the keys of the channel's documents. They start with `key_prefix`, and need not exist.
  // A channel such as "C1~2" selects one of its incidents.
  crdt::Result<std::vector<std::string>> (*documents)(crdt::ReadView&,
                                                      const std::string& installation,
                                                      const std::string& channel) = nullptr;
  // Returns the time of the newest content that `purge` could remove.
  std::optional<crdt::WallTime> (*newest)(const crdt::Document&) = nullptr;
  // Removes the content from before a time, and returns the number of tasks in it. It runs again
  // whenever the document changes.
  std::size_t (*purge)(crdt::Edit&, crdt::WallTime before) = nullptr;
};

// A check of `muster doctor`.
struct HealthCheck {
  std::string_view path;  // An admin route to GET.
  // The peer may run another release, so `response` can be any object.
  Findings (*check)(const nlohmann::json& response) = nullptr;
  bool is_paged = false;  // The response's "next" goes into "after", which is added to a query.

  // If the request fails, `get` returns null or the reason as a string. That is a problem too.
  [[nodiscard]] Findings run(const std::function<nlohmann::json(const std::string&)>& get) const;
  // One round of run(). Returns the target of the next request, or "" if there is none.
  [[nodiscard]] std::string take(const nlohmann::json& response, Findings& all) const;
};

// A HealthCheck::check for a route that lists {code, message, remedy, urgent} under "warnings".
[[nodiscard]] Findings listed_warnings(const nlohmann::json& response);
// Returns one item of that list.
[[nodiscard]] nlohmann::json warning_of(const Finding& finding);

struct Hooks {
  std::vector<SharedKey> shared_keys{};
  std::vector<const ConfigSection*> config_sections{};  // See settings_table.h.
  std::vector<PurgeRule> purge_rules{};
  std::vector<HealthCheck> health_checks{};
  std::size_t requests_max = 0;  // Concurrent HTTP requests to other servers than Slack.

  void add(const Hooks& other);
  // Returns nullptr if no feature lists the shared key.
  [[nodiscard]] const SharedKey* find(std::string_view key) const;
  [[nodiscard]] bool reads(std::string_view key) const { return find(key) != nullptr; }
  [[nodiscard]] bool is_private(std::string_view key) const;
  [[nodiscard]] nlohmann::json respelled(std::string_view key, nlohmann::json value) const;
  // Checks the value of a shared key. Accepts any value for a key that no feature lists.
  [[nodiscard]] crdt::Result<void> validate(std::string_view key, std::string_view json) const;
  // Returns the parts of a shared key's value that are skipped or look mistaken.
  [[nodiscard]] ValueReview review_of(std::string_view key, std::string_view json) const;
  // Returns nullptr if no rule covers the document.
  [[nodiscard]] const PurgeRule* purge_rule(std::string_view document_key) const;
};

// Makes a SharedKey::review of a function that needs no steps.
template <auto kReview>
void in_one_step(work::Steps&, const ApplyPreview& preview, std::vector<std::string>& warnings) {
  kReview(preview, warnings);
}

// Turns the result of a parser into that of SharedKey::validate.
template <class T>
[[nodiscard]] crdt::Result<void> error_of(const crdt::Result<T>& parsed) {
  if (!parsed) return parsed.error();
  return {};
}

}  // namespace slack
