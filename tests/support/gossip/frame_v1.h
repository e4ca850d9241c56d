// Emulates other releases on the wire: a peer that reads only wire version 1, and a future peer
// that sends more than the current release knows.
//
// Cap'n Proto messages are read with the schemas in tests/gossip/recorded/v1, and other messages
// with tests/support/gossip/change_v1.h. The schemas in tests/gossip/later describe an imaginary
// future release, with one more field in every struct and one new message.
//
// The functions throw std::runtime_error or kj::Exception if version 1 cannot read a frame.
#pragma once

#include <string>
#include <vector>

#include "crdt/base/bytes.h"
#include "tests/support/gossip/change_v1.h"

namespace tests {

struct MessageV1 {
  std::string name;   // The schema's name for the message, such as "hello" or "push".
  std::string text;   // The fields that version 1 knows, with their values.
  crdt::Bytes bytes;  // The message, encoded again without the fields that version 1 lacks.
};

// Decodes one direction of a link.
class FrameDecoderV1 {
 public:
  // Remembers name definitions for later pushes. Omits messages that version 1 does not know.
  [[nodiscard]] std::vector<MessageV1> decode(crdt::BytesView frame);

 private:
  NamesV1 names_;
};

// Rewrites `frame` as the future release would send it. Every new field is set, and unknown
// messages are inserted before, between and after the known ones.
[[nodiscard]] crdt::Bytes as_future_release(crdt::BytesView frame);

// Returns how many unknown messages as_future_release() adds to `frame`.
[[nodiscard]] std::size_t future_messages_added(crdt::BytesView frame);

}  // namespace tests
