// Follows the OAuth flow as a browser does. It connects only to loopback: the caller chooses the
// peers that stand for the app's public URL.
#pragma once

#include <cstdint>
#include <functional>
#include <string>

#include "crdt/base/result.h"
#include "node/net/http_client.h"

namespace node::cli {

inline constexpr const char* kInstallLink = "/slack/install";
inline constexpr const char* kPersonaLink = "/slack/install?for=persona";

struct ConsentRoute {
  std::uint16_t link_port = 0;      // The peer that serves the link.
  std::uint16_t callback_port = 0;  // The peer that Slack's redirect reaches.
  std::string link = kPersonaLink;
};

// Presses Allow on Slack's page at `target`, and returns Slack's redirect.
using AllowConsent =
    std::function<crdt::Result<HttpAnswer>(HttpClient& slack, const std::string& target)>;

// An error names the step that failed and quotes its response.
[[nodiscard]] crdt::Result<void> follow_consent_flow(const ConsentRoute& route,
                                                     const AllowConsent& allow);

}  // namespace node::cli
