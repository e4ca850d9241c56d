#include "crdt/repository/components/change_log.h"

#include <algorithm>
#include <cstddef>
#include <optional>
#include <string>
#include <utility>

#include "crdt/base/checksum.h"
#include "crdt/repository/keyspace.h"

namespace crdt {
namespace {

constexpr std::size_t kTailRowsMax = 1024;  // More than one batch of requests appends.
// A command's row names two or three items. A much longer row is as cheap to read as to keep.
constexpr std::size_t kTailNamesMax = 16;

}  // namespace

StoreDigest ChangeLog::open(Transaction& txn) {
  tail_.clear();
  const std::optional<Bytes> last = txn.last_key(keyspace::log(0), keyspace::log_end());
  head_ = last ? from_big_endian(keyspace::tail_of(*last)) : 0;
  for (std::uint64_t seq = head_; seq > 0; --seq) {
    if (const Result<LogRow> row = read(txn, seq)) return row->digest;
  }
  return {};
}

std::uint64_t ChangeLog::append(Transaction& txn, LogRow row) {
  txn.put(keyspace::log(++head_), with_checksum(encode(row)));
  if (row.documents.size() + row.records.size() > kTailNamesMax) {
    tail_.clear();
  } else {
    if (tail_.size() == kTailRowsMax) tail_.pop_front();
    tail_.push_back(std::move(row));
  }
  return head_;
}

void ChangeLog::overwrite(Transaction& txn, std::uint64_t seq, const LogRow& row) {
  tail_.clear();
  txn.put(keyspace::log(seq), with_checksum(encode(row)));
}

Result<LogRow> ChangeLog::read(Transaction& txn, std::uint64_t seq) {
  const auto raw = txn.get(keyspace::log(seq));
  if (!raw) return Error("row " + std::to_string(seq) + " of the replication log is missing");
  return decode(seq, *raw);
}

Result<void> ChangeLog::scan(Transaction& txn, std::uint64_t after, const Visitor& visit) {
  if (head_ <= after + tail_.size()) {
    const std::uint64_t before = head_ - tail_.size();
    for (std::uint64_t seq = std::max(after, before) + 1; seq <= head_; ++seq) {
      if (!visit(seq, tail_[seq - before - 1])) break;
    }
    return {};
  }
  std::optional<Error> error;
  txn.scan(keyspace::log(after + 1), keyspace::log_end(), [&](BytesView key, BytesView raw) {
    const std::uint64_t seq = from_big_endian(keyspace::tail_of(key));
    const Result<LogRow> row = decode(seq, raw);
    if (!row) error = row.error();
    return row && visit(seq, *row);
  });
  if (error) return *error;
  return {};
}

Result<LogRow> ChangeLog::decode(std::uint64_t seq, BytesView raw) {
  const Result<BytesView> value = verify_checksum(raw);
  Result<LogRow> row = value ? decode_log_row(*value) : value.error();
  if (!row) return corruption_.report_log_row(seq);
  return row;
}

}  // namespace crdt
