// How the cluster stores forms (sections.h).
//
// A section has one *part* at the path NAME, and one at NAME:KEY for each separate key. A part is
// a JSON object that is sealed with the cluster secret. Of a part's concurrent values:
//
// 1. An empty value is a removal, and wins. At the path NAME, it removes the whole section.
// 2. The longest retention wins.
// 3. Otherwise the later one wins.
#pragma once

#include <memory>
#include <optional>
#include <set>

#include "crdt/document/edit.h"
#include "crdt/repository/read_view.h"
#include "gossip/protocol/config.h"
#include "node/admin/settings/sections.h"
#include "slack/domain/oncall/contacts/provider_settings.h"
#include "slack/workspace/feature/vault.h"

namespace node {

struct StoredSection {
  nlohmann::json form{};  // What this peer can decrypt. Null if the section is not set.
  bool is_readable = true;
  std::string set_by{};
  std::string problem{};  // Ends the sentence "The cluster's settings for NAME".
};

// Includes removed sections, but none that only a later release knows.
[[nodiscard]] std::vector<ConfigSection> stored_sections(const crdt::Document& document);

// Needs no secret.
[[nodiscard]] bool is_stored_section_set(const crdt::Document& document,
                                         const ConfigSection& section);

[[nodiscard]] StoredSection read_stored_section(const crdt::Document& document,
                                                const ConfigSection& section,
                                                const slack::Vault& vault);

// Writes the parts that differ from `form`, are in conflict, or have a key of `given`.
[[nodiscard]] crdt::Result<void> write_stored_section(crdt::Edit& edit,
                                                      const ConfigSection& section,
                                                      const nlohmann::json& form,
                                                      const nlohmann::json& given,
                                                      const slack::Vault& vault);
// Writes nothing if there is nothing to remove.
void remove_stored_section(crdt::Edit& edit, const ConfigSection& section);

// A replica has its own in ReplicaConfig::app.
struct SharedSettings {
  SettingForms forms{};
  std::map<std::string, std::string> problems{};  // See StoredSection::problem.
  std::set<std::string> unreadable{};             // Sections, and the keys of corrupt documents.

  [[nodiscard]] slack::oncall::SharedProviders providers() const;
  // Returns 0 if the cluster has none, and nothing if this peer cannot read it.
  [[nodiscard]] std::optional<std::int64_t> retention_days() const;
};

// Follows a store's settings. While a section cannot be read, its earlier form stays.
class SharedSettingsReader {
 public:
  // Returns whether it has replaced current(). Cheap if the settings are unchanged.
  bool update(crdt::ReadView& repository, const gossip::Config& keys);
  // Call it when a cluster secret arrives.
  void read_again() {
    checked_at_.reset();
    versions_ = {};
  }

  [[nodiscard]] const std::shared_ptr<const SharedSettings>& current() const { return current_; }

 private:
  std::shared_ptr<const SharedSettings> current_ = std::make_shared<SharedSettings>();
  std::optional<std::uint64_t> checked_at_;  // The end of the log.
  std::array<crdt::VersionVector, kSettingsDocuments.size()> versions_;
};

// Returns the forms of `next`, and those of `earlier` that `next` could not read.
[[nodiscard]] SettingForms forms_after(const SettingForms& earlier, const SharedSettings& next);

}  // namespace node
