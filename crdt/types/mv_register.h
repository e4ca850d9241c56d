// A multi-value register: the live leaves of one path.
//
// Concurrent writes remain as siblings, at most one per concurrent writer, and every peer selects
// the same winner. Siblings count as one value if their values are equal, or if they come from one
// request that two peers handled. The one with the greatest timestamp represents them.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "crdt/document/document.h"
#include "crdt/document/edit.h"

namespace crdt {

class MvRegister {
 public:
  explicit MvRegister(std::string path) : path_(std::move(path)) {}

  // Returns the leaf with the greatest (timestamp, value, dot), or nullptr.
  [[nodiscard]] const Leaf* winner(const Document& document) const {
    return document.winner(path_);
  }

  // Returns one leaf per distinct value, greatest timestamp first. The pointers are valid until the
  // document changes. Each leaf is compared only with those already selected. If one request wrote
  // both v and w and is shown as v, another request's w is therefore still listed.
  [[nodiscard]] std::vector<const Leaf*> values(const Document& document) const;

  void write(Edit& edit, Bytes value) const { edit.write(path_, std::move(value)); }
  void clear(Edit& edit) const { edit.remove(path_); }

  [[nodiscard]] const std::string& path() const { return path_; }

 private:
  std::string path_;
};

}  // namespace crdt
