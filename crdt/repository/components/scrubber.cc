#include "crdt/repository/components/scrubber.h"

#include <algorithm>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "crdt/base/checksum.h"
#include "crdt/repository/components/log_compactor.h"
#include "crdt/repository/document_rows.h"
#include "crdt/repository/keyspace.h"

namespace crdt {

bool Scrubber::step(Transaction& txn, std::size_t rows_max, const DigestItemVisitor& visit) {
  Pass& pass = current_pass();
  std::size_t rows = read_documents(txn, pass, rows_max, visit);
  if (rows < rows_max) rows += read_log_and_records(txn, pass, rows_max - rows, visit);
  digest_.advance_recount(pass.next_row);
  if (rows >= rows_max) return false;
  finish(txn, pass);
  pass_.reset();
  return true;
}

void Scrubber::restart() {
  pass_.reset();
  digest_.cancel_recount();
}

Scrubber::Pass& Scrubber::current_pass() {
  if (pass_) return *pass_;
  due_ = false;
  corruption_.scrub_started();
  digest_.begin_recount();
  expiry_.begin_recount();
  return pass_.emplace(Pass{keyspace::documents(), LogRebuilder(corruption_.log_rows())});
}

std::size_t Scrubber::read_documents(Transaction& txn, Pass& pass, std::size_t rows_max,
                                     const DigestItemVisitor& visit) {
  std::size_t rows = 0;
  while (rows < rows_max && pass.next_row < keyspace::documents_end()) {
    const std::optional<DocumentExtent> extent = first_document_extent(txn, pass.next_row);
    if (!extent) {
      pass.next_row = keyspace::documents_end();
      break;
    }
    const std::string& key = extent->key;
    if (const Result<LoadedDocument> loaded = documents_.verify(txn, key)) {
      count({key, &loaded->document, document_hash(key, loaded->document)}, visit);
      pass.rebuilder.add_document(key, loaded->seq);
    }
    rows += extent->rows;
    pass.next_row = keyspace::document_end(key);
  }
  return rows;
}

std::size_t Scrubber::read_log_and_records(Transaction& txn, Pass& pass, std::size_t rows_max,
                                           const DigestItemVisitor& visit) {
  std::size_t rows = 0;
  const auto scan = [&](const Bytes& begin, const Bytes& end, const auto& read) {
    const Bytes from = std::max(pass.next_row, begin);
    txn.scan(from, end, [&](BytesView row, BytesView raw) {
      if (rows == rows_max) return false;
      ++rows;
      pass.next_row.assign(row).append(1, '\0');
      read(keyspace::tail_of(row), raw);
      return true;
    });
  };
  LogCompactor::Rows log_rows;
  scan(keyspace::log(0), keyspace::log_end(), [&](BytesView key, BytesView raw) {
    Result<LogRow> row = log_.decode(from_big_endian(key), raw);
    if (!row) return;
    pass.rebuilder.add_log_row(*row);
    log_rows.emplace_back(from_big_endian(key), std::move(*row));
  });
  std::vector<Bytes> expired;
  const auto read_record = [&](BytesView key, BytesView raw) {
    const Result<BytesView> value = verify_checksum(raw);
    if (!value) {
      std::ignore = corruption_.report_record(key);
    } else if (expiry_.expired(key, *value)) {
      expired.emplace_back(key);
    } else {
      expiry_.include_in_recount(key, *value);
      count({key, nullptr, record_hash(key, *value)}, visit);
      pass.rebuilder.add_record(key);
    }
  };
  if (rows < rows_max) scan(keyspace::records(), keyspace::records_end(), read_record);
  expiry_.purge(txn, expired);
  LogCompactor(txn, log_, documents_).compact(log_rows);
  return rows;
}

void Scrubber::count(const DigestItem& item, const DigestItemVisitor& visit) {
  digest_.count(item);
  if (visit) visit(item);
}

void Scrubber::finish(Transaction& txn, const Pass& pass) {
  expiry_.finish_recount();
  for (const std::uint64_t seq : pass.rebuilder.write(txn, log_, digest_.digest())) {
    corruption_.log_row_repaired(seq);
  }
  due_ = !corruption_.log_rows().empty();
  // The recount skipped corrupt items. Their repair makes another pass due.
  const bool complete =
      !due_ && corruption_.unreadable_documents() == 0 && corruption_.records().empty();
  if (!digest_.finish_recount(txn, complete) || log_.head() == 0) return;
  Result<LogRow> newest = log_.read(txn, log_.head());
  if (!newest) return;
  newest->digest = digest_.digest();
  log_.overwrite(txn, log_.head(), *newest);
}

}  // namespace crdt
