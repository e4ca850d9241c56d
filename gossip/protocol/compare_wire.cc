#include "gossip/protocol/compare_wire.h"

#include <utility>

#include "crdt/base/byte_io.h"
#include "crdt/document/record.h"
#include "crdt/repository/keyspace.h"

namespace gossip {
namespace {

using crdt::ByteReader;
using crdt::Bytes;
using crdt::BytesView;
using crdt::ByteWriter;

// Reads a count of at most `max`, and calls `read` that many times.
template <class Read>
void read_list(ByteReader& in, std::size_t max, Read read) {
  const std::uint64_t count = in.varint();
  if (count > max) in.fail();
  for (std::uint64_t i = 0; i < count && !in.bad(); ++i) read();
}

void read_document(ByteReader& in, Compare& compare) {
  const BytesView key = in.length_prefixed();
  const std::uint64_t hash = in.number();
  if (!crdt::keyspace::valid_document_key(key)) in.fail();
  compare.documents.push_back({std::string(key), hash});
}

void read_record(ByteReader& in, Compare& compare) {
  const BytesView key = in.length_prefixed();
  if (key.empty() || key.size() > crdt::kRecordKeyBytesMax) in.fail();
  compare.records.emplace_back(key);
}

}  // namespace

Bytes compare_body(const Compare& compare) {
  ByteWriter out;
  out.varint(static_cast<std::uint64_t>(compare.step)).varint(compare.round);
  out.varint(compare.numbers.size());
  for (const std::uint64_t number : compare.numbers) out.number(number);
  out.length_prefixed(compare.symbols);
  out.varint(compare.wanted.size());
  for (const std::uint32_t hash : compare.wanted) out.bytes(crdt::big_endian(hash).substr(4));
  out.varint(compare.documents.size());
  for (const DocumentHash& one : compare.documents) out.length_prefixed(one.key).number(one.hash);
  out.varint(compare.records.size());
  for (const Bytes& key : compare.records) out.length_prefixed(key);
  return out.take();
}

crdt::Result<std::optional<Compare>> decode_compare(BytesView body) {
  ByteReader in(body);
  const std::uint64_t step = in.varint();
  if (step > static_cast<std::uint64_t>(Compare::Step::kBarePart)) return std::optional<Compare>();
  Compare compare;
  compare.step = static_cast<Compare::Step>(step);
  compare.round = static_cast<std::uint32_t>(in.varint());
  read_list(in, Compare::kNumbersMax, [&] { compare.numbers.push_back(in.number()); });
  compare.symbols = Bytes(in.length_prefixed());
  read_list(in, Compare::kDifferencesMax, [&] {
    std::uint32_t hash = 0;
    for (int i = 0; i < 4; ++i) hash = hash << 8 | in.byte();
    compare.wanted.push_back(hash);
  });
  read_list(in, Compare::kNamesMax, [&] { read_document(in, compare); });
  read_list(in, Compare::kNamesMax, [&] { read_record(in, compare); });
  if (!in.at_end()) return crdt::Error("malformed anti-entropy message");
  return std::optional<Compare>(std::move(compare));
}

std::uint32_t short_hash(std::uint64_t hash) { return static_cast<std::uint32_t>(hash >> 32); }

std::vector<std::uint32_t> short_hashes(const std::set<std::uint64_t>& hashes) {
  std::vector<std::uint32_t> all;
  all.reserve(hashes.size());
  for (const std::uint64_t hash : hashes) all.push_back(short_hash(hash));
  return all;
}

}  // namespace gossip
