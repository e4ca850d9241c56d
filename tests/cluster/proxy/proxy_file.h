// Adapts the proxy files of node/deploy to peers on loopback. Failures throw.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace tests {

inline constexpr const char* kHaproxyProgram = "/usr/sbin/haproxy";
// HAProxy's servers are named with this prefix and a number from 1, as listed peers are.
inline constexpr std::string_view kProxiedPeerPrefix = "peer-";

struct ProxiedPeer {
  std::string slack;  // "host:port"
  std::string admin;  // The same, or "" if the proxy serves only Slack.
};

[[nodiscard]] std::string shipped_proxy_file(const std::string& name);

// Replaces all matches of the regular expression. There must be one, so that no setting of the
// shipped file stays in use unnoticed.
void substitute(std::string& text, const std::string& pattern, const std::string& replacement);

// Changes only names, addresses, the user and the log. The console's sections are left out if the
// peers have no admin address.
[[nodiscard]] std::string local_haproxy_file(std::string text,
                                             const std::vector<ProxiedPeer>& peers,
                                             std::uint16_t slack_port, std::uint16_t console_port);

}  // namespace tests
