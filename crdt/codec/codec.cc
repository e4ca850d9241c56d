#include "crdt/codec/codec.h"

#include <capnp/message.h>
#include <capnp/serialize.h>
#include <kj/exception.h>

#include <algorithm>
#include <cstring>
#include <utility>

#include "crdt/base/common_prefix.h"
#include "crdt/codec/document.capnp.h"
#include "crdt/codec/names.h"
#include "crdt/document/document.h"

namespace crdt {
namespace {

using DotsBuilder = capnp::List<std::uint64_t>::Builder;
using LeavesBuilder = capnp::List<wire::Leaf>::Builder;

// 2 KiB of stack. Most messages on the request path fit, so only the result is allocated.
constexpr std::size_t kScratchWords = 256;

// A document of the maximum size must fit in a fragment, which holds two version vectors.
static_assert(Document::kBytesMax <= kMessageBytesMax);
static_assert(Document::kBytesMax / Document::kLeafBytes <= kLeavesMax);
static_assert(2 * Document::kBytesMax / Document::kEntryBytes <= kReplicasMax);

constexpr std::size_t kStoredLeafBytes = 96;  // A typical size, used to reserve memory.

capnp::Data::Reader to_data(BytesView bytes) { return {unsigned_data(bytes), bytes.size()}; }

unsigned size_of(const auto& list) { return static_cast<unsigned>(list.size()); }

// `fill` builds the message from its root.
template <class Root, class Fill>
Bytes encode_with(const Fill& fill) {
  capnp::word scratch[kScratchWords] = {};
  capnp::MallocMessageBuilder message(kj::arrayPtr(scratch, kScratchWords));
  fill(message.initRoot<Root>());
  const auto segments = message.getSegmentsForOutput();
  Bytes bytes(capnp::computeSerializedSizeInWords(segments) * sizeof(capnp::word), '\0');
  kj::ArrayOutputStream out(kj::arrayPtr(reinterpret_cast<kj::byte*>(bytes.data()), bytes.size()));
  capnp::writeMessage(out, segments);
  return bytes;
}

// `read` converts the root to a Result<T>. Exceptions from Cap'n Proto become errors.
template <class T, class Root, class Read>
Result<T> decode_with(BytesView bytes, const Read& read) {
  if (bytes.size() > kMessageBytesMax) return Error("message is over the size limit");
  if (bytes.size() % sizeof(capnp::word) != 0)
    return Error("message is not a whole number of words");
  const std::size_t count = bytes.size() / sizeof(capnp::word);
  // The elements have the size and alignment of capnp::word. That type cannot be used, because it
  // is not assignable.
  boost::container::small_vector<std::uint64_t, kScratchWords> words(
      count, boost::container::default_init);
  if (count > 0) std::memcpy(words.data(), bytes.data(), bytes.size());
  capnp::ReaderOptions options;
  options.traversalLimitInWords = count * kTraversalFactor;
  options.nestingLimit = kNestingMax;
  try {
    const auto* first = reinterpret_cast<const capnp::word*>(words.data());
    capnp::FlatArrayMessageReader message(kj::arrayPtr(first, count), options);
    return read(message.getRoot<Root>());
  } catch (const kj::Exception&) {
    return Error("message is not well-formed Cap'n Proto");
  }
}

void fill_vector(DotsBuilder out, const VersionVector& vector, const NameTable& names) {
  unsigned i = 0;
  for (const auto& [replica, counter] : vector.entries()) {
    out.set(i++, names.index_of(Dot{replica, counter}));
  }
}

void fill_dots(DotsBuilder out, const std::vector<Dot>& dots, const NameTable& names) {
  for (unsigned i = 0; i < out.size(); ++i) out.set(i, names.index_of(dots[i]));
}

void fill_leaves(LeavesBuilder out, const std::vector<Leaf>& leaves, const NameTable& names) {
  for (unsigned i = 0; i < out.size(); ++i) {
    const Leaf& leaf = leaves[i];
    auto to = out[i];
    to.setDot(names.index_of(leaf.dot));
    to.setRank(leaf.timestamp.micros);
    to.setStamp(names.index_of(leaf.origin));
    to.setPath(to_data(leaf.path));
    if (!leaf.value.empty()) to.setValue(to_data(leaf.value));
  }
}

// Returns true if both leaves have the same replica, origin and timestamp.
bool same_write(const Leaf& a, const Leaf& b) {
  return a.dot.replica == b.dot.replica && a.timestamp == b.timestamp && a.origin == b.origin;
}

bool ascend(const std::vector<Leaf>& leaves) {
  return std::is_sorted(leaves.begin(), leaves.end(),
                        [](const Leaf& a, const Leaf& b) { return a.dot <= b.dot; });
}

// A group is sorted by path, so equal dots need not be adjacent.
bool any_dot_twice(const std::vector<Leaf>& leaves) {
  std::vector<Dot> dots;
  for (const Leaf& leaf : leaves) dots.push_back(leaf.dot);
  std::sort(dots.begin(), dots.end());
  return std::adjacent_find(dots.begin(), dots.end()) != dots.end();
}

const char* fault_of(const Leaf& leaf) {
  if (leaf.path.empty() || leaf.path.size() > kPathBytesMax) return "path is empty or too long";
  if (leaf.value.size() > kValueBytesMax) return "value is too long";
  if (leaf.origin.author.size() > kAuthorBytesMax) return "author is too long";
  if (leaf.dot.replica == ReplicaId{}) return "replica id is zero";
  if (leaf.dot.counter == 0 || leaf.dot.counter > kCounterMax) return "counter is out of range";
  return nullptr;
}

const char* fault_of(const Fragment& fragment) {
  if (!ascend(fragment.fresh)) return "fresh leaves do not ascend";
  for (const Leaf& leaf : fragment.fresh) {
    if (!fragment.version.covers(leaf.dot) || fragment.requester.covers(leaf.dot)) {
      return "fresh dot lies outside what the fragment brings";
    }
  }
  for (const Dot& dot : fragment.kept) {
    if (!fragment.version.covers(dot) || !fragment.requester.covers(dot)) {
      return "kept dot is not covered by both sides";
    }
  }
  return nullptr;
}

}  // namespace

const char* fault_of(const Delta& delta) {
  for (const auto& [replica, counter] : delta.advance.entries()) {
    if (counter <= delta.after.of(replica)) return "delta does not raise what it names";
  }
  if (!ascend(delta.written)) return "written leaves do not ascend";
  for (const Leaf& leaf : delta.written) {
    if (!delta.advance.covers(leaf.dot) || delta.after.covers(leaf.dot)) {
      return "written dot lies outside the delta's interval";
    }
  }
  for (const Dot& dot : delta.killed) {
    // `after` may omit unchanged replicas, but never one that `advance` lists.
    const std::uint64_t known = delta.after.of(dot.replica);
    const bool exact = known > 0 || delta.advance.of(dot.replica) > 0;
    if (exact && dot.counter > known) return "killed dot lies past what the delta follows";
  }
  if (delta.advance.empty() && !delta.killed.empty()) return "delta kills without advancing";
  return nullptr;
}

Bytes encode(const VersionVector& vector) {
  NameTable names;
  names.add(vector);
  names.finish();
  return encode_with<wire::VersionVector>([&](wire::VersionVector::Builder out) {
    names.write(out.initNames());
    fill_vector(out.initEntries(size_of(vector.entries())), vector, names);
  });
}

Bytes encode(const Delta& delta) {
  NameTable names;
  names.add(delta.after);
  names.add(delta.advance);
  names.add(delta.written);
  names.add(delta.killed);
  names.finish();
  return encode_with<wire::Delta>([&](wire::Delta::Builder out) {
    names.write(out.initNames());
    fill_vector(out.initAfter(size_of(delta.after.entries())), delta.after, names);
    fill_vector(out.initAdvance(size_of(delta.advance.entries())), delta.advance, names);
    fill_leaves(out.initWritten(size_of(delta.written)), delta.written, names);
    fill_dots(out.initKilled(size_of(delta.killed)), delta.killed, names);
  });
}

Bytes encode(const Fragment& fragment) {
  NameTable names;
  names.add(fragment.requester);
  names.add(fragment.version);
  names.add(fragment.fresh);
  names.add(fragment.kept);
  names.finish();
  return encode_with<wire::Fragment>([&](wire::Fragment::Builder out) {
    names.write(out.initNames());
    fill_vector(out.initAsker(size_of(fragment.requester.entries())), fragment.requester, names);
    fill_vector(out.initContext(size_of(fragment.version.entries())), fragment.version, names);
    fill_leaves(out.initFresh(size_of(fragment.fresh)), fragment.fresh, names);
    fill_dots(out.initKept(size_of(fragment.kept)), fragment.kept, names);
  });
}

// A group is a zero, the number of leaves, and the leaves. Each leaf has these fields:
//
//   2 * (length of the prefix shared with the previous path) + (1 if same_write())
//   the rest of the path
//   replica id, omitted if same_write()
//   counter
//   timestamp and origin, omitted if same_write()
//   value
Bytes encode_leaves(std::span<const Leaf> group) {
  ByteWriter out;
  out.reserve(group.size() * kStoredLeafBytes).varint(0).varint(group.size());
  const Leaf* before = nullptr;
  for (const Leaf& leaf : group) {
    const std::size_t shared = before == nullptr ? 0 : common_prefix_size(before->path, leaf.path);
    const bool same = before != nullptr && same_write(*before, leaf);
    out.varint(2 * shared + (same ? 1 : 0)).length_prefixed(BytesView(leaf.path).substr(shared));
    if (!same) out.number(leaf.dot.replica.value);
    out.varint(leaf.dot.counter);
    if (!same) {
      out.number(static_cast<std::uint64_t>(leaf.timestamp.micros));
      out.number(leaf.origin.request.high).number(leaf.origin.request.low);
      out.length_prefixed(leaf.origin.author);
    }
    out.length_prefixed(leaf.value);
    before = &leaf;
  }
  return out.take();
}

Result<VersionVector> decode_version_vector(BytesView bytes) {
  const auto read = [](wire::VersionVector::Reader in) -> Result<VersionVector> {
    NameReader names(in.getNames());
    VersionVector vector = names.vector(in.getEntries());
    if (names.fault() != nullptr) return Error(names.fault());
    return vector;
  };
  return decode_with<VersionVector, wire::VersionVector>(bytes, read);
}

Result<Delta> decode_delta(BytesView bytes) {
  const auto read = [](wire::Delta::Reader in) -> Result<Delta> {
    NameReader names(in.getNames());
    Delta delta;
    delta.after = names.vector(in.getAfter());
    delta.advance = names.vector(in.getAdvance());
    delta.written = names.leaves(in.getWritten());
    delta.killed = names.dots(in.getKilled());
    if (names.fault() != nullptr) return Error(names.fault());
    if (const char* fault = fault_of(delta); fault != nullptr) return Error(fault);
    return delta;
  };
  return decode_with<Delta, wire::Delta>(bytes, read);
}

Result<Fragment> decode_fragment(BytesView bytes) {
  const auto read = [](wire::Fragment::Reader in) -> Result<Fragment> {
    NameReader names(in.getNames());
    Fragment fragment;
    fragment.requester = names.vector(in.getAsker());
    fragment.version = names.vector(in.getContext());
    fragment.fresh = names.leaves(in.getFresh());
    fragment.kept = names.dots(in.getKept());
    if (names.fault() != nullptr) return Error(names.fault());
    if (const char* fault = fault_of(fragment); fault != nullptr) return Error(fault);
    return fragment;
  };
  return decode_with<Fragment, wire::Fragment>(bytes, read);
}

// Format 4 starts with the number of leaves, which is never zero.
LeafReader::LeafReader(BytesView group) : in_(group), left_(in_.varint()), format4_(left_ != 0) {
  if (!format4_) left_ = in_.varint();
}

bool LeafReader::next(Leaf& leaf) {
  if (left_ == 0 && in_.at_end()) return false;
  const std::uint64_t prefix_and_flag = in_.varint();
  if (left_ == 0 || in_.bad()) return fail("leaf group is truncated or has trailing bytes");
  const bool same = !format4_ && prefix_and_flag % 2 != 0;
  const std::uint64_t shared = format4_ ? prefix_and_flag : prefix_and_flag / 2;
  if (same && leaf.path.empty()) return fail("first leaf refers to one before it");
  if (shared > leaf.path.size())
    return fail("leaf's shared prefix is longer than the previous path");
  --left_;
  leaf.path.resize(shared);
  leaf.path += in_.length_prefixed();
  if (!same) leaf.dot.replica.value = in_.number();
  leaf.dot.counter = in_.varint();
  if (!same) {
    leaf.timestamp.micros = static_cast<std::int64_t>(in_.number());
    leaf.origin.request.high = in_.number();
    leaf.origin.request.low = in_.number();
    leaf.origin.author = in_.length_prefixed();
  }
  leaf.value = in_.length_prefixed();
  if (in_.bad()) return fail("leaf group is truncated or has trailing bytes");
  const char* fault = fault_of(leaf);
  return fault == nullptr || fail(fault);
}

Result<std::vector<Leaf>> decode_leaves(BytesView bytes) {
  LeafReader in(bytes);
  std::vector<Leaf> group;
  for (Leaf leaf; in.next(leaf);) group.push_back(leaf);
  if (in.fault() != nullptr) return Error(in.fault());
  if (any_dot_twice(group)) return Error("leaf group holds a dot twice");
  return group;
}

}  // namespace crdt
