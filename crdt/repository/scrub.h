// Drives the background scrub of a Repository, and reports what it has counted.
//
// A pass reads the whole store. It reports corruption, recounts the digest, rebuilds corrupt log
// rows, and purges expired records and stale log rows. Writes may happen between its steps.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>

#include "crdt/base/instant.h"
#include "crdt/repository/store_digest.h"

namespace crdt {

struct RepositoryState;

class Scrub {
 public:
  explicit Scrub(RepositoryState& state) : state_(state) {}
  Scrub(const Scrub&) = delete;
  Scrub& operator=(const Scrub&) = delete;

  // Scrubs about `rows_max` more rows, and calls `visit` for each intact document and record.
  // Returns true at the end of the store; the next call starts another pass.
  [[nodiscard]] bool step(std::size_t rows_max, const DigestItemVisitor& visit = {});
  // Makes the next step() start at the first row.
  void restart();
  // True if a pass should start now, because the digest may be wrong or a log row is corrupt.
  [[nodiscard]] bool due() const;

  // True if a pass has read the whole store without finding corruption, and none is due.
  [[nodiscard]] bool counted() const;
  // REQUIRES counted().
  [[nodiscard]] const DigestParts& digest_parts() const;
  // The time of the oldest record that can expire. Nothing if there is none, or before a pass.
  [[nodiscard]] std::optional<WallTime> oldest_record() const;
  // The number of expired records that have been erased since the Repository was created.
  [[nodiscard]] std::uint64_t purged_records() const;

 private:
  RepositoryState& state_;
};

}  // namespace crdt
