#include "crdt/repository/components/cursors.h"

#include "crdt/base/byte_io.h"
#include "crdt/base/checksum.h"
#include "crdt/repository/keyspace.h"

namespace crdt {
namespace {

Cursor open_cursor(BytesView raw) {
  const Result<BytesView> value = verify_checksum(raw);
  if (!value) return {};
  ByteReader in(*value);
  Cursor cursor;
  cursor.epoch.value = in.number();
  cursor.seq = in.number();
  return in.at_end() ? cursor : Cursor{};
}

}  // namespace

Cursor read_peer_cursor(Transaction& txn, BytesView peer) {
  const auto raw = txn.get(keyspace::cursor(peer));
  return raw ? open_cursor(*raw) : Cursor{};
}

std::map<Bytes, Cursor> read_peer_cursors(Transaction& txn) {
  std::map<Bytes, Cursor> all;
  txn.scan(keyspace::cursor({}), keyspace::cursors_end(), [&](BytesView key, BytesView raw) {
    all.emplace(keyspace::tail_of(key), open_cursor(raw));
    return true;
  });
  return all;
}

void write_peer_cursor(Transaction& txn, BytesView peer, const Cursor& cursor) {
  const Bytes value = ByteWriter().number(cursor.epoch.value).number(cursor.seq).take();
  txn.put(keyspace::cursor(peer), with_checksum(value));
}

void erase_peer_cursors(Transaction& txn) {
  for (const auto& [peer, cursor] : read_peer_cursors(txn)) txn.erase(keyspace::cursor(peer));
}

bool write_validation_basis(Transaction& txn, BytesView basis) {
  const auto raw = txn.get(keyspace::validation_basis());
  const Result<BytesView> last = raw ? verify_checksum(*raw) : BytesView();
  if (last && *last == basis) return false;
  txn.put(keyspace::validation_basis(), with_checksum(Bytes(basis)));
  if (!raw) return false;
  erase_peer_cursors(txn);
  return true;
}

std::optional<std::uint64_t> read_feature_cursor(Transaction& txn, std::string_view feature) {
  const auto raw = txn.get(keyspace::feature_cursor(feature));
  if (!raw) return std::nullopt;
  const Result<BytesView> value = verify_checksum(*raw);
  if (!value) return std::nullopt;
  return ByteReader(*value).number();
}

void write_feature_cursor(Transaction& txn, std::string_view feature, std::uint64_t seq) {
  txn.put(keyspace::feature_cursor(feature), with_checksum(big_endian(seq)));
}

}  // namespace crdt
