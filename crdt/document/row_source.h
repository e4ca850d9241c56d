// The stored rows of one document, from which a Document reads back what it has unloaded.
#pragma once

#include <stdexcept>
#include <string>
#include <string_view>
#include <vector>

#include "crdt/document/idempotency_marker.h"
#include "crdt/document/leaf.h"

namespace crdt {

// Thrown when a row that a document has unloaded is missing or corrupt. Nothing may continue with
// an incomplete document, so the catcher must discard the transaction and the Repository.
class UnreadableRow : public std::runtime_error {
 public:
  explicit UnreadableRow(std::string_view document_key)
      : std::runtime_error("a row of the cached document " + std::string(document_key) +
                           " is missing or corrupt") {}
};

// The reading methods throw UnreadableRow.
class RowSource {
 public:
  virtual ~RowSource() = default;

  [[nodiscard]] virtual std::string_view document_key() const = 0;
  // Returns the leaves of a group, in any order.
  [[nodiscard]] virtual std::vector<Leaf> read_group(std::string_view name) = 0;
  // Returns all packed markers, in any order.
  [[nodiscard]] virtual std::vector<IdempotencyMarker> read_markers() = 0;
};

}  // namespace crdt
