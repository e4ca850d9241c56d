// StoredDocument: a document as its rows are stored, for a peer that holds nothing of it. Neither
// side makes a Document of it: one passes its rows on, the other judges them and puts them down.
//
// Shape    the header (crdt/repository/document_rows.h), then each other row in their order: what
//          stands behind the document's key, from the 00 byte on (crdt/repository/keyspace.h), and
//          the value.
// Laws     where has_local_layout(), the rows hold what a Repository here would store of
//          fragment(), by the same names. Another release may lay them out otherwise: then
//          fragment() is merged.
// Errors   what no document can be is an Error, with a sentence.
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
  // Both are views of the bytes that were read.
  struct Row {
    BytesView name;
    BytesView value;
  };

  // `bytes` must outlive what is returned.
  [[nodiscard]] static Result<StoredDocument> read(BytesView bytes);

  [[nodiscard]] const VersionVector& version() const { return version_; }
  [[nodiscard]] const std::vector<Row>& rows() const { return rows_; }
  // As Document::leaf_sum().
  [[nodiscard]] std::uint64_t leaf_sum() const { return leaf_sum_; }

  // Whether the rows are laid out as here.
  [[nodiscard]] bool has_local_layout() const { return has_local_layout_; }

  // What whoever holds something of it merges.
  [[nodiscard]] Fragment fragment() const;

 private:
  struct Validation;  // What the rows so far held.
  [[nodiscard]] const char* validate_row(const Row& row, Validation& validation);

  VersionVector version_;
  std::vector<Row> rows_;
  std::uint64_t leaf_sum_ = 0;
  bool has_local_layout_ = true;
};

}  // namespace crdt
