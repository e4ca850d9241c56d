// Buffers pushes that arrived before their dependencies, which usually come from a third peer.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>

#include "crdt/base/instant.h"
#include "gossip/protocol/link_id.h"
#include "gossip/protocol/message.h"

namespace gossip {

class PushBuffer {
 public:
  // Returns false if the push must stay in the buffer.
  using Apply = std::function<bool(LinkId link, const Push& push)>;

  explicit PushBuffer(std::chrono::milliseconds timeout) : timeout_(timeout) {}

  // Returns false if the link's buffer has overflowed. The caller must then restart the scan.
  [[nodiscard]] bool add(crdt::Instant now, LinkId link, const Push& push);
  void forget(LinkId link) { queues_.erase(link); }

  // Call this when data from a peer was stored, which may satisfy a dependency.
  void on_store_changed() { store_changed_ = true; }
  // Passes the buffered pushes to `apply`, repeatedly until the store stops changing.
  void retry(const Apply& apply);

  [[nodiscard]] bool empty(LinkId link) const { return !queues_.contains(link); }
  // Whether the link's pushes have waited too long. The caller must then restart the scan.
  [[nodiscard]] bool expired(crdt::Instant now, LinkId link) const;
  [[nodiscard]] std::optional<crdt::Instant> wake_at() const;

 private:
  struct Queue {
    crdt::Instant expires_at;
    std::map<std::uint64_t, Push> pushes;  // By row of the sender's log. Never empty.
    std::size_t bytes = 0;
  };

  std::chrono::milliseconds timeout_;
  std::map<LinkId, Queue> queues_;
  bool store_changed_ = false;
};

}  // namespace gossip
