#include "gossip/swim/feature_directory.h"

#include "crdt/base/byte_io.h"
#include "crdt/base/hash64.h"

namespace gossip {
namespace {

// Peers compare this value, so its definition is part of the wire format.
std::uint32_t hash_features(MemberId member, const FeatureVersions& features) {
  if (features.empty()) return 0;
  crdt::ByteWriter out;
  out.number(member.value);
  for (const auto& [name, version] : features) out.length_prefixed(name).varint(version);
  return static_cast<std::uint32_t>(crdt::hash64(out.take()));
}

}  // namespace

bool FeatureDirectory::set(MemberId member, const FeatureVersions& features) {
  if (of(member) == features) return false;
  digest_ ^= hash_features(member, of(member)) ^ hash_features(member, features);
  if (features.empty()) {
    features_.erase(member);
  } else {
    features_[member] = features;
  }
  return true;
}

const FeatureVersions& FeatureDirectory::of(MemberId member) const {
  static const FeatureVersions kNone;
  const auto found = features_.find(member);
  return found == features_.end() ? kNone : found->second;
}

}  // namespace gossip
