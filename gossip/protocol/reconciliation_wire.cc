#include "gossip/protocol/reconciliation_wire.h"

#include <algorithm>
#include <map>
#include <string>
#include <utility>

#include "crdt/base/byte_io.h"
#include "crdt/codec/codec.h"
#include "crdt/document/record.h"
#include "crdt/repository/keyspace.h"

namespace gossip {
namespace {

using crdt::ByteReader;
using crdt::Bytes;
using crdt::BytesView;
using crdt::ByteWriter;
using crdt::ReplicaId;
using crdt::VersionVector;

void write_key(ByteWriter& out, BytesView key, BytesView& last) {
  const auto differs = std::mismatch(key.begin(), key.end(), last.begin(), last.end()).first;
  const auto same = static_cast<std::size_t>(differs - key.begin());
  out.varint(same).length_prefixed(key.substr(same));
  last = key;
}

// Marks `in` as bad if the key is malformed or not greater than `last`.
Bytes read_key(ByteReader& in, const Bytes& last, std::size_t size_max) {
  const std::uint64_t same = in.varint();
  if (same > last.size()) {
    in.fail();
    return {};
  }
  Bytes key = last.substr(0, same);
  key += in.length_prefixed(size_max);
  if (key.empty() || key.size() > size_max || key <= last) in.fail();
  return key;
}

class ReplicaNames {
 public:
  void write(ByteWriter& out, ReplicaId replica) {
    const auto [known, added] = numbers_.try_emplace(replica, numbers_.size());
    out.varint(known->second);
    if (added) out.number(replica.value);
  }

  ReplicaId read(ByteReader& in) {
    const std::uint64_t number = in.varint();
    if (number > known_.size()) in.fail();
    if (number == known_.size()) known_.push_back({in.number()});
    return in.bad() ? ReplicaId{} : known_[number];
  }

 private:
  std::map<ReplicaId, std::uint64_t> numbers_;
  std::vector<ReplicaId> known_;
};

// Writes the entries that differ from `base`. A counter of 0 removes an entry.
void write_version(ByteWriter& out, const VersionVector& version, const VersionVector& base,
                   ReplicaNames& names) {
  std::vector<VersionVector::Entry> changes;
  for (const auto& [replica, counter] : version.entries()) {
    if (base.of(replica) != counter) changes.emplace_back(replica, counter);
  }
  for (const auto& [replica, counter] : base.entries()) {
    if (version.of(replica) == 0) changes.emplace_back(replica, 0);
  }
  out.varint(changes.size());
  for (const auto& [replica, counter] : changes) {
    names.write(out, replica);
    out.varint(counter);
  }
}

VersionVector read_version(ByteReader& in, const VersionVector& base, ReplicaNames& names) {
  std::map<ReplicaId, std::uint64_t> entries(base.entries().begin(), base.entries().end());
  const std::uint64_t changes = in.varint();
  if (changes > crdt::kReplicasMax) in.fail();
  for (std::uint64_t i = 0; i < changes && !in.bad(); ++i) {
    const ReplicaId replica = names.read(in);
    const std::uint64_t counter = in.varint();
    if (replica == ReplicaId{} || counter > crdt::kCounterMax) in.fail();
    entries[replica] = counter;
  }
  VersionVector version;
  for (const auto& [replica, counter] : entries) {
    if (counter > 0) version.advance(replica, counter);
  }
  if (version.empty()) in.fail();
  return version;
}

}  // namespace

std::size_t entries_of(const ItemList& items) {
  std::size_t entries = 0;
  for (const DocumentVersion& document : items.documents) {
    entries += document.version.entries().size();
  }
  return entries;
}

// Each document starts with 0 and its key, or with its distance in `in_reply_to` from the previous
// document that was found there.
Bytes encode(const ItemList& items, const ItemList& in_reply_to) {
  ByteWriter out;
  ReplicaNames names;
  out.varint(items.head).varint(items.documents.size());
  BytesView last;
  const VersionVector none;
  const VersionVector* base = &none;
  auto next = in_reply_to.documents.begin();
  for (const DocumentVersion& document : items.documents) {
    const auto same =
        std::find_if(next, in_reply_to.documents.end(),
                     [&](const DocumentVersion& one) { return one.key >= document.key; });
    if (same != in_reply_to.documents.end() && same->key == document.key) {
      out.varint(static_cast<std::uint64_t>(same - next) + 1);
      next = same + 1;
      last = document.key;
      base = &same->version;
    } else {
      out.varint(0);
      write_key(out, document.key, last);
    }
    write_version(out, document.version, *base, names);
    base = &document.version;
  }
  out.varint(items.records.size());
  last = {};
  for (const Bytes& key : items.records) write_key(out, key, last);
  return out.take();
}

crdt::Result<ItemList> decode_item_list(BytesView bytes, const ItemList& in_reply_to) {
  ByteReader in(bytes);
  ReplicaNames names;
  ItemList items;
  items.head = in.varint();
  const std::uint64_t documents = in.varint();
  if (documents > Compare::kDifferencesMax) in.fail();
  Bytes last;
  VersionVector base;
  std::size_t next = 0;
  std::size_t entries = 0;
  for (std::uint64_t i = 0; i < documents && !in.bad(); ++i) {
    const std::uint64_t ahead = in.varint();
    if (ahead > in_reply_to.documents.size() - next) in.fail();
    if (ahead > 0 && !in.bad()) {
      next += ahead;
      if (in_reply_to.documents[next - 1].key <= last) in.fail();
      last = in_reply_to.documents[next - 1].key;
      base = in_reply_to.documents[next - 1].version;
    } else {
      last = read_key(in, last, crdt::keyspace::kDocumentKeyBytesMax);
    }
    if (!crdt::keyspace::valid_document_key(last)) in.fail();
    base = read_version(in, base, names);
    entries += base.entries().size();
    if (entries > kEntriesMax) in.fail();
    items.documents.push_back({last, base});
  }
  const std::uint64_t records = in.varint();
  if (records > Compare::kDifferencesMax) in.fail();
  last.clear();
  for (std::uint64_t i = 0; i < records && !in.bad(); ++i) {
    last = read_key(in, last, crdt::kRecordKeyBytesMax);
    items.records.push_back(last);
  }
  if (!in.at_end()) return crdt::Error("malformed set reconciliation message");
  return items;
}

}  // namespace gossip
