// A set in which a revocation wins over a concurrent grant. It is meant for privileges.
//
// The live leaves of "<prefix>/<escaped element>" (crdt/document/path.h) are votes, "in" or "out".
// An element is a member if it has votes and all are "in". Only a later grant that has seen a
// revocation replaces it.
//
// A revocation is never purged, even after all peers have seen it, because a concurrent grant would
// then take effect. The set therefore keeps a leaf for every element that was ever granted or
// revoked.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "crdt/document/document.h"
#include "crdt/document/edit.h"
#include "crdt/document/path.h"

namespace crdt {

class RemoveWinsSet {
 public:
  explicit RemoveWinsSet(std::string prefix) : prefix_(std::move(prefix)) {}

  [[nodiscard]] bool contains(const Document& document, BytesView element) const;

  // Returns the members, ordered by path.
  [[nodiscard]] std::vector<Bytes> elements(const Document& document) const;

  void grant(Edit& edit, BytesView element) const;
  void revoke(Edit& edit, BytesView element) const;

  [[nodiscard]] std::string path(BytesView element) const { return child_path(prefix_, element); }

 private:
  std::string prefix_;
};

}  // namespace crdt
