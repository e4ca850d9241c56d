// The remaining peer's side of a removal. gossip/peer/departure.h describes the exchange.
#pragma once

#include <cstdint>
#include <optional>

#include "crdt/base/bytes.h"
#include "gossip/link/link.h"
#include "gossip/peer/departure.h"
#include "gossip/peer/status.h"

namespace gossip {

class RemovalRequest {
 public:
  RemovalRequest(LinkTable& links, const Departure& departure)
      : links_(links), departure_(departure) {}

  // Asks the peer at the other end of `link` to leave. Cancels the previous attempt.
  void start(Link& link, crdt::Bytes entry);
  void cancel();
  [[nodiscard]] const RemovalProgress& progress() const { return progress_; }

  // Ignores the steps that are meant for a Departure.
  void on_message(Link& link, const Removal& message);
  void on_closed(LinkId link);
  // Whether the peer at the other end of `link` has been sent its removal.
  [[nodiscard]] bool committed_on(LinkId link) const {
    return link_ == link && progress_.committed;
  }

 private:
  LinkTable& links_;
  const Departure& departure_;
  std::optional<LinkId> link_;  // Set while the other peer takes part.
  std::uint32_t attempt_ = 0;
  crdt::Bytes entry_;
  RemovalProgress progress_;
};

}  // namespace gossip
