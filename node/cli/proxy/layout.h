// Decides which names the proxy on one machine serves, and how it reaches each peer.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string>
#include <vector>

#include "crdt/base/result.h"

namespace node::cli {

// One peer, or another site's proxy with all the peers behind it.
struct ProxyServer {
  std::vector<std::string> peers;
  std::string slack{};  // A peer's listeners, as "host:port".
  std::string admin{};
  std::string site{};
  std::string url{};     // Set for another site's proxy.
  bool is_local = true;  // It is at this site.
};

struct ProxyLayout {
  enum class Use { kPrinted, kExample, kContainers };

  Use use = Use::kPrinted;
  std::string own{};                       // The peer on this machine.
  std::vector<std::string> urls{};         // Those that it serves, without paths.
  std::vector<std::string> shared_urls{};  // Those of `urls` that other sites serve too.
  std::vector<ProxyServer> servers{};      // In the same order on every machine.
  std::vector<std::string> warnings{};
};

// Returns the normal spelling of an address, or of a network such as 10.0.0.0/8.
[[nodiscard]] crdt::Result<std::string> parse_private_network(std::string_view text);

// `sites` is the response to GET /sites. A peer of another site is reached directly only if its
// listeners are in `private_networks`, which come from parse_private_network().
[[nodiscard]] crdt::Result<ProxyLayout> lay_out_proxy(
    const nlohmann::json& sites, const std::vector<std::string>& private_networks);

}  // namespace node::cli
