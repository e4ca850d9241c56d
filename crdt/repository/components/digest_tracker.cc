#include "crdt/repository/components/digest_tracker.h"

#include <utility>

#include "crdt/base/check.h"
#include "crdt/repository/keyspace.h"

namespace crdt {
namespace {

bool is_document_row(BytesView row) { return row.starts_with(keyspace::documents()); }

}  // namespace

void DigestTracker::Sums::add(BytesView row, bool is_new, std::uint64_t difference) {
  const bool document = is_document_row(row);
  if (is_new) ++(document ? digest.documents : digest.records);
  digest.hash += difference;
  const BytesView key = document ? keyspace::document_of(row) : keyspace::tail_of(row);
  parts.at(digest_part_of(key)) += difference;
}

void DigestTracker::open(Transaction& txn) {
  valid_ = !txn.get(keyspace::digest_invalid());
  recount_due_ = recount_due_ || !valid_;
}

void DigestTracker::update(BytesView row, std::optional<std::uint64_t> before,
                           std::uint64_t after) {
  const std::uint64_t difference = after - before.value_or(0);
  sums_.add(row, !before, difference);
  if (recount_ && row < recount_->next_row) recount_->sums.add(row, !before, difference);
}

void DigestTracker::replace_corrupt(Transaction& txn, BytesView row, std::uint64_t after) {
  invalidate(txn);
  // A recount that has passed the corrupt item skipped it.
  if (recount_ && row < recount_->next_row) recount_->sums.add(row, true, after);
}

void DigestTracker::remove_corrupt(Transaction& txn, BytesView row) {
  --(is_document_row(row) ? sums_.digest.documents : sums_.digest.records);
  invalidate(txn);
}

void DigestTracker::invalidate(Transaction& txn) {
  recount_due_ = true;
  if (std::exchange(valid_, false)) txn.put(keyspace::digest_invalid(), {});
}

void DigestTracker::begin_recount() {
  recount_due_ = false;
  recount_ = Recount{keyspace::documents(), {}};
}

void DigestTracker::count(const DigestItem& item) {
  CHECK(recount_.has_value());
  Sums& sums = recount_->sums;
  ++(item.document != nullptr ? sums.digest.documents : sums.digest.records);
  sums.digest.hash += item.hash;
  sums.parts.at(digest_part_of(item.key)) += item.hash;
}

void DigestTracker::advance_recount(BytesView next_row) {
  CHECK(recount_.has_value());
  recount_->next_row = next_row;
}

bool DigestTracker::finish_recount(Transaction& txn, bool complete) {
  CHECK(recount_.has_value());
  const Sums result = recount_->sums;
  recount_.reset();
  sums_.parts = result.parts;
  counted_ = complete;
  if (!complete) return false;
  // After an invalidation during this recount, only the next one makes the digest valid.
  if (!recount_due_ && !std::exchange(valid_, true)) txn.erase(keyspace::digest_invalid());
  return std::exchange(sums_.digest, result.digest) != result.digest;
}

}  // namespace crdt
