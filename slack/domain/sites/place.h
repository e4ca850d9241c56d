// Where this peer runs. A *site* is a group of peers that fail together, such as a region.
// See docs/guides/sites.md.
#pragma once

#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "slack/runtime/feature/settings.h"

namespace slack::sites {

inline constexpr std::string_view kSitesPath = "/sites";

// All of it is empty for a replica that has no listeners.
struct Place {
  std::string site{};
  std::string url{};   // The site's address, without a path. May be empty.
  std::string host{};  // Of the address at which other peers reach this one.
  std::string slack_listen{};
  std::string admin_listen{};

  [[nodiscard]] bool is_known() const { return !admin_listen.empty(); }

  static auto fields(auto& self) {
    return std::tie(self.site, self.url, self.host, self.slack_listen, self.admin_listen);
  }
  bool operator==(const Place&) const = default;
};

// Returns a sentence without its period if two sites have one address, and otherwise "".
[[nodiscard]] std::string clash_between(const std::vector<Place>& places);

// Where browsers reach the console, for a link that must stay the same: the shared address, or
// else that of this peer's site. A link that is used at once comes from addresses.h instead.
[[nodiscard]] const std::string& console_url(const AppSettings& settings);

// Whether other machines can use the URL. The console's default is this peer's own listener.
[[nodiscard]] bool is_public(const AppSettings& settings, std::string_view url);

// Whether a request with this Host header was sent to the URL's server.
[[nodiscard]] bool has_host(std::string_view url, std::string_view host);

}  // namespace slack::sites
