// The manifest from which Slack creates the app, derived from the features of this release.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string>

namespace slack {

struct AppManifestOptions {
  std::string public_url;  // Without a trailing slash. With Socket Mode, only OAuth needs it.
  std::string name = "Muster";
  std::string incident_command = "/ir";
  bool token_rotation = false;
  bool organization = false;  // Allows installation across an Enterprise Grid organization.
  bool socket_mode = false;
};

[[nodiscard]] nlohmann::json app_manifest(const AppManifestOptions& options);

}  // namespace slack
