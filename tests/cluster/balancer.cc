#include "tests/cluster/balancer.h"

#include <algorithm>
#include <cstdlib>
#include <fstream>
#include <sstream>
#include <vector>

#include "node/demo/harness/loopback_port.h"
#include "node/demo/harness/poll_until.h"
#include "node/net/http_client.h"
#include "node/os/text_file.h"
#include "tests/cluster/proxy/proxy_file.h"
#include "tests/support/process.h"

namespace tests {
namespace {

constexpr std::chrono::milliseconds kLookEvery{20};  // The statistics can only be polled.

std::vector<std::string> split(const std::string& line, char at) {
  std::vector<std::string> fields;
  std::istringstream in(line);
  for (std::string field; std::getline(in, field, at);) fields.push_back(field);
  return fields;
}

std::string name_of(int peer) { return std::string(kProxiedPeerPrefix) + std::to_string(peer); }

std::string balancer_file(const std::vector<std::uint16_t>& slack_ports, std::uint16_t port,
                          Balancer::Channels channels,
                          const std::optional<Balancer::Console>& console) {
  using node::cli::loopback_address;
  std::vector<ProxiedPeer> peers;
  for (std::size_t i = 0; i < slack_ports.size(); ++i) {
    peers.push_back({loopback_address(slack_ports[i]),
                     console ? loopback_address(console->admin_ports.at(i)) : ""});
  }
  std::string text = local_haproxy_file(shipped_proxy_file("haproxy.cfg"), peers, port,
                                        console ? console->port : 0);
  substitute(text, "inter 1s fastinter 250ms downinter 500ms",
             "inter 200ms fastinter 100ms downinter 200ms");
  substitute(text, "X-Muster-Peer %s", "$&\n    http-response set-header X-Retries %rc");
  if (channels == Balancer::Channels::kScatter) substitute(text, "stick on .*", "");
  if (console) substitute(text, "/etc/haproxy/muster.pem", console->certificate);
  if (console && console->admits_only_monitors)
    substitute(text, "src 0.0.0.0/0 ::/0", "src 192.0.2.0/24");
  return text;
}

}  // namespace

std::string Balancer::missing() {
  return std::filesystem::exists(kHaproxyProgram) ? ""
                                                  : "no HAProxy (Debian: apt-get install haproxy)";
}

crdt::Result<std::unique_ptr<Balancer>> Balancer::start(const std::vector<std::uint16_t>& peers,
                                                        int listening,
                                                        const std::filesystem::path& folder,
                                                        Channels channels,
                                                        const std::optional<Console>& console) {
  const auto ports = node::cli::free_loopback_ports(2);
  if (!ports) return ports.error();
  const std::string config = folder / "haproxy.cfg";
  std::ofstream(config) << balancer_file(peers, (*ports)[0], channels, console)
                        << "frontend statistics\n    bind "
                        << node::cli::loopback_address((*ports)[1])
                        << "\n    stats enable\n    stats uri /\n";
  auto process =
      node::ChildProcess::start({kHaproxyProgram, "-db", "-f", config}, folder / "haproxy.log");
  if (!process) return process.error();
  std::unique_ptr<Balancer> balancer(
      new Balancer((*ports)[0], (*ports)[1], static_cast<int>(peers.size()), std::move(*process)));
  bool up = true;
  // HAProxy takes a server for up until its first check, and meanwhile uses only one peer.
  balancer->backend_ = "not_preferred";
  for (int peer = 1; peer <= listening; ++peer) up = up && balancer->wait_until(peer, false);
  balancer->backend_ = console ? "admin" : "muster";
  for (int peer = 1; peer <= listening; ++peer) up = up && balancer->wait_until(peer, true);
  if (up) return balancer;
  const auto log = node::read_text_file((folder / "haproxy.log").string());
  return crdt::Error("HAProxy does not reach the peers: " + (log ? log->text : ""));
}

std::string Balancer::ask(const std::string& server, const std::string& column) const {
  node::HttpClient client("127.0.0.1", stats_port_, std::chrono::seconds(3));
  const auto answer = client.call({"GET", "/;csv", {}, {}});
  if (!answer) return {};
  const std::vector<std::string> lines = split(answer->body, '\n');
  for (const std::string& line : lines) {
    const std::vector<std::string> fields = split(line, ',');
    if (fields.size() < 2 || fields[0] != backend_ || fields[1] != server) continue;
    const std::vector<std::string> names = split(lines.front(), ',');
    for (std::size_t i = 0; i < std::min(names.size(), fields.size()); ++i) {
      if (names[i] == column) return fields[i];
    }
  }
  return {};
}

bool Balancer::wait_until(int peer, bool up) const {
  const auto has_changed = [&] {
    const std::string status = ask(name_of(peer), "status");
    return up ? status == "UP" : status.starts_with("DOWN");
  };
  return node::cli::poll_until(has_changed, kLookEvery, Process::kPatience);
}

bool Balancer::wait_until_all_up() const {
  for (int peer = 1; peer <= peers_; ++peer) {
    if (!wait_until(peer, true)) return false;
  }
  return true;
}

int Balancer::peer_named(std::string_view header) {
  if (!header.starts_with(kProxiedPeerPrefix)) return 0;
  return std::atoi(std::string(header.substr(kProxiedPeerPrefix.size())).c_str());
}

bool Balancer::has_retried(const node::HttpAnswer& answer) {
  const std::string_view retries = answer.header("x-retries");
  return !retries.empty() && retries != "0";
}

long Balancer::redispatched() const { return std::atol(ask("BACKEND", "wredis").c_str()); }

}  // namespace tests
