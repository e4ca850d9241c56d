// Frames between peers. Every message that decodes must survive a round trip.
#include "gossip/protocol/wire.h"
#include "tests/support/fuzz_target.h"

FUZZ_TARGET(frames) {
  crdt::ReceivedNames names;
  while (!bytes.empty()) {
    const auto messages = gossip::decode_frame(fuzz::take_piece(bytes), names);
    if (!messages) continue;
    for (const gossip::Message& message : *messages) {
      crdt::ReceivedNames fresh;
      const auto again = gossip::decode_frame(gossip::encode(message), fresh);
      CHECK(again && again->size() == 1 && again->front() == message);
    }
  }
}
