// A set in which an add wins over a concurrent remove. A remove affects only the adds that it has
// seen.
//
// An element is present while the path "<prefix>/<escaped element>" (crdt/document/path.h) has a
// live leaf. That path must fit kPathBytesMax. An element can have a value, which behaves like a
// register.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "crdt/document/document.h"
#include "crdt/document/edit.h"
#include "crdt/document/path.h"

namespace crdt {

class AddWinsSet {
 public:
  explicit AddWinsSet(std::string prefix) : prefix_(std::move(prefix)) {}

  [[nodiscard]] bool contains(const Document& document, BytesView element) const {
    return !document.at(path(element)).empty();
  }

  // Returns the elements, ordered by path.
  [[nodiscard]] std::vector<Bytes> elements(const Document& document) const;

  // Writes even if the element is present, so that it survives a concurrent remove.
  void add(Edit& edit, BytesView element, Bytes value = {}) const {
    edit.write(path(element), std::move(value));
  }
  void remove(Edit& edit, BytesView element) const { edit.remove(path(element)); }

  [[nodiscard]] std::string path(BytesView element) const { return child_path(prefix_, element); }

 private:
  std::string prefix_;
};

}  // namespace crdt
