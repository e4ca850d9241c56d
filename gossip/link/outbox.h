// Collects the messages for one link during a batch and cuts them into frames.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "crdt/base/bytes.h"
#include "crdt/base/instant.h"
#include "gossip/protocol/message.h"

namespace gossip {

class Outbox {
 public:
  // Frames are cut between messages at this size, so that no message waits long behind others.
  static constexpr std::size_t kFrameBytesTarget = 256 << 10;

  // Messages that may wait for a frame that is sent anyway.
  struct Delayed {
    bool state_changed = false;  // The remote peer needs a new Linked message.
    std::vector<std::uint64_t> acknowledgements;
  };

  struct Batch {
    std::vector<crdt::Bytes> frames;
    bool expects_reply = false;
  };

  // Returns the encoded size.
  std::size_t add(const Message& message);
  // Adds an encoded push, or the name definitions that precede one.
  void add_push(crdt::Bytes encoded);

  void acknowledge(std::uint64_t seq) { delayed_.acknowledgements.push_back(seq); }
  [[nodiscard]] bool has_acknowledgements() const { return !delayed_.acknowledgements.empty(); }
  void note_state_change() { delayed_.state_changed = true; }

  // Returns the delayed messages if other messages are queued, if they have waited for `delay`, or
  // if there are too many. The caller must add() them.
  [[nodiscard]] Delayed take_delayed(crdt::Instant now, std::chrono::milliseconds delay);
  [[nodiscard]] std::optional<crdt::Instant> wake_at() const { return delayed_until_; }

  [[nodiscard]] Batch take();

 private:
  std::vector<crdt::Bytes> messages_;
  bool expects_reply_ = false;
  Delayed delayed_;
  std::optional<crdt::Instant> delayed_until_;
};

}  // namespace gossip
