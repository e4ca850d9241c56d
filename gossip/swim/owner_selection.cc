#include "gossip/swim/owner_selection.h"

#include <algorithm>
#include <utility>

#include "crdt/base/byte_io.h"
#include "crdt/base/hash64.h"

namespace gossip {
namespace {

// Among equal hashes, the greater id wins.
std::pair<std::uint64_t, MemberId> rendezvous_weight(std::string_view key, MemberId member) {
  return {crdt::hash64(crdt::ByteWriter().number(member.value).bytes(key).take()), member};
}

}  // namespace

std::optional<MemberId> owner_of(std::string_view key, const std::vector<MemberId>& members) {
  std::optional<std::pair<std::uint64_t, MemberId>> heaviest;
  for (const MemberId member : members) {
    const auto weight = rendezvous_weight(key, member);
    if (!heaviest || weight > *heaviest) heaviest = weight;
  }
  if (!heaviest) return std::nullopt;
  return heaviest->second;
}

std::size_t members_before(std::string_view key, const std::vector<MemberId>& members,
                           MemberId member) {
  if (std::ranges::find(members, member) == members.end()) return members.size();
  const auto own = rendezvous_weight(key, member);
  return static_cast<std::size_t>(std::ranges::count_if(
      members, [&](MemberId other) { return rendezvous_weight(key, other) > own; }));
}

std::vector<MemberId> qualified(std::vector<MemberId> members, const FeatureDirectory& features,
                                std::string_view feature) {
  if (feature.empty()) return members;
  const auto version = [&](MemberId id) { return version_of(features.of(id), feature); };
  std::uint16_t highest = 1;
  for (const MemberId id : members) highest = std::max(highest, version(id));
  std::erase_if(members, [&](MemberId id) { return version(id) < highest; });
  return members;
}

}  // namespace gossip
