// Runs one of the proxy files of node/deploy with the real Caddy or HAProxy, over plain HTTP on
// loopback. Only addresses, TLS, the user and the log are changed. Setup failures throw.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "node/net/http_client.h"
#include "tests/cluster/proxy/proxy_file.h"
#include "tests/support/process.h"

namespace tests {

class ShippedProxy {
 public:
  // Returns when the proxy reaches a peer.
  ShippedProxy(const std::string& file, const std::vector<ProxiedPeer>& peers);

  // Both send the request once. The status is 0 if there is no response. Thread-safe.
  [[nodiscard]] node::HttpAnswer to_slack(const node::HttpCall& call) const;
  [[nodiscard]] node::HttpAnswer to_console(const node::HttpCall& call) const;

  [[nodiscard]] std::string log() const;

 private:
  TemporaryFolder folder_;
  std::vector<std::uint16_t> ports_;  // Slack's is the first, and the console's the last.
  std::optional<node::ChildProcess> process_;
};

}  // namespace tests
