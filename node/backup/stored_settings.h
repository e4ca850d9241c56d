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

}  // namespace node
