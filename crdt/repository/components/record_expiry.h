// Applies the retention cutoff (crdt/repository/retention_cutoff.h) to records.
//
// A record is expired as soon as the cutoff passes it, on every peer alike. Purging its row later
// has no visible effect.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "crdt/base/bytes.h"
#include "crdt/base/instant.h"
#include "crdt/document/document.h"
#include "crdt/repository/retention_cutoff.h"
#include "crdt/repository/transaction.h"

namespace crdt {

class RecordExpiry {
 public:
  // Returns nothing for a record that never expires.
  using OriginOf = std::function<std::optional<RecordOrigin>(BytesView key, BytesView value)>;

  // No record expires if `origin_of` is empty.
  explicit RecordExpiry(OriginOf origin_of) : origin_of_(std::move(origin_of)) {}

  // Reads the stored cutoff. If it is corrupt, purged records can return until it is repaired.
  void open(Transaction& txn);
  // Must follow every change to a document. Returns true if the change advanced the cutoff.
  [[nodiscard]] bool follow(const std::string& key, const Document& document);
  [[nodiscard]] const RetentionCutoff& cutoff() const { return cutoff_; }

  [[nodiscard]] bool expired(BytesView key, BytesView value) const;
  // Erases the rows of expired records.
  void purge(Transaction& txn, const std::vector<Bytes>& keys);
  [[nodiscard]] std::uint64_t purged() const { return purged_; }

  // The time of the oldest record that can expire. Nothing if there is none, or before a recount.
  [[nodiscard]] std::optional<WallTime> oldest() const { return oldest_; }
  void include_in_oldest(BytesView key, BytesView value) { lower(oldest_, key, value); }
  // A recount replaces oldest() with the minimum over the records that it included.
  void begin_recount() { recounted_oldest_.reset(); }
  void include_in_recount(BytesView key, BytesView value) { lower(recounted_oldest_, key, value); }
  void finish_recount() { oldest_ = recounted_oldest_; }

 private:
  void lower(std::optional<WallTime>& oldest, BytesView key, BytesView value) const;

  OriginOf origin_of_;
  RetentionCutoff cutoff_;
  std::optional<WallTime> oldest_;
  std::optional<WallTime> recounted_oldest_;
  std::uint64_t purged_ = 0;
};

}  // namespace crdt
