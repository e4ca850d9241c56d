// Runs one of the proxy files of node/deploy with the real Caddy or HAProxy, over plain HTTP on
// loopback. Only names, addresses, TLS, the user and the log are changed, and Caddy names the
// peer in its responses. Setup failures throw.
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
  // kLong is for tests in which no peer hangs, so that a busy machine causes no failover.
  enum class Timeouts { kShipped, kLong };

  // Returns when the proxy reaches a peer.
  ShippedProxy(const std::string& file, const std::vector<ProxiedPeer>& peers,
               Timeouts timeouts = Timeouts::kShipped);

  // Both send the request once. The status is 0 if there is no response. Thread-safe.
  [[nodiscard]] node::HttpAnswer to_slack(const node::HttpCall& call) const;
  [[nodiscard]] node::HttpAnswer to_console(const node::HttpCall& call) const;

  // Returns the number of the peer that has answered, or 0.
  [[nodiscard]] int peer_of(const node::HttpAnswer& answer) const;

  [[nodiscard]] std::string log() const;

 private:
  std::vector<ProxiedPeer> peers_;
  TemporaryFolder folder_;
  std::vector<std::uint16_t> ports_;  // Slack's is the first, and the console's the last.
  std::optional<node::ChildProcess> process_;
};

}  // namespace tests
