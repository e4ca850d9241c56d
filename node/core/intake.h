// The interface through which the I/O components submit events and get ids for them.
#pragma once

#include "gossip/protocol/link_id.h"
#include "node/core/effects.h"
#include "node/core/event.h"

namespace node {

class Intake {
 public:
  virtual ~Intake() = default;

  // See Driver::submit(). The event's effects are never performed before this returns.
  [[nodiscard]] virtual bool submit(Event event) = 0;

  virtual ExchangeId next_exchange() = 0;
  virtual gossip::LinkId next_link() = 0;
  virtual Uuid next_uuid() = 0;

  // Writes a log line without involving the Replica.
  virtual void note(LogLine notice) = 0;
};

}  // namespace node
