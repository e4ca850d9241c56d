// Decodes the messages that one end of a link sends.
#pragma once

#include <vector>

#include "crdt/codec/compact_names.h"
#include "gossip/protocol/message.h"
#include "simulation/core/plaintext_log.h"

namespace simulation {

class WireReader {
 public:
  // Returns the messages in the bytes of one send. Returns none for a handshake, and none on a
  // connection that does not begin with Hello, such as that of a join.
  [[nodiscard]] std::vector<gossip::Message> read(crdt::BytesView bytes, PlaintextLog& log);

 private:
  enum class State { kBeforeHello, kLink, kOtherProtocol };

  void read_frame(std::vector<gossip::Message>& messages);

  State state_ = State::kBeforeHello;
  crdt::Bytes frame_;  // The parts of an unfinished frame.
  crdt::ReceivedNames names_;
};

}  // namespace simulation
