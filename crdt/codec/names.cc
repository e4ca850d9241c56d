#include "crdt/codec/names.h"

#include <algorithm>

#include "crdt/base/check.h"
#include "crdt/codec/codec.h"

namespace crdt {
namespace {

constexpr int kCounterBits = 48;
static_assert(kCounterMax == (std::uint64_t{1} << kCounterBits) - 1);

bool origin_before(const Origin* a, const Origin* b) { return *a < *b; }

}  // namespace

Bytes to_bytes(capnp::Data::Reader data) {
  return Bytes(reinterpret_cast<const char*>(data.begin()), data.size());
}

void NameTable::add(const VersionVector& vector) {
  for (const auto& [replica, counter] : vector.entries()) replicas_.push_back(replica);
}

void NameTable::add(const std::vector<Dot>& dots) {
  for (const Dot& dot : dots) {
    if (replicas_.empty() || replicas_.back() != dot.replica) replicas_.push_back(dot.replica);
  }
}

void NameTable::add(const std::vector<Leaf>& leaves) {
  for (const Leaf& leaf : leaves) {
    if (replicas_.empty() || replicas_.back() != leaf.dot.replica) {
      replicas_.push_back(leaf.dot.replica);
    }
    if (origins_.empty() || *origins_.back() != leaf.origin) origins_.push_back(&leaf.origin);
  }
}

void NameTable::finish() {
  std::sort(replicas_.begin(), replicas_.end());
  replicas_.erase(std::unique(replicas_.begin(), replicas_.end()), replicas_.end());
  CHECK(replicas_.size() <= kReplicasMax);
  std::sort(origins_.begin(), origins_.end(), origin_before);
  const auto same = [](const Origin* a, const Origin* b) { return *a == *b; };
  origins_.erase(std::unique(origins_.begin(), origins_.end(), same), origins_.end());
}

std::uint64_t NameTable::index_of(const Dot& dot) const {
  CHECK(dot.counter <= kCounterMax);
  const auto found = std::lower_bound(replicas_.begin(), replicas_.end(), dot.replica);
  CHECK(found != replicas_.end() && *found == dot.replica);
  return static_cast<std::uint64_t>(found - replicas_.begin()) << kCounterBits | dot.counter;
}

std::uint32_t NameTable::index_of(const Origin& origin) const {
  const auto found = std::lower_bound(origins_.begin(), origins_.end(), &origin, origin_before);
  CHECK(found != origins_.end() && **found == origin);
  return static_cast<std::uint32_t>(found - origins_.begin());
}

void NameTable::write(wire::Names::Builder out) const {
  auto replicas = out.initReplicas(static_cast<unsigned>(replicas_.size()));
  for (unsigned i = 0; i < replicas.size(); ++i) replicas.set(i, replicas_[i].value);
  if (origins_.empty()) return;
  auto origins = out.initStamps(static_cast<unsigned>(origins_.size()));
  for (unsigned i = 0; i < origins.size(); ++i) {
    const Origin& origin = *origins_[i];
    origins[i].setRequestHigh(origin.request.high);
    origins[i].setRequestLow(origin.request.low);
    origins[i].setAuthor(capnp::Data::Reader(
        reinterpret_cast<const kj::byte*>(origin.author.data()), origin.author.size()));
  }
}

NameReader::NameReader(wire::Names::Reader names) {
  read_replicas(names.getReplicas());
  read_origins(names.getStamps());
}

void NameReader::read_replicas(capnp::List<std::uint64_t>::Reader list) {
  if (list.size() > kReplicasMax) return fail("message names too many replicas");
  for (const std::uint64_t value : list) {
    const ReplicaId before = replicas_.empty() ? ReplicaId{} : replicas_.back();
    if (ReplicaId{value} <= before) return fail("replica ids are zero or do not ascend");
    replicas_.push_back(ReplicaId{value});
  }
}

void NameReader::read_origins(capnp::List<wire::Stamp>::Reader list) {
  if (list.size() > kLeavesMax) return fail("message names too many stamps");
  for (const auto in : list) {
    const auto author = in.getAuthor();
    if (author.size() > kAuthorBytesMax) return fail("author is too long");
    Origin origin{{in.getRequestHigh(), in.getRequestLow()}, to_bytes(author)};
    if (!origins_.empty() && origin <= origins_.back()) return fail("stamps do not ascend");
    origins_.push_back(std::move(origin));
  }
}

Dot NameReader::dot(std::uint64_t packed) {
  const std::uint64_t index = packed >> kCounterBits;
  const std::uint64_t counter = packed & kCounterMax;
  if (counter == 0) fail("counter is zero");
  if (index >= replicas_.size()) fail("dot refers past the table of replicas");
  return Dot{index < replicas_.size() ? replicas_[index] : ReplicaId{}, counter};
}

VersionVector NameReader::vector(capnp::List<std::uint64_t>::Reader list) {
  VersionVector vector;
  std::size_t next_index = 0;
  for (const std::uint64_t packed : list) {
    const Dot entry = dot(packed);
    if (packed >> kCounterBits < next_index) fail("vector names a replica twice or out of order");
    if (fault() != nullptr) break;
    next_index = (packed >> kCounterBits) + 1;
    vector.advance(entry.replica, entry.counter);
  }
  return vector;
}

std::vector<Dot> NameReader::dots(capnp::List<std::uint64_t>::Reader list) {
  std::vector<Dot> dots;
  if (list.size() > kLeavesMax) fail("message has too many dots");
  for (const std::uint64_t packed : list) {
    const Dot next = dot(packed);
    if (!dots.empty() && next <= dots.back()) fail("dots do not ascend");
    if (fault() != nullptr) break;
    dots.push_back(next);
  }
  return dots;
}

std::vector<Leaf> NameReader::leaves(capnp::List<wire::Leaf>::Reader list) {
  std::vector<Leaf> leaves;
  if (list.size() > kLeavesMax) fail("message has too many leaves");
  // A list can claim more elements than it has bytes, so its size must not decide the allocation.
  constexpr unsigned kInitialCapacity = 64;
  leaves.reserve(std::min(list.size(), kInitialCapacity));
  for (const auto in : list) {
    if (fault() != nullptr) break;
    leaves.push_back(leaf(in));
  }
  return leaves;
}

Leaf NameReader::leaf(wire::Leaf::Reader in) {
  const auto path = in.getPath();
  const auto value = in.getValue();
  if (path.size() == 0 || path.size() > kPathBytesMax) fail("path is empty or too long");
  if (value.size() > kValueBytesMax) fail("value is too long");
  if (in.getStamp() >= origins_.size()) fail("leaf refers past the table of stamps");
  const Dot dot = this->dot(in.getDot());
  if (fault() != nullptr) return {};
  return Leaf{to_bytes(path), dot, LwwTimestamp{in.getRank()}, origins_[in.getStamp()],
              to_bytes(value)};
}

}  // namespace crdt
