#include "crdt/repository/components/cursors.h"

#include "crdt/base/byte_io.h"
#include "crdt/base/checksum.h"
#include "crdt/repository/keyspace.h"

namespace crdt {
namespace {

Cursor open_cursor(BytesView sealed) {
  const Result<BytesView> value = open_value(sealed);
  if (!value) return {};
  ByteReader in(*value);
  Cursor cursor;
  cursor.run.value = in.number();
  cursor.seq = in.number();
  return in.at_end() ? cursor : Cursor{};
}

}  // namespace

Cursor read_peer_cursor(Transaction& txn, BytesView peer) {
  const auto sealed = txn.get(keyspace::cursor(peer));
  return sealed ? open_cursor(*sealed) : Cursor{};
}

std::map<Bytes, Cursor> read_peer_cursors(Transaction& txn) {
  std::map<Bytes, Cursor> all;
  txn.scan(keyspace::cursor({}), keyspace::cursors_end(), [&](BytesView key, BytesView sealed) {
    all.emplace(keyspace::tail_of(key), open_cursor(sealed));
    return true;
  });
  return all;
}

void write_peer_cursor(Transaction& txn, BytesView peer, const Cursor& cursor) {
  const Bytes value = ByteWriter().number(cursor.run.value).number(cursor.seq).take();
  txn.put(keyspace::cursor(peer), seal_value(value));
}

void erase_peer_cursors(Transaction& txn) {
  for (const auto& [peer, cursor] : read_peer_cursors(txn)) txn.erase(keyspace::cursor(peer));
}

bool set_validation_basis(Transaction& txn, BytesView basis) {
  const auto sealed = txn.get(keyspace::basis());
  const Result<BytesView> last = sealed ? open_value(*sealed) : BytesView();
  if (last && *last == basis) return false;
  txn.put(keyspace::basis(), seal_value(Bytes(basis)));
  if (!sealed) return false;
  erase_peer_cursors(txn);
  return true;
}

std::optional<std::uint64_t> read_feature_cursor(Transaction& txn, std::string_view feature) {
  const auto sealed = txn.get(keyspace::feature_cursor(feature));
  if (!sealed) return std::nullopt;
  const Result<BytesView> value = open_value(*sealed);
  if (!value) return std::nullopt;
  return ByteReader(*value).number();
}

void write_feature_cursor(Transaction& txn, std::string_view feature, std::uint64_t seq) {
  txn.put(keyspace::feature_cursor(feature), seal_value(big_endian(seq)));
}

}  // namespace crdt
