#include "crdt/codec/compact_delta.h"

#include <algorithm>
#include <boost/container/small_vector.hpp>
#include <string_view>
#include <utility>

#include "crdt/base/check.h"
#include "crdt/codec/codec.h"
#include "crdt/document/idempotency_marker.h"

namespace crdt {
namespace {

// The inline capacity covers a typical event: three peers with a few epochs each.
using Replicas = boost::container::small_vector<ReplicaId, 16>;

// The first byte of a leaf. Unknown flags are rejected, because they belong to another wire
// version.
enum LeafFlags : std::uint8_t {
  kNextDot = 1,        // The dot directly follows the previous leaf's.
  kSameOrigin = 2,     // The origin equals the previous leaf's.
  kSameTimestamp = 4,  // The timestamp equals the previous leaf's.
  kMarkerPath = 8,     // The path is marker_path() of the origin's request.
  kAllFlags = 15,
};

// Minimum encoded sizes.
constexpr std::size_t kLeafBytesMin = 2;     // The flags, and the length of an empty value.
constexpr std::size_t kDotBytesMin = 2;      // A replica index and a counter.
constexpr std::size_t kReplicaBytesMin = 3;  // A reference and two counters.

// Returns the dot just before the first new dot of `delta`. The first leaf is encoded relative to
// it.
Dot before_first(const Delta& delta) {
  if (delta.advance.empty()) return {};
  const ReplicaId replica = delta.advance.entries().front().first;
  return {replica, delta.after.of(replica)};
}

// Returns the length of the path's group, including the trailing slash.
std::size_t group_size(std::string_view path) {
  return std::min(path.size(), group_of(path).size() + 1);
}

// --- Writing ---

Replicas replicas_of(const Delta& delta) {
  Replicas replicas;
  const auto add = [&](ReplicaId replica) {
    if (replicas.empty() || replicas.back() != replica) replicas.push_back(replica);
  };
  for (const auto& [replica, counter] : delta.after.entries()) add(replica);
  for (const auto& [replica, counter] : delta.advance.entries()) add(replica);
  for (const Dot& dot : delta.killed) add(dot.replica);
  std::sort(replicas.begin(), replicas.end());
  replicas.erase(std::unique(replicas.begin(), replicas.end()), replicas.end());
  return replicas;
}

class Writer {
 public:
  Writer(ByteWriter& out, const Delta& delta, SentNames& names)
      : out_(out), delta_(delta), names_(names), replicas_(replicas_of(delta)) {}

  void write() {
    vectors();
    out_.varint(delta_.killed.size());
    Dot before;
    for (const Dot& dot : delta_.killed) this->dot(std::exchange(before, dot), dot);
    out_.varint(delta_.written.size());
    Leaf none;
    none.dot = before_first(delta_);
    const Leaf* previous = &none;
    for (const Leaf& leaf : delta_.written) this->leaf(*std::exchange(previous, &leaf), leaf);
  }

 private:
  void vectors() {
    out_.varint(replicas_.size());
    for (const ReplicaId replica : replicas_) names_.refer(out_, big_endian(replica.value));
    for (const ReplicaId replica : replicas_) out_.varint(delta_.after.of(replica));
    for (const ReplicaId replica : replicas_) {
      const std::uint64_t counter = delta_.advance.of(replica);
      CHECK(counter == 0 || counter > delta_.after.of(replica));
      out_.varint(counter == 0 ? 0 : counter - delta_.after.of(replica));
    }
  }

  std::uint64_t index_of(ReplicaId replica) const {
    const auto found = std::lower_bound(replicas_.begin(), replicas_.end(), replica);
    CHECK(replica == ReplicaId{} || (found != replicas_.end() && *found == replica));
    return static_cast<std::uint64_t>(found - replicas_.begin());
  }

  void dot(const Dot& before, const Dot& dot) {
    out_.varint(index_of(dot.replica) - index_of(before.replica));
    out_.varint(dot.replica == before.replica ? dot.counter - before.counter : dot.counter);
  }

  void leaf(const Leaf& before, const Leaf& leaf) {
    const bool next = leaf.dot == Dot{before.dot.replica, before.dot.counter + 1};
    const bool same_origin = leaf.origin == before.origin;
    const bool same_timestamp = leaf.timestamp == before.timestamp;
    const bool is_marker = marker_request(leaf.path) == leaf.origin.request;
    out_.bytes(Bytes(1, static_cast<char>((next ? kNextDot : 0) | (same_origin ? kSameOrigin : 0) |
                                          (same_timestamp ? kSameTimestamp : 0) |
                                          (is_marker ? kMarkerPath : 0))));
    if (!next) dot(before.dot, leaf.dot);
    if (!same_origin) {
      out_.number(leaf.origin.request.high).number(leaf.origin.request.low);
      names_.refer(out_, leaf.origin.author);
    }
    if (!is_marker) {
      const BytesView path = leaf.path;
      names_.refer(out_, path.substr(0, group_size(path)));
      names_.refer(out_, path.substr(group_size(path)));
    }
    if (!same_timestamp) {
      out_.varint(zigzag(static_cast<std::uint64_t>(leaf.timestamp.micros) -
                         static_cast<std::uint64_t>(before.timestamp.micros)));
    }
    out_.varint(leaf.value.size()).bytes(leaf.value);
  }

