// A change of the configuration that is valid, and not stored yet. See docs/design/changes.md.
#pragma once

#include <nlohmann/json.hpp>
#include <set>
#include <vector>

#include "slack/domain/changes/renames.h"
#include "slack/domain/oncall/references.h"

namespace slack::changes {

struct Proposal {
  // The previews' peer must outlive it.
  Proposal(const ApplyPreview& stored, const ApplyPreview& planned, std::vector<Rename> renamed);
  Proposal(const Proposal&) = delete;
  Proposal& operator=(const Proposal&) = delete;

  [[nodiscard]] bool is_in_file(const EntryId& entry) const;
  // Returns the entry under the name that it had before the change.
  [[nodiscard]] EntryId before_renames(EntryId entry) const;

  nlohmann::json file;
  ApplyPreview old_values;
  ApplyPreview new_values;
  oncall::OnCallSetup before{old_values};
  oncall::OnCallSetup after{new_values};
  std::vector<Rename> renames;
  // A renamed entry is among the created ones, and not among the deleted ones.
  std::set<EntryId> created;
  std::set<EntryId> updated;
  std::set<EntryId> deleted;
  std::vector<oncall::Reference> references;  // After the change, in the entries that it concerns.
};

}  // namespace slack::changes
