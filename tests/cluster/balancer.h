// Runs the real HAProxy with node/deploy/haproxy.cfg in front of local peers.
//
// Only the machine-specific settings of that file are changed: addresses, user, log and the
// interval of health checks. A second port serves HAProxy's statistics about its servers, and a
// response header counts its retries.
//
// Use it from the thread that started it. port() is thread-safe.
#pragma once

#include <cstdint>
#include <filesystem>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "crdt/base/result.h"
#include "node/net/web_request.h"
#include "node/process/child_process.h"

namespace tests {

class Balancer {
 public:
  enum class Channels { kStick, kScatter };  // kScatter removes the file's "stick on" rule.

  // Settings for the console's frontend.
  struct Console {
    std::vector<std::uint16_t> admin_ports;
    std::filesystem::path certificate;  // Includes the private key.
    std::uint16_t port = 0;
    bool admits_only_monitors = false;
  };

  // Returns why HAProxy cannot run on this machine, or "" if it can.
  [[nodiscard]] static std::string missing();

  // `peers` has each peer's Slack port, which must not change. Peers are numbered from 1, and the
  // first `listening` of them are already up. With `console`, the methods below describe the
  // console's backend.
  [[nodiscard]] static crdt::Result<std::unique_ptr<Balancer>> start(
      const std::vector<std::uint16_t>& peers, int listening, const std::filesystem::path& folder,
      Channels channels = Channels::kStick, const std::optional<Console>& console = {});

  [[nodiscard]] std::uint16_t port() const { return port_; }

  // Waits until HAProxy considers the peer up or down. Returns false on a timeout.
  [[nodiscard]] bool wait_until(int peer, bool up) const;
  [[nodiscard]] bool wait_until_all_up() const;

  // Returns the peer that an "x-muster-peer" response header names, or 0.
  [[nodiscard]] static int peer_named(std::string_view header);
  // Whether HAProxy needed more than one attempt for this response to a request from Slack.
  [[nodiscard]] static bool has_retried(const node::HttpAnswer& answer);

  // The number of requests that HAProxy retried on another peer.
  [[nodiscard]] long redispatched() const;

 private:
  Balancer(std::uint16_t port, std::uint16_t stats_port, int peers, node::ChildProcess&& process)
      : port_(port), stats_port_(stats_port), peers_(peers), process_(std::move(process)) {}

  // Returns a column of HAProxy's statistics, or "" if it is absent.
  [[nodiscard]] std::string ask(const std::string& server, const std::string& column) const;

  std::uint16_t port_;
  std::uint16_t stats_port_;
  int peers_;
  std::string backend_ = "muster";
  node::ChildProcess process_;
};

}  // namespace tests
