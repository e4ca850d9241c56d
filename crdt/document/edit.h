// Collects the writes of one event to one document, and produces their delta.
//
// An Edit does not modify the document. The caller applies the delta, so local and remote changes
// take the same path. Every write and every removal uses a new dot, even the removal of an absent
// path. A later write to a path replaces an earlier one in the same Edit.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "crdt/document/delta.h"
#include "crdt/document/document.h"
#include "crdt/document/document_handle.h"

namespace crdt {

class Edit {
 public:
  // `previous` is the document's version after this replica's previous event in it. The delta's
  // `after` holds only the entries that have changed since. An empty vector is always safe.
  Edit(const Document& document, ReplicaId self, Origin origin, LwwTimestamp time,
       VersionVector previous = {});
  Edit(DocumentHandle document, ReplicaId self, Origin origin, LwwTimestamp time,
       VersionVector previous);

  // Replaces every live leaf of `path`. The timestamp is time(), or one more than the greatest
  // replaced timestamp if that is later. REQUIRES, as do the next two methods, a path within
  // kPathBytesMax and a value within kValueBytesMax.
  void write(std::string_view path, Bytes value);

  // Like write(), with a given timestamp and origin. It is for creating an entity
  // (kCreationTimestamp) and for restoring an old leaf.
  void write_with_timestamp(std::string_view path, Bytes value, LwwTimestamp timestamp,
                            Origin origin);

  // Removes every live leaf of `path`.
  void remove(std::string_view path);

  // Removes a packed marker. REQUIRES that it is the only leaf of its path in the document, and
  // that this Edit does not write to that path.
  void remove(const IdempotencyMarker& marker);

  // Keeps a leaf that an earlier operation of this Edit replaced. It becomes a sibling.
  void keep(const Dot& dot) { std::erase(killed_, dot); }

  // Returns the leaf that this Edit has written to `path`, or nullptr.
  [[nodiscard]] const Leaf* written(std::string_view path) const;

  [[nodiscard]] bool empty() const { return dots_used_ == 0; }
  [[nodiscard]] const Document& document() const { return document_; }
  [[nodiscard]] const Origin& origin() const { return origin_; }
  [[nodiscard]] LwwTimestamp time() const { return time_; }
  [[nodiscard]] ReplicaId self() const { return self_; }

  // Returns the delta, which is empty if there were no operations. Its `after` always includes this
  // replica's counter, so that receivers know where the event's dots begin. The Edit must not be
  // used afterwards.
  [[nodiscard]] Delta finish();

 private:
  // Kills the live leaves of `path`, and returns the dot for the operation that replaces them.
  Dot next_dot(std::string_view path);

  const Document& document_;
  DocumentHandle handle_;  // Null unless the document is in a cache.
  ReplicaId self_;
  Origin origin_;
  LwwTimestamp time_;
  VersionVector previous_;
  std::uint64_t dots_used_ = 0;
  std::map<std::string, Leaf, std::less<>> written_;
  std::vector<Dot> killed_;
};

}  // namespace crdt
