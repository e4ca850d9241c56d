// Reads the applied settings out of a backup, without restoring it.
#pragma once

#include <string>

#include "node/admin/apply_plan.h"
#include "node/os/named_file.h"

namespace node {

struct SettingsInBackup {
  std::string made_at;
  StoredSettings settings;
};

// Verifies the whole file, and keeps only the settings in memory.
[[nodiscard]] crdt::Result<SettingsInBackup> read_settings_in_backup(const NamedFile& file);

// Returns the text of a rehearsal's copy for the weeks from `now`. See node/admin/rehearsal.h.
[[nodiscard]] crdt::Result<std::string> rehearsal_copy_of_backup(const NamedFile& file,
                                                                 nlohmann::json on_top, bool prune,
                                                                 crdt::WallTime now);

}  // namespace node
