// A bulletin is what one member says about itself to all others. Only its newest version counts.
#pragma once

#include <cstddef>
#include <cstdint>

#include "crdt/base/bytes.h"
#include "gossip/protocol/member.h"

namespace gossip {

struct Bulletin {
  static constexpr std::size_t kBytesMax = 16 << 10;

  MemberId author;
  std::uint64_t version = 0;
  crdt::Bytes body{};  // The application defines its format.

  bool operator==(const Bulletin&) const = default;
};

// One step of passing a bulletin on (gossip/cluster/bulletin_board.h).
struct BulletinStep {
  enum class Kind : std::uint8_t { kOffer, kRequest, kDelivery };

  Kind kind = Kind::kOffer;
  Bulletin bulletin;  // Only a delivery has the body.

  bool operator==(const BulletinStep&) const = default;
};

}  // namespace gossip
