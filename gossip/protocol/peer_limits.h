// Limits and timeouts of a Peer that are not configurable.
#pragma once

#include <chrono>
#include <cstddef>

#include "crdt/codec/codec.h"

namespace gossip {

struct PeerLimits {
  // Accepted connections that have not completed the handshake, including join requests. This is
  // four times the number that dial one peer after a common outage. Each holds at most 4 KiB.
  static constexpr std::size_t kPendingHandshakesMax = 256;

  // Incomplete fragments per link. Documents arrive one at a time, so this is the largest one.
  static constexpr std::size_t kFragmentBytesMax = crdt::kMessageBytesMax;

  // Buffered out-of-order pushes per link. A busy peer sends this many in the 100 ms by which a
  // dependency may be late. Exceeding either limit restarts the scan.
  static constexpr std::size_t kBufferedPushesMax = 256;
  static constexpr std::size_t kBufferedBytesMax = 4 << 20;

  // Delayed acknowledgements per link. Below LogSender::kUnackedMax, so the sender keeps pushing.
  static constexpr std::size_t kDelayedAcksMax = 1'024;

  // Unconfirmed answer bytes per link. This allows 100 MB/s at a 10 ms round trip, and is an eighth
  // of what the transport queues before it closes a slow link (node/server/peer_transport.h).
  static constexpr std::size_t kAnswerWindow = 1 << 20;
  // A Ping follows this many answer bytes. Its Pong confirms them.
  static constexpr std::size_t kAnswerBytesPerPing = 64 << 10;
  // Answer bytes per link and batch. Reading them delays requests by about 0.5 ms.
  static constexpr std::size_t kAnswerBytesPerBatch = 16 << 10;

  // A handshake takes two round trips. Each lost packet adds up to a second.
  static constexpr std::chrono::seconds kHandshakeMax{5};

  // Time without progress on requested data before the link is closed. One answer window takes this
  // long at 300 kbit/s.
  static constexpr std::chrono::seconds kStallTimeout{30};

  // Delay before storing a cursor that advanced without any other write. A crash repeats offers.
  static constexpr std::chrono::seconds kStoreCursorsAfter{2};

  // Links that receive offers of third peers' rows at the same time. With more links, offers are
  // spread randomly over a longer period. Otherwise each change causes N * N simultaneous offers.
  static constexpr std::size_t kOffersAtOnce = 16;

  // Interval between fallback dials to a peer that should have dialled this node.
  static constexpr std::chrono::seconds kFallbackDialEvery{10};
  // Delay before the first fallback dial. The other peer has normally dialled by then.
  static constexpr std::chrono::milliseconds kFirstFallbackDialAfter{500};

  // Pause between scrub steps. The scrub reads 100,000 documents of 8 rows in 15 minutes.
  static constexpr std::chrono::milliseconds kScrubStep{250};
};

}  // namespace gossip
