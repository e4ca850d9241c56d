// The section "webhooks" of a peer's configuration.
#pragma once

#include <string>
#include <vector>

namespace slack {

// A receiver of outgoing webhooks.
struct WebhookEndpoint {
  std::string name;
  std::string url;
  std::vector<std::string> secrets{};  // Decoded. Each signs every request.
  std::vector<std::string> events{};   // Event types or patterns. Empty selects all.
  bool include_private = false;        // Whether it also gets the events of private incidents.

  bool operator==(const WebhookEndpoint&) const = default;
};

using WebhookEndpoints = std::vector<WebhookEndpoint>;

}  // namespace slack
