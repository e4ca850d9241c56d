// `muster personas export`: writes a workspace's users.json, optionally with its pictures.
#pragma once

#include <string>

#include "node/cli/common/admin_client.h"

namespace node::cli {

struct PersonaExport {
  AdminOptions admin;
  std::string team;
  std::string file = "-";  // Standard output.
  std::string folder;      // If set, receives the layout of users_folder.h instead of `file`.
  bool json = false;       // The format of the summary.
};

// Returns the exit code. Never replaces a file.
[[nodiscard]] int export_personas(const PersonaExport& options);

}  // namespace node::cli