  ByteWriter& out_;
  const Delta& delta_;
  SentNames& names_;
  Replicas replicas_;
};

// --- Reading. After an error, reads return meaningless values, which the caller discards. ---

class Reader {
 public:
  Reader(ByteReader& in, const ReceivedNames& names) : in_(in), names_(names) {}

  Delta read() {
    Delta delta;
    replicas();
    vectors(delta);
    const std::uint64_t killed = count(kLeavesMax, kDotBytesMin);
    Dot last;
    for (std::uint64_t i = 0; i < killed && !in_.bad(); ++i) {
      last = dot(last);
      delta.killed.push_back(last);
    }
    Leaf before;
    before.dot = before_first(delta);
    const std::uint64_t written = count(kLeavesMax, kLeafBytesMin);
    for (std::uint64_t i = 0; i < written && !in_.bad(); ++i) {
      delta.written.push_back(leaf(i == 0 ? before : delta.written.back()));
    }
    return delta;
  }

 private:
  // Reads a count. Rejects it if it exceeds `most`, or if the remaining input is too short for it.
  std::uint64_t count(std::size_t most, std::size_t bytes_each) {
    const std::uint64_t count = in_.varint();
    if (count > most || count * bytes_each > in_.left()) in_.fail();
    return in_.bad() ? 0 : count;
  }

  void replicas() {
    const std::uint64_t size = count(kReplicasMax, kReplicaBytesMin);
    for (std::uint64_t i = 0; i < size && !in_.bad(); ++i) {
      const BytesView name = names_.name(in_);
      const ReplicaId replica{name.size() == 8 ? from_big_endian(name) : 0};
      if (replica <= (replicas_.empty() ? ReplicaId{} : replicas_.back())) in_.fail();
      replicas_.push_back(replica);
    }
  }

  std::uint64_t counter_above(std::uint64_t base) {
    const std::uint64_t more = in_.varint();
    if (more > kCounterMax - base) in_.fail();
    return in_.bad() ? base : base + more;
  }

  void vectors(Delta& delta) {
    for (const ReplicaId replica : replicas_) {
      const std::uint64_t counter = counter_above(0);
      if (counter > 0) delta.after.advance(replica, counter);
    }
    for (const ReplicaId replica : replicas_) {
      const std::uint64_t base = delta.after.of(replica);
      const std::uint64_t counter = counter_above(base);
      if (counter > base) delta.advance.advance(replica, counter);
    }
  }

  Dot dot(const Dot& before) {
    const auto from = std::lower_bound(replicas_.begin(), replicas_.end(), before.replica);
    const std::uint64_t further = in_.varint();
    if (further >= static_cast<std::uint64_t>(replicas_.end() - from)) in_.fail();
    if (in_.bad()) return {};
    const ReplicaId replica = *(from + static_cast<std::ptrdiff_t>(further));
    const std::uint64_t base = replica == before.replica ? before.counter : 0;
    const Dot dot{replica, counter_above(base)};
    if (dot.counter == base) in_.fail();
    return dot;
  }

  Origin origin() {
    const std::uint64_t high = in_.number();
    const std::uint64_t low = in_.number();
    const BytesView author = names_.name(in_);
    if (author.size() > kAuthorBytesMax) in_.fail();
    return in_.bad() ? Origin{} : Origin{{high, low}, Bytes(author)};
  }

  std::string path() {
    const BytesView group = names_.name(in_);
    const BytesView rest = names_.name(in_);
    const std::size_t size = group.size() + rest.size();
    if (size == 0 || size > kPathBytesMax) in_.fail();
    return in_.bad() ? std::string() : std::string(group).append(rest);
  }

  Leaf leaf(const Leaf& before) {
    const std::uint8_t flags = in_.byte();
    if ((flags & ~kAllFlags) != 0) in_.fail();
    Leaf leaf;
    leaf.dot =
        (flags & kNextDot) != 0 ? Dot{before.dot.replica, before.dot.counter + 1} : dot(before.dot);
    leaf.origin = (flags & kSameOrigin) != 0 ? before.origin : origin();
    leaf.path = (flags & kMarkerPath) != 0 ? marker_path(leaf.origin.request) : path();
    const std::uint64_t rise = (flags & kSameTimestamp) != 0 ? 0 : unzigzag(in_.varint());
    leaf.timestamp.micros =
        static_cast<std::int64_t>(static_cast<std::uint64_t>(before.timestamp.micros) + rise);
    const std::uint64_t size = in_.varint();
    if (size > kValueBytesMax) in_.fail();
    leaf.value = in_.bytes(size);
    return leaf;
  }

  ByteReader& in_;
  const ReceivedNames& names_;
  Replicas replicas_;
};

}  // namespace

void write_compact(ByteWriter& out, const Delta& delta, SentNames& names) {
  Writer(out, delta, names).write();
}

Result<Delta> read_compact(ByteReader& in, const ReceivedNames& names) {
  Delta delta = Reader(in, names).read();
  if (in.bad()) return Error("compact delta is malformed or exceeds a limit");
  if (const char* fault = fault_of(delta); fault != nullptr) return Error(fault);
  return delta;
}

}  // namespace crdt
