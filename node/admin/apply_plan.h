// Works out what a file for `muster apply` changes in the shared configuration.
#pragma once

#include <cstddef>
#include <functional>
#include <memory>
#include <nlohmann/json.hpp>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "crdt/base/result.h"
#include "slack/domain/changes/proposal.h"
#include "slack/domain/oncall/team_news.h"
#include "slack/runtime/hooks/stored_settings.h"
#include "slack/runtime/work/steps.h"

namespace node {

// As compact JSON.
inline constexpr std::size_t kApplyFileBytesMax = 4 << 20;

inline constexpr std::string_view kExpectedNamedEntries =
    "expected an object with a key for each name";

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
  std::set<std::string> listed;   // The keys that the file sets or deletes, changed or not.
  std::vector<std::string> kept;  // The paths of stored keys that the file's sections do not list.
  std::vector<std::string> warnings;
  std::vector<std::string> overwrites;       // The warnings about edits in the console.
  std::vector<std::string> shared_with;      // Those about other teams that use an entry.
  std::vector<std::string> on_call_changes;  // Those about who is on call now.
  std::vector<std::string> unpageable;       // Who can no longer be paged.
  std::vector<slack::oncall::TeamNews> news;
  std::string refusal;  // If not empty, why the cluster cannot use the values now.
  // Set if there is a peer and no refusal. It is valid as long as the PeerView and `stored`.
  std::shared_ptr<slack::changes::Proposal> proposal;
};

class ApplyPlanner {
 public:
  // With `prune`, it deletes what `kept` would list. `stored` and `peer` must outlive it.
  ApplyPlanner(nlohmann::json given, const StoredSettings& stored, bool prune,
               const slack::PeerView* peer);
  ApplyPlanner(const ApplyPlanner&) = delete;
  ApplyPlanner& operator=(const ApplyPlanner&) = delete;

  // They can take several transactions, as long as `stored` keeps its values.
  void add_steps(slack::work::Steps& steps);
  // Whether there is no error and no refusal so far.
  [[nodiscard]] bool is_usable() const { return !error && plan.refusal.empty(); }

  ApplyPlan plan;
  std::optional<crdt::Error> error;  // It starts with the JSON path of an invalid value.

 private:
  // Adds a step that reads the whole file, and that runs only while is_usable().
  void add_stage(slack::work::Steps& steps, std::function<void(slack::work::Steps&)> stage);
  [[nodiscard]] bool admits(const crdt::Result<void>& result);
  void take_renames();
  void plan_section(slack::work::Steps& steps, const slack::SharedKey& shared);
  void plan_key(const std::string& key, const std::string& path, const nlohmann::json& given);
  void plan_unlisted(const slack::SharedKey& family, const nlohmann::json& items);
  void propose();
  void review_section(slack::work::Steps& steps, const slack::SharedKey& shared);

  nlohmann::json file_;
  const StoredSettings& stored_;
  bool prune_;
  std::size_t stage_weight_ = 1;
  slack::ApplyPreview before_;
  slack::ApplyPreview after_;
  std::vector<slack::changes::Rename> renames_;
};

// Runs all steps of an ApplyPlanner.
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
