// Records which features each member runs, this peer included.
//
// A linked member announces its features in Hello. In a sparse cluster the others' features arrive
// with membership updates. A peer that does not know them relays an update without them, so
// neighbours also compare digest() and exchange their views when it differs.
#pragma once

#include <cstdint>
#include <map>

#include "gossip/protocol/features.h"
#include "gossip/protocol/member.h"

namespace gossip {

class FeatureDirectory {
 public:
  // Empty `features` remove the entry. Returns whether anything changed.
  bool set(MemberId member, const FeatureVersions& features);

  // Empty if the member announces no features or has not been heard from.
  [[nodiscard]] const FeatureVersions& of(MemberId member) const;

  // Equal for equal directories, and 0 for an empty one.
  [[nodiscard]] std::uint32_t digest() const { return digest_; }

 private:
  std::map<MemberId, FeatureVersions> features_;
  std::uint32_t digest_ = 0;
};

}  // namespace gossip
