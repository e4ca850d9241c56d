#include "tests/cluster/proxy/proxy_file.h"

#include <regex>
#include <stdexcept>

#include "node/demo/harness/loopback_port.h"
#include "node/os/text_file.h"
#include "tests/support/places.h"

namespace tests {
namespace {

// Replaces each list of servers that listen on `shipped_port`.
void substitute_servers(std::string& text, const std::string& shipped_port,
                        const std::vector<ProxiedPeer>& peers, std::string ProxiedPeer::* address) {
  for (const bool has_cookie : {true, false}) {
    std::string servers;
    for (std::size_t i = 0; i < peers.size(); ++i) {
      const std::string name = std::string(kProxiedPeerPrefix) + std::to_string(i + 1);
      servers.append("    server ").append(name).append(" ").append(peers[i].*address);
      servers += has_cookie ? " cookie " + name + '\n' : "\n";
    }
    const std::regex list("( +server \\S+ \\S+:" + shipped_port +
                          (has_cookie ? ".* cookie .*\n)+" : "( .*)?\n)+"));
    text = std::regex_replace(text, list, servers);
  }
}

// Replaces each group of three rules that choose a server.
void substitute_choices(std::string& text, const std::vector<ProxiedPeer>& peers) {
  const std::string server = "(?:peer-a|muster-0)";
  const std::regex group("( +http-request .* str\\(" + server + "\\) .*\n).*\n.*\n");
  for (std::smatch found; std::regex_search(text, found, group);) {
    std::string rules;
    for (std::size_t i = 0; i < peers.size(); ++i) {
      std::string rule = found.str(1);
      substitute(rule, "(\\ba )?" + server,
                 std::string(kProxiedPeerPrefix) + std::to_string(i + 1));
      rules += rule;
    }
    text.replace(found[0].first, found[0].second, rules);
  }
}

}  // namespace

std::string shipped_proxy_file(const std::string& name) {
  return node::read_text_file(source_dir() + "/node/deploy/" + name).value().text;
}

void substitute(std::string& text, const std::string& pattern, const std::string& replacement) {
  const std::regex expression(pattern);
  if (!std::regex_search(text, expression)) throw std::runtime_error("no match for " + pattern);
  text = std::regex_replace(text, expression, replacement);
}

std::string local_haproxy_file(std::string text, const std::vector<ProxiedPeer>& peers,
                               std::uint16_t slack_port, std::uint16_t console_port) {
  using node::cli::loopback_address;
  substitute(text, "bind :80(80)?\n", "bind " + loopback_address(slack_port) + '\n');
  substitute_choices(text, peers);
  substitute_servers(text, "8080", peers, &ProxiedPeer::slack);
  if (peers.at(0).admin.empty()) {
    text.erase(text.find("frontend console"));
  } else {
    substitute(text, "bind :(8081|8443)", "bind " + loopback_address(console_port));
    substitute_servers(text, "8081", peers, &ProxiedPeer::admin);
  }
  substitute(text, "(user|group) haproxy|resolvers containers|parse-resolv-conf", "");
  substitute(text, "log .* local0", "log stdout format raw local0");
  if (std::regex_search(text, std::regex("\n +server \\S+ (?!127\\.0\\.0\\.1:)")))
    throw std::runtime_error("a server of the shipped file has not been replaced");
  return text;
}

}  // namespace tests
