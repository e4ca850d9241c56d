#include "node/cli/diagnose/doctor_probe.h"

#include <fcntl.h>
#include <poll.h>
#include <sys/file.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <boost/asio/io_context.hpp>
#include <cerrno>
#include <cstring>
#include <expected>
#include <functional>
#include <iostream>

#include "crdt/base/result.h"
#include "gossip/crypto/secure_channel.h"
#include "gossip/peer/peer.h"
#include "gossip/protocol/wire.h"
#include "gossip/roster/entry.h"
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

// The initiator's end of a link.
class ProbeLink {
 public:
  // `allowed` is asked once the responder has proven its key. A refusal hides `identity`.
  ProbeLink(const std::string& cluster, const gossip::PrivateKey& identity,
            std::function<bool(const gossip::PublicKey&, crdt::BytesView)> allowed)
      : channel_(config(cluster, identity, std::move(allowed)), rng_) {}

  // Exchanges bytes until a frame arrives, and returns the frames so far or how the link ended.
  std::expected<std::vector<crdt::Bytes>, PeerProbe> run(const std::string& address,
                                                         std::chrono::milliseconds timeout) {
    const auto ended = [](Reached reached, std::string detail) {
      return std::unexpected(PeerProbe{reached, std::move(detail)});
    };
    const crdt::Instant deadline = read_clock().steady + timeout;
    boost::asio::io_context io;
    auto dialled = dial_within(io, address, timeout);
    if (!dialled) return ended(Reached::kNobody, dialled.error().message);
    const int socket = dialled->native_handle();
    for (crdt::Bytes out = channel_.start();;) {
      if (!out.empty() && ::send(socket, out.data(), out.size(), MSG_NOSIGNAL) < 0)
        return ended(Reached::kSilent, "sending failed: " + std::string(std::strerror(errno)));
      out.clear();
      std::array<char, 4096> bytes{};
      if (!wait_for(socket, POLLIN, deadline))
        return ended(Reached::kSilent, "the handshake timed out");
      const ssize_t count = ::recv(socket, bytes.data(), bytes.size(), 0);
      if (count < 0 && (errno == EAGAIN || errno == EINTR)) continue;
      if (count <= 0) return ended(Reached::kSilent, "the connection was closed at once");
      auto received = channel_.receive({bytes.data(), static_cast<std::size_t>(count)});
      if (!received) return ended(Reached::kOtherCluster, received.error().message);
      if (!received->frames.empty()) return std::move(received->frames);
      out = std::move(received->to_send);
    }
  }

 private:
  static gossip::SecureChannelConfig config(
      const std::string& cluster, const gossip::PrivateKey& identity,
      std::function<bool(const gossip::PublicKey&, crdt::BytesView)> allowed) {
    gossip::SecureChannelConfig config;
    config.role = gossip::Role::kInitiator;
    config.handshake.prologue = gossip::link_prologue(cluster);
    config.handshake.static_key = identity;
    config.allowed = std::move(allowed);
    return config;
  }

  crdt::Rng rng_{seed_from_system()};
  gossip::SecureChannel channel_;
};

bool announces_removal(const gossip::Message& message, const gossip::Config& own) {
  const auto* push = std::get_if<gossip::Push>(&message);
  return push != nullptr &&
         std::ranges::any_of(push->change.records, [&](const crdt::Record& record) {
           const auto entry = gossip::read_entry(own.cluster, record);
           return entry && entry->member.state == gossip::RosterState::kRemoved &&
                  entry->member.node_key == gossip::public_key_of(own.identity);
         });
}

}  // namespace

PeerProbe probe_peer(const std::string& address, const std::string& cluster,
                     const std::optional<gossip::PublicKey>& expected,
                     std::chrono::milliseconds timeout) {
  std::optional<gossip::PublicKey> proven;
  const auto refuse = [&](const gossip::PublicKey& key, crdt::BytesView) {
    proven = key;
    return false;
  };
  crdt::Rng rng(seed_from_system());
  const auto frames =
      ProbeLink(cluster, gossip::draw_private_key(rng), refuse).run(address, timeout);
  if (!proven) return frames.error();
  if (expected && *proven != *expected) return {Reached::kOtherKey, gossip::to_hex(*proven)};
  return {Reached::kPeer, {}};
}

// A peer sends the entry that removed either end in its first frame.
bool is_removed_by(const std::string& address, const gossip::PublicKey& key,
                   const gossip::Config& own, std::chrono::milliseconds timeout) {
  const auto expects = [&](const gossip::PublicKey& proven, crdt::BytesView) {
    return proven == key;
  };
  const auto frames = ProbeLink(own.cluster, own.identity, expects).run(address, timeout);
  if (!frames) return false;
  crdt::ReceivedNames names;
  const auto messages = gossip::decode_frame(frames->front(), names);
  return messages && std::ranges::any_of(*messages, [&](const gossip::Message& message) {
           return announces_removal(message, own);
         });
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
