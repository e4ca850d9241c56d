// The operator's settings for the app and its features. They should be equal on all peers.
#pragma once

#include <any>
#include <list>
#include <set>
#include <string>

namespace slack {

struct AppSettings {
  bool has_slack = true;            // The setting slack.enabled.
  bool serves_status_page = false;  // Whether status.listen is set.
  // OAuth. Either all three are set, and the peer has a cluster secret, or none is.
  std::string client_id;
  std::string client_secret;
  std::string public_url;  // Without a trailing slash.

  std::string authorize_url = "https://slack.com/oauth/v2/authorize";
  // Ids of the workspaces and organizations that may use the app, or "*" for all. If empty, only
  // the workspace of the configured bot token may install it.
  std::set<std::string> workspaces;
  std::string console_url;  // Where browsers reach the admin listener. Without a trailing slash.
  std::list<std::any> by_feature{};  // Use of().

  // The settings of one feature, which defines their type. They start as a default `Settings`.
  // References stay valid when other types are added.
  template <class Settings>
  [[nodiscard]] const Settings& of() const {
    static const Settings kDefault{};
    for (const std::any& one : by_feature) {
      if (const auto* found = std::any_cast<Settings>(&one)) return *found;
    }
    return kDefault;
  }
  template <class Settings>
  [[nodiscard]] Settings& of() {
    for (std::any& one : by_feature) {
      if (auto* found = std::any_cast<Settings>(&one)) return *found;
    }
    return by_feature.emplace_back().emplace<Settings>();
  }

  [[nodiscard]] bool oauth() const { return !client_id.empty(); }
  [[nodiscard]] bool lists(const std::string& team, const std::string& enterprise) const {
    return workspaces.contains("*") || workspaces.contains(team) || workspaces.contains(enterprise);
  }
};

}  // namespace slack
