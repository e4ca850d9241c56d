// Provides the byte streams that gossip needs on top of Maelstrom's unreliable messages.
//
// A stream is identified by its dialler and a number that the dialler picks. Each message has a
// sequence number, "place", within its direction. The dialler's message 0 opens the stream.
//
//   {"type": "stream", "number": N, "dialled": whether the sender dialled, "place": 0, 1, ...,
//    "bytes": hexadecimal}
//   {"type": "stream_reset", "number": N, "dialled": ...}
//
// Each stream buffers up to kEarlyMax out-of-order messages. If a message does not arrive, the
// stream is reset at both ends. Nothing is retransmitted, because gossip recovers from a lost link.
// The bytes received are always a prefix of the bytes sent.
#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "crdt/base/bytes.h"
#include "crdt/base/instant.h"
#include "gossip/protocol/link_id.h"
#include "simulation/maelstrom/envelope.h"

namespace simulation::maelstrom {

inline constexpr const char* kStreamType = "stream";
inline constexpr const char* kResetType = "stream_reset";

// An event to pass to the gossip peer.
struct StreamEvent {
  enum class Kind { kOpened, kBytes, kClosed };

  Kind kind = Kind::kOpened;
  gossip::LinkId link;
  crdt::Bytes bytes;   // For kBytes.
  std::string reason;  // For kClosed.

  bool operator==(const StreamEvent&) const = default;
};

class Streams {
 public:
  // One second of a busy peer's traffic. With more than this after a gap, a message was lost.
  static constexpr std::size_t kEarlyMax = 1'024;

  // How long a gap may stay open. This is ten times Maelstrom's usual mean latency, which one in
  // 22,000 exponential delays exceeds.
  static constexpr std::chrono::milliseconds kGapMax{1'000};

  // For the first answer to a dial, which takes a round trip.
  static constexpr std::chrono::milliseconds kAnswerMax{2'000};

  // Streams that this node dials are numbered from `first_number`. A node must never reuse a
  // number.
  Streams(std::string self, std::uint64_t first_number)
      : self_(std::move(self)), next_number_(first_number) {}

  gossip::LinkId dial(crdt::Instant now, const std::string& peer);
  void send(gossip::LinkId link, crdt::BytesView bytes);
  void close(gossip::LinkId link);

  // Handles a "stream" or "stream_reset" message, which may be malformed. Returns events in order.
  [[nodiscard]] std::vector<StreamEvent> receive(crdt::Instant now, const Envelope& envelope);
  [[nodiscard]] std::vector<StreamEvent> wake(crdt::Instant now);
  [[nodiscard]] std::optional<crdt::Instant> wake_at() const;

  // Returns the messages to send, oldest first.
  [[nodiscard]] std::vector<Envelope> take_messages() { return std::exchange(messages_, {}); }

 private:
  // Peer, number, and whether this side dialled.
  using Name = std::tuple<std::string, std::uint64_t, bool>;

  struct Stream {
    gossip::LinkId link;
    std::uint64_t sent = 0;
    std::uint64_t received = 0;
    std::map<std::uint64_t, crdt::Bytes> early;  // By sequence number. All are above `received`.
    // When to reset the stream, unless the missing message arrives.
    std::optional<crdt::Instant> give_up_at;
  };

  Stream& open(const Name& name);
  void send_message(const Name& name, const char* type, Json body);
  std::vector<StreamEvent> take(crdt::Instant now, const Name& name, std::uint64_t sequence,
                                crdt::Bytes bytes);
  StreamEvent drop(const Name& name, const std::string& reason, bool notify_peer);

  std::string self_;
  std::uint64_t next_number_;
  std::uint64_t next_link_ = 1;
  std::map<Name, Stream> streams_;
  std::map<gossip::LinkId, Name> names_;  // The inverse index of streams_.
  std::vector<Envelope> messages_;
};

}  // namespace simulation::maelstrom
