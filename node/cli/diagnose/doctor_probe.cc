#include "node/cli/diagnose/doctor_probe.h"

#include <fcntl.h>
#include <poll.h>
#include <sys/file.h>
#include <sys/socket.h>
#include <unistd.h>

#include <array>
#include <boost/asio/io_context.hpp>
#include <cerrno>
#include <cstring>
#include <iostream>

#include "crdt/base/result.h"
#include "gossip/crypto/secure_channel.h"
#include "gossip/peer/peer.h"
#include "node/net/dial.h"
#include "node/net/tcp.h"
#include "node/os/clock.h"
#include "node/os/entropy.h"

namespace node::cli {
namespace {

using Reached = PeerProbe::Reached;

class Descriptor {
 public:
  explicit Descriptor(int number) : number_(number) {}
  ~Descriptor() {
    if (number_ >= 0) ::close(number_);
  }
  Descriptor(const Descriptor&) = delete;
  Descriptor& operator=(const Descriptor&) = delete;

  [[nodiscard]] int number() const { return number_; }

 private:
  int number_;
};

bool wait_for(int socket, short events, crdt::Instant deadline) {
  const auto left = deadline - read_clock().steady;
  pollfd entry{socket, events, 0};
  if (left <= left.zero()) return false;
  const auto ms = std::chrono::ceil<std::chrono::milliseconds>(left).count();
  return ::poll(&entry, 1, static_cast<int>(ms)) > 0;
}

// Runs the handshake as the initiator until the responder has proven its key.
class ProbeHandshake {
 public:
  ProbeHandshake(const std::string& cluster, const std::optional<gossip::PublicKey>& expected)
      : expected_(expected), rng_(seed_from_system()), channel_(config(cluster), rng_) {}

  PeerProbe run(int socket, crdt::Instant deadline) {
    const crdt::Bytes first = channel_.start();
    if (::send(socket, first.data(), first.size(), MSG_NOSIGNAL) < 0) {
      return {Reached::kSilent, "sending failed: " + std::string(std::strerror(errno))};
    }
    while (!proven_) {
      std::array<char, 4096> bytes{};
      if (!wait_for(socket, POLLIN, deadline)) return {Reached::kSilent, "the handshake timed out"};
      const ssize_t count = ::recv(socket, bytes.data(), bytes.size(), 0);
      if (count < 0 && (errno == EAGAIN || errno == EINTR)) continue;
      if (count <= 0) return {Reached::kSilent, "the connection was closed at once"};
      const auto received = channel_.receive({bytes.data(), static_cast<std::size_t>(count)});
      if (!received && !proven_) return {Reached::kOtherCluster, received.error().message};
    }
    if (expected_ && *proven_ != *expected_) {
      return {Reached::kOtherKey, gossip::to_hex(*proven_)};
    }
    return {Reached::kPeer, {}};
  }

 private:
  gossip::SecureChannelConfig config(const std::string& cluster) {
    gossip::SecureChannelConfig config;
    config.role = gossip::Role::kInitiator;
    config.handshake.prologue = gossip::link_prologue(cluster);
    config.handshake.static_key = gossip::draw_private_key(rng_);
    config.allowed = [this](const gossip::PublicKey& key, crdt::BytesView) {
      proven_ = key;
      return false;  // Ends the handshake before the probe's key is sent.
    };
    return config;
  }

  std::optional<gossip::PublicKey> expected_;
  std::optional<gossip::PublicKey> proven_;
  crdt::Rng rng_;
  gossip::SecureChannel channel_;
};

}  // namespace

PeerProbe probe_peer(const std::string& address, const std::string& cluster,
                     const std::optional<gossip::PublicKey>& expected,
                     std::chrono::milliseconds timeout) {
  const crdt::Instant deadline = read_clock().steady + timeout;
  boost::asio::io_context io;
  auto socket = dial_within(io, address, timeout);
  if (!socket) return {Reached::kNobody, socket.error().message};
  return ProbeHandshake(cluster, expected).run(socket->native_handle(), deadline);
}

std::string holder_of_store(const std::string& dir) {
  const Descriptor file(::open((dir + "/lock").c_str(), O_RDONLY | O_NONBLOCK | O_CLOEXEC));
  if (file.number() < 0) return {};
  if (::flock(file.number(), LOCK_SH | LOCK_NB) == 0 || errno != EWOULDBLOCK) return {};
  std::array<char, 32> bytes{};
  const ssize_t got = ::pread(file.number(), bytes.data(), bytes.size() - 1, 0);
  std::string pid(bytes.data(), got > 0 ? static_cast<std::size_t>(got) : 0);
  while (!pid.empty() && pid.back() == '\n') pid.pop_back();
  return pid.empty() ? "another process" : "process " + pid;
}

Findings examine_address(const std::string& address) {
  const auto endpoints = resolve_address(address);
  if (endpoints && !endpoints->front().address().is_unspecified()) return {};
  if (endpoints) {
    return {
        {"unknown-address",
         "This peer gives the others the address " + address + ", which no other machine can dial",
         "Set peers.address to this machine's host name or IP address, and restart the peer if "
         "it is running"}};
  }
  return {{"unknown-address",
           "This machine cannot resolve the host name in " + address +
               ". If the other peers cannot either, they cannot connect to this one",
           "Set peers.address to an address that they can resolve, and restart the peer if it is "
           "running"}};
}

void warn_of_address(const std::string& address) {
  for (const Finding& finding : examine_address(address)) {
    std::cerr << "\n" << finding.message << ". " << finding.remedy << ".\n";
  }
}

std::string why_no_listener(const std::string& address) {
  boost::asio::io_context io;
  const auto listening = listen_on(io, address);
  return listening ? "" : listening.error().message;
}

}  // namespace node::cli
