#include "tests/cluster/proxy/shipped_proxy.h"

#include <regex>

#include "tests/cluster/cluster.h"

namespace tests {
namespace {

std::string local_caddyfile(std::string text, const std::vector<ProxiedPeer>& peers,
                            std::uint16_t port) {
  ProxiedPeer all;
  std::string names;
  int number = 0;
  for (const ProxiedPeer& peer : peers) {
    names += crdt::concat(kProxiedPeerPrefix, std::to_string(++number), " ", peer.admin, "\n");
    all.slack += ' ' + peer.slack;
    all.admin += ' ' + peer.admin;
  }
  substitute(text, "reverse_proxy [{]vars.peer[}] [{]",
             "$&\nheader_down X-Muster-Peer {vars.peer}");
  substitute(text, "\ta 127.0.0.1:8081\n", names);
  substitute(text, "to 127.0.0.1:8080", "to" + all.slack);
  substitute(text, "to 127.0.0.1:8081", "to" + all.admin);
  substitute(text, "\nmuster.example.com", "\nhttp://" + node::cli::loopback_address(port));
  substitute(text, "\n[{]\n", "\n{\nadmin off\nauto_https off\ndefault_bind 127.0.0.1\n");
  return text;
}

node::HttpAnswer call_once(std::uint16_t port, const node::HttpCall& call) {
  constexpr std::chrono::seconds kSenderWaits{30};
  auto answer = node::HttpClient("127.0.0.1", port, kSenderWaits).call(call);
  return answer ? *std::move(answer) : node::HttpAnswer{.body = answer.error().message};
}

}  // namespace

ShippedProxy::ShippedProxy(const std::string& file, const std::vector<ProxiedPeer>& peers,
                           Timeouts timeouts)
    : peers_(peers) {
  const bool is_caddy = file == "Caddyfile";
  ports_ = node::cli::free_loopback_ports(is_caddy ? 1 : 2).value();
  std::string text = std::regex_replace(shipped_proxy_file(file), std::regex(" ssl crt .*"), "");
  if (timeouts == Timeouts::kLong)
    substitute(text, "(_timeout|timeout (server|check)) \\d+m?s", "$1 20s");
  const std::string home = folder_.path();
  const std::string config = folder_.path() / file;
  node::replace_file(config, is_caddy
                                 ? local_caddyfile(text, peers, ports_.front())
                                 : local_haproxy_file(text, peers, ports_.front(), ports_.back()))
      .value();
  std::vector<std::string> command{kHaproxyProgram, "-db", "-f", config};
  if (is_caddy) {
    command = {"/usr/bin/env", "XDG_CONFIG_HOME=" + home, "XDG_DATA_HOME=" + home};
    command.insert(command.end(), {"caddy", "run", "--config", config});
  }
  node::ChildProcess& process =
      process_.emplace(node::ChildProcess::start(command, folder_.path() / "log").value());
  const auto serves = [&] { return to_console({"GET", "/ui/"}).status == 200; };
  if (!poll_until([&] { return !process.running() || serves(); }) || !process.running())
    throw std::runtime_error("the proxy does not start: " + log());
}

node::HttpAnswer ShippedProxy::to_slack(const node::HttpCall& call) const {
  return call_once(ports_.front(), call);
}

node::HttpAnswer ShippedProxy::to_console(const node::HttpCall& call) const {
  return call_once(ports_.back(), call);
}

int ShippedProxy::peer_of(const node::HttpAnswer& answer) const {
  const std::string_view named = answer.header("x-muster-peer");
  int number = 0;
  for (const ProxiedPeer& peer : peers_) {
    const std::string name = std::string(kProxiedPeerPrefix) + std::to_string(++number);
    if (named == name || named == peer.slack || named == peer.admin) return number;
  }
  return 0;
}

std::string ShippedProxy::log() const {
  return node::read_text_file(folder_.path() / "log").value().text;
}

}  // namespace tests
