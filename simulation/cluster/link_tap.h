// A man in the middle of a link between two peers. It has both private keys, decrypts every frame
// and may replace it.
//
// The tap takes the bytes that either end sends and returns the bytes that each end must receive.
// It buffers frames only while their receiver has not finished its handshake.
#pragma once

#include <functional>
#include <vector>

#include "crdt/base/rng.h"
#include "gossip/crypto/secure_channel.h"
#include "gossip/protocol/config.h"

namespace simulation {

class LinkTap {
 public:
  // Returns the frame to forward in place of `frame`.
  using Pass = std::function<crdt::Bytes(bool from_dialler, crdt::BytesView frame)>;

  struct Out {
    crdt::Bytes to_dialler;
    crdt::Bytes to_accepter;
  };

  LinkTap(const gossip::Config& dialler, const gossip::Config& accepter, crdt::Rng& rng, Pass pass);

  [[nodiscard]] Out start();
  [[nodiscard]] Out bytes(bool from_dialler, crdt::BytesView bytes);

 private:
  struct End {
    gossip::SecureChannel channel;
    std::vector<crdt::Bytes> waiting;  // Frames for this end.
  };
  [[nodiscard]] crdt::Bytes deliver(End& end);

  Pass pass_;
  End dialler_;
  End accepter_;
};

}  // namespace simulation
