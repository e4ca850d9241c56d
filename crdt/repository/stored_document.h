// A document in the form of its stored rows, for transfer to a peer that does not have it. Neither
// side builds a Document: the sender copies its rows, and the receiver validates and stores them.
//
// The encoding is the header (crdt/repository/document_rows.h), then the name and the value of each
// other row in key order. All are length-prefixed. A row's name is its key from the 00 byte on
// (crdt/repository/keyspace.h).
//
// Another release may divide a document into rows differently. The receiver then merges fragment()
// instead of copying the rows.
#pragma once

#include <cstdint>
#include <utility>
#include <vector>

#include "crdt/base/bytes.h"
#include "crdt/base/result.h"
#include "crdt/document/delta.h"
#include "crdt/document/version_vector.h"

namespace crdt {

class StoredDocument {
 public:
  // Both fields point into the bytes that were passed to read().
  struct Row {
    BytesView name;
    BytesView value;
  };

  // Returns an error unless `bytes` holds a valid document. `bytes` must outlive the result.
  [[nodiscard]] static Result<StoredDocument> read(BytesView bytes);

  [[nodiscard]] const VersionVector& version() const { return version_; }
  [[nodiscard]] const std::vector<Row>& rows() const { return rows_; }
  // Equals Document::leaf_sum().
  [[nodiscard]] std::uint64_t leaf_sum() const { return leaf_sum_; }

  // Returns true if this release would store fragment() in rows with the same names and leaves.
  [[nodiscard]] bool has_local_layout() const { return has_local_layout_; }

  // Returns the whole document as a fragment, for merging.
  [[nodiscard]] Fragment fragment() const;

 private:
  struct Validation;  // State that is carried from row to row.
  [[nodiscard]] const char* validate_row(const Row& row, Validation& validation);

  VersionVector version_;
  std::vector<Row> rows_;
  std::uint64_t leaf_sum_ = 0;
  bool has_local_layout_ = true;
};

}  // namespace crdt
