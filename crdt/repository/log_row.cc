#include "crdt/repository/log_row.h"

#include "crdt/base/byte_io.h"

namespace crdt {

Bytes encode(const LogRow& row) {
  constexpr std::size_t kUsualBytes = 256;  // Fits the keys of a document and two records.
  ByteWriter out;
  out.reserve(kUsualBytes).number(row.source.epoch.value).varint(row.source.seq);
  out.varint(row.digest.documents).varint(row.digest.records).number(row.digest.hash);
  out.varint(row.documents.size());
  for (const std::string& key : row.documents) out.length_prefixed(key);
  out.varint(row.records.size());
  for (const Bytes& key : row.records) out.length_prefixed(key);
  for (const std::uint64_t counter : row.previous_counters) out.varint(counter);
  return out.take();
}

Result<LogRow> decode_log_row(BytesView bytes) {
  ByteReader in(bytes);
  LogRow row;
  row.source.epoch.value = in.number();
  row.source.seq = in.varint();
  row.digest.documents = in.varint();
  row.digest.records = in.varint();
  row.digest.hash = in.number();
  for (std::uint64_t left = in.varint(); left > 0 && !in.bad(); --left) {
    row.documents.emplace_back(in.length_prefixed());
  }
  for (std::uint64_t left = in.varint(); left > 0 && !in.bad(); --left) {
    row.records.emplace_back(in.length_prefixed());
  }
  // Only rows of local changes have counters, and only since store format 6.
  const bool own = !in.at_end();
  for (std::size_t i = 0; own && i < row.documents.size(); ++i)
    row.previous_counters.push_back(in.varint());
  if (!in.at_end()) return Error("a row of the replication log is damaged");
  return row;
}

}  // namespace crdt
