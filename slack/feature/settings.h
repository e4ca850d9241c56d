// The operator's settings for the Slack app. They should be equal on all peers.
#pragma once

#include <any>
#include <chrono>
#include <cstddef>
#include <list>
#include <set>
#include <string>
#include <vector>

namespace slack {

struct PersonaSettings {
  std::size_t queue_size = 1'000;        // Per workspace.
  std::size_t dead_letter_size = 1'000;  // Per workspace.
  // How often each connected user's profile is read to find missed events.
  std::chrono::seconds sweep_every{900};
  bool allow_private_addresses = false;  // For picture URLs.
};

// A receiver of outgoing webhooks.
struct WebhookEndpoint {
  std::string name;
  std::string url;
  std::vector<std::string> secrets{};  // Decoded. Each signs every request.
  std::vector<std::string> events{};   // Event types or patterns. Empty selects all.
  bool include_private = false;        // Whether it also gets the events of private incidents.

  bool operator==(const WebhookEndpoint&) const = default;
};

// The requests by which a peer shows an outside monitor that it works. Off without a URL.
struct HeartbeatSettings {
  std::string url{};
  std::chrono::seconds every{60};
};

// Single sign-on to the console. It is off without an issuer.
struct OidcSettings {
  std::string issuer{};
  std::string client_id{};
  std::string client_secret{};
  std::string user_claim{};  // The claim that holds a Slack user id, if there is one.
  bool trust_email = false;  // Accepts addresses that the provider does not mark as verified.

  bool operator==(const OidcSettings&) const = default;
};

struct AppSettings {
  // OAuth. Either all three are set, and the peer has a cluster secret, or none is.
  std::string client_id;
  std::string client_secret;
  std::string public_url;  // Without a trailing slash.

  std::string authorize_url = "https://slack.com/oauth/v2/authorize";
  // Ids of the workspaces and organizations that may use the app, or "*" for all. If empty, only
  // the workspace of the configured bot token may install it.
  std::set<std::string> workspaces;
  PersonaSettings personas;
  std::string console_url;  // Where browsers reach the admin listener. Without a trailing slash.
  std::vector<WebhookEndpoint> webhooks;
  OidcSettings oidc{};
  HeartbeatSettings heartbeat{};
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

// A ConfigSection::Setting::adopt that takes all of a feature's settings.
template <class Settings>
void adopt_all(AppSettings& running, const AppSettings& loaded) {
  running.of<Settings>() = loaded.of<Settings>();
}

}  // namespace slack
