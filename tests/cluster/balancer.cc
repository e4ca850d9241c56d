#include "tests/cluster/balancer.h"

#include <algorithm>
#include <cstdlib>
#include <fstream>
#include <sstream>
#include <thread>
#include <vector>

#include "crdt/base/check.h"
#include "node/demo/harness/loopback_port.h"
#include "node/net/http_client.h"
#include "node/os/text_file.h"
#include "tests/support/places.h"
#include "tests/support/process.h"

namespace tests {
namespace {

constexpr const char* kProgram = "/usr/sbin/haproxy";
constexpr std::chrono::milliseconds kLookEvery{20};  // The statistics can only be polled.

void replace(std::string& text, const std::string& from, const std::string& to) {
  const std::size_t at = text.find(from);
  CHECK(at != std::string::npos);  // Update this code when haproxy.cfg changes.
  text.replace(at, from.size(), to);
}

std::vector<std::string> split(const std::string& line, char at) {
  std::vector<std::string> fields;
  std::istringstream in(line);
  for (std::string field; std::getline(in, field, at);) fields.push_back(field);
  return fields;
}

template <class Look>
bool wait_for(Look look) {
  const auto deadline = std::chrono::steady_clock::now() + Process::kPatience;
  while (!look()) {
    if (std::chrono::steady_clock::now() >= deadline) return false;
    std::this_thread::sleep_for(kLookEvery);
  }
  return true;
}

constexpr std::string_view kPeer = "peer-";
constexpr std::string_view kConsolePart = "frontend console";  // The last section of the file.

std::string name_of(int peer) { return std::string(kPeer) + std::to_string(peer); }

// Replaces the servers of each backend in `text`.
std::string with_servers(const std::string& text, const std::vector<std::uint16_t>& peers) {
  std::string kept;
  for (std::string line : split(text, '\n')) {
    const std::string rest = line.substr(std::min(line.find_first_not_of(' '), line.size()));
    if (rest.starts_with("default-server ")) {
      replace(line, "inter 1s fastinter 250ms downinter 500ms",
              "inter 200ms fastinter 100ms downinter 200ms");
    }
    if (rest.starts_with("server peer-a ")) {
      for (std::size_t i = 0; i < peers.size(); ++i) {
        const std::string name = name_of(static_cast<int>(i) + 1);
        kept += "    server " + name + " " + node::cli::loopback_address(peers[i]);
        kept += rest.find(" cookie ") != std::string::npos ? " cookie " + name + "\n" : "\n";
      }
    }
    const bool of_one_machine =
        rest.starts_with("server ") || rest.starts_with("user ") || rest.starts_with("group ");
    if (!of_one_machine) kept += line + "\n";
  }
  return kept;
}

std::string adapt_console(const std::string& text, const Balancer::Console& console) {
  std::string kept = with_servers(text.substr(text.find(kConsolePart)), console.admin_ports);
  replace(kept, "bind :8443", "bind " + node::cli::loopback_address(console.port));
  replace(kept, "/etc/haproxy/muster.pem", console.certificate);
  if (console.admits_only_monitors) replace(kept, "src 0.0.0.0/0 ::/0", "src 192.0.2.0/24");
  return kept;
}

}  // namespace

std::string adapt_to_test(const std::string& text, const std::vector<std::uint16_t>& peers,
                          std::uint16_t port, std::uint16_t stats_port) {
  using node::cli::loopback_address;
  std::string kept = with_servers(text.substr(0, text.find(kConsolePart)), peers);
  replace(kept, "log /dev/log", "log stdout format raw");
  replace(kept, "bind :80\n", "bind " + loopback_address(port) + "\n");
  replace(kept, "X-Muster-Peer %s", "X-Muster-Peer %s\n    http-response set-header X-Retries %rc");
  return kept + "frontend statistics\n    bind " + loopback_address(stats_port) +
         "\n    stats enable\n    stats uri /\n";
}

std::string Balancer::missing() {
  return std::filesystem::exists(kProgram) ? "" : "no HAProxy (Debian: apt-get install haproxy)";
}

crdt::Result<std::unique_ptr<Balancer>> Balancer::start(const std::vector<std::uint16_t>& peers,
                                                        int listening,
                                                        const std::filesystem::path& folder,
                                                        Channels channels,
                                                        const std::optional<Console>& console) {
  const auto file = node::read_text_file(tests::source_dir() + "/node/deploy/haproxy.cfg");
  if (!file) return file.error();
  const auto ports = node::cli::free_loopback_ports(2);
  if (!ports) return ports.error();
  const std::string config = folder / "haproxy.cfg";
  std::string text = file->text;
  if (channels == Channels::kScatter) replace(text, "stick on var(txn.channel)", "");
  std::ofstream(config) << adapt_to_test(text, peers, (*ports)[0], (*ports)[1])
                        << (console ? adapt_console(text, *console) : "");
  auto process = node::ChildProcess::start({kProgram, "-db", "-f", config}, folder / "haproxy.log");
  if (!process) return process.error();
  std::unique_ptr<Balancer> balancer(
      new Balancer((*ports)[0], (*ports)[1], static_cast<int>(peers.size()), std::move(*process)));
  if (console) balancer->backend_ = "admin";
  bool up = true;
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
  return wait_for([&] {
    const std::string status = ask(name_of(peer), "status");
    return up ? status == "UP" : status.starts_with("DOWN");
  });
}

bool Balancer::wait_until_all_up() const {
  for (int peer = 1; peer <= peers_; ++peer) {
    if (!wait_until(peer, true)) return false;
  }
  return true;
}

int Balancer::peer_named(std::string_view header) {
  if (!header.starts_with(kPeer)) return 0;
  return std::atoi(std::string(header.substr(kPeer.size())).c_str());
}

bool Balancer::has_retried(const node::HttpAnswer& answer) {
  const std::string_view retries = answer.header("x-retries");
  return !retries.empty() && retries != "0";
}

long Balancer::redispatched() const { return std::atol(ask("BACKEND", "wredis").c_str()); }

}  // namespace tests
