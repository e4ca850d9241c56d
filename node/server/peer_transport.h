// The TCP connections between peers. It moves bytes only; the Replica authenticates the other end.
//
// It performs the Replica's sends, closes and dials, and submits LinkOpened, LinkBytes, LinkClosed
// and DialFailed events. A link that the Replica closes produces no LinkClosed. Queued data is sent
// with gathered writes.
//
// Use it only on the loop's thread. The loop must not run after it is destroyed.
#pragma once

#include <boost/asio/io_context.hpp>
#include <chrono>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>

#include "crdt/base/result.h"
#include "node/core/effects.h"
#include "node/core/intake.h"

namespace node {

class PeerTransport {
 public:
  // Links and dials together. Allows two per peer, plus connections from unknown peers.
  static constexpr std::size_t kLinksMax = 256;
  // At this total, incoming connections are refused, so that they cannot crowd out outgoing dials.
  static constexpr std::size_t kAcceptedMax = 192;
  // A link with more unsent data is closed. The other peer then catches up from its cursor.
  static constexpr std::size_t kBacklogBytesMax = 8 << 20;
  static constexpr std::size_t kReadBytes = 64 << 10;  // About the size of one encrypted message.
  static constexpr std::chrono::milliseconds kConnectTimeout{3000};  // Allows for one lost SYN.
  // Concurrent connection attempts to seeds. The other addresses wait, so that a name with many
  // addresses leaves room for ordinary dials.
  static constexpr std::size_t kSeedDialsMax = 16;
  static constexpr std::size_t kSeedAddressesMax = 1'024;  // Waiting or connecting; one per peer.

  // With an empty address, the transport only dials.
  [[nodiscard]] static crdt::Result<std::unique_ptr<PeerTransport>> listen(
      boost::asio::io_context& io, const std::string& address, Intake& intake);
  ~PeerTransport();

  PeerTransport(const PeerTransport&) = delete;
  PeerTransport& operator=(const PeerTransport&) = delete;

  [[nodiscard]] std::string address() const;  // Includes the port that was bound.
  // The totals over all links since the start, as passed to and from the kernel.
  [[nodiscard]] std::uint64_t bytes_sent() const;
  [[nodiscard]] std::uint64_t bytes_received() const;

  void send(LinkSend&& send);
  void close(gossip::LinkId link);  // Sends queued data first, for at most 3 s.
  // An ordinary dial yields one LinkOpened or DialFailed. A seed dial (gossip/protocol/seed_dial.h)
  // yields one for each address of the host that is not already being tried.
  void dial(const std::string& address);

  // Closes all links and ends all dials, without events.
  void drop_links();

 private:
  class Impl;
  explicit PeerTransport(std::unique_ptr<Impl> impl);
  std::unique_ptr<Impl> impl_;
};

}  // namespace node
