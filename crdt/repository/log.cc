// Repository's half that reads its log, and keeps how far others' logs are covered here.
#include <algorithm>
#include <utility>

#include "crdt/base/byte_io.h"
#include "crdt/base/checksum.h"
#include "crdt/base/planted.h"
#include "crdt/repository/keyspace.h"
#include "crdt/repository/repository.h"

namespace crdt {
namespace {

// Nothing where it is damaged: a cursor may claim less than is covered, never more.
Cursor read_cursor(BytesView sealed) {
  const Result<BytesView> value = open_value(sealed);
  if (!value) return {};
  ByteReader in(*value);
  Cursor cursor;
  cursor.run.value = in.number();
  cursor.seq = in.number();
  return in.at_end() ? cursor : Cursor{};
}

}  // namespace

Result<void> Repository::scan_log(std::uint64_t after,
                                  const std::function<bool(std::uint64_t, const LogRow&)>& visit) {
  if (head_ <= after + tail_.size()) {
    const std::uint64_t before = head_ - tail_.size();
    for (std::uint64_t seq = std::max(after, before) + 1; seq <= head_; ++seq) {
      if (!visit(seq, tail_[seq - before - 1])) break;
    }
    return {};
  }
  std::optional<Error> error;
  txn_->scan(keyspace::log(after + 1), keyspace::log_end(), [&](BytesView key, BytesView sealed) {
    const std::uint64_t seq = from_big_endian(keyspace::tail_of(key));
    const Result<BytesView> value = open_value(sealed);
    const Result<LogRow> row = value ? decode_log_row(*value) : value.error();
    if (!row) {
      error = damaged_log_row(seq);
      return false;
    }
    return visit(seq, *row);
  });
  if (error) return *error;
  return {};
}

Result<LogRow> Repository::log_row(std::uint64_t seq) {
  const auto sealed = txn_->get(keyspace::log(seq));
  if (!sealed) return Error("row " + std::to_string(seq) + " of the replication log is missing");
  const Result<BytesView> value = open_value(*sealed);
  Result<LogRow> row = value ? decode_log_row(*value) : value.error();
  if (!row) return damaged_log_row(seq);
  return row;
}

Result<std::uint64_t> Repository::last_touched(const std::string& key) {
  if (const Cached* cached = find(key)) return cached->seq;
  const auto sealed = txn_->get(keyspace::document_header(key));
  if (!sealed) return std::uint64_t{0};
  const Result<BytesView> value = open_value(*sealed);
  if (!value) return damaged_document(key);
  return ByteReader(*value).number();
}

std::uint64_t Repository::usable(const Cursor& cursor) {
  if (cursor.run == run_) return std::min(cursor.seq, head_);
  std::optional<std::uint64_t> end;  // The last seq of the cursor's run, once that run was seen.
  bool found = false;
  txn_->scan(keyspace::runs(), keyspace::runs_end(), [&](BytesView key, BytesView) {
    ByteReader in(keyspace::tail_of(key));
    std::ignore = in.number();  // The ordinal, by which they are sorted.
    const std::uint64_t first = in.number();
    if (found) {
      end = first - 1;
      return false;
    }
    found = in.number() == cursor.run.value;
    return true;
  });
  if (!found) return planted(Bug::kUnknownRunTrusted) ? std::min(cursor.seq, head_) : 0;
  if (planted(Bug::kTurso8129)) end.reset();
  return std::min({cursor.seq, end.value_or(head_), head_});
}

std::optional<std::uint64_t> Repository::feature_cursor(std::string_view feature) {
  const auto sealed = txn_->get(keyspace::feature_cursor(feature));
  if (!sealed) return std::nullopt;
  const Result<BytesView> value = open_value(*sealed);
  if (!value) return std::nullopt;
  return std::min(ByteReader(*value).number(), head_);
}

void Repository::set_feature_cursor(std::string_view feature, std::uint64_t seq) {
  txn_->put(keyspace::feature_cursor(feature), seal_value(big_endian(seq)));
}

Cursor Repository::cursor(BytesView peer) {
  const auto sealed = txn_->get(keyspace::cursor(peer));
  return sealed ? read_cursor(*sealed) : Cursor{};
}

void Repository::set_cursor(BytesView peer, const Cursor& cursor) {
  const Bytes value = ByteWriter().number(cursor.run.value).number(cursor.seq).take();
  txn_->put(keyspace::cursor(peer), seal_value(value));
}

std::map<Bytes, Cursor> Repository::cursors() {
  std::map<Bytes, Cursor> all;
  txn_->scan("c", keyspace::cursors_end(), [&](BytesView key, BytesView sealed) {
    all.emplace(keyspace::tail_of(key), read_cursor(sealed));
    return true;
  });
  return all;
}

}  // namespace crdt
