// Works out what a file for `muster apply` changes in the shared configuration.
#pragma once

#include <cstddef>
#include <memory>
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "crdt/base/result.h"
#include "slack/domain/changes/proposal.h"
#include "slack/domain/oncall/team_news.h"
#include "slack/runtime/hooks/stored_settings.h"

namespace node {

// As compact JSON.
inline constexpr std::size_t kApplyFileBytesMax = 4 << 20;
inline constexpr std::size_t kConsoleApplyBytesMax = 120 << 10;

using slack::StoredSetting;
using slack::StoredSettings;

struct PlannedChange {
  std::string key;
  std::string path;       // Its place in the file, such as "$.models.added".
  nlohmann::json before;  // Null if the key is new.
  nlohmann::json after;   // Null if the key is deleted.
};

struct ApplyPlan {
  std::vector<PlannedChange> changes;
  std::vector<std::string> kept;  // The paths of stored keys that the file's sections do not list.
  std::vector<std::string> warnings;
  std::vector<std::string> overwrites;       // The warnings about edits in the console.
  std::vector<std::string> shared_with;      // Those about other teams that use an entry.
  std::vector<std::string> on_call_changes;  // Those about who is on call now.
  std::vector<slack::oncall::TeamNews> news;
  std::string refusal;  // If not empty, why the cluster cannot use the values now.
  // Set if there is a peer and no refusal. It is valid as long as the PeerView and `stored`.
  std::shared_ptr<slack::changes::Proposal> proposal;
};

// Returns the changes, or an error that starts with the JSON path of an invalid value. With
// `prune`, it deletes what `kept` would list.
[[nodiscard]] crdt::Result<ApplyPlan> plan_apply(const nlohmann::json& given,
                                                 const StoredSettings& stored, bool prune,
                                                 const slack::PeerView* peer = nullptr);

// Returns the file that sets only this key, or deletes it if `value` is null. Returns null if no
// section has the key.
[[nodiscard]] nlohmann::json file_with_setting(const std::string& key, const nlohmann::json& value);

// Returns a value for `muster config set` with its people and local times as an apply would store
// them. Returns it unchanged if it names someone unknown. REQUIRES the key of a named entry.
[[nodiscard]] nlohmann::json resolved_setting(const std::string& key, const nlohmann::json& value,
                                              const StoredSettings& stored,
                                              const slack::PeerView& peer);

// Returns the stored keys that belong to the sections of a file.
[[nodiscard]] StoredSettings stored_sections(const nlohmann::json& file,
                                             const StoredSettings& stored);
// Returns only those that the file itself lists.
[[nodiscard]] StoredSettings stored_entries(const nlohmann::json& file,
                                            const StoredSettings& stored);
// Refuses a file unless `user`, who is not an operator, may change all that it lists.
[[nodiscard]] crdt::Result<void> authorize_file(const nlohmann::json& file,
                                                const StoredSettings& stored,
                                                const slack::PeerView& peer,
                                                const std::string& user);
// Returns a hash of the values, which is equal on peers that agree.
[[nodiscard]] std::string settings_version(const StoredSettings& stored);

// Returns {path, before, after} for each value that differs, descending into objects.
[[nodiscard]] nlohmann::json differences(const PlannedChange& change);

}  // namespace node
