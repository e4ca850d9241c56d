// A bounded cache of decoded documents.
//
// Sizes are counted in leaves. Eviction happens only at the start of insert(), so the cache can
// exceed its capacity, and an entry stays valid until the next insert() or its own erase().
#pragma once

#include <cstddef>
#include <cstdint>
#include <list>
#include <map>
#include <string>

#include "crdt/document/document.h"
#include "crdt/document/version_vector.h"

namespace crdt {

struct CachedDocument {
  Document document;
  std::uint64_t seq = 0;   // The log row that last changed the document.
  VersionVector previous;  // The version after this epoch's last write; empty if unknown.
};

class DocumentCache {
 public:
  explicit DocumentCache(std::size_t leaves_max) : leaves_max_(leaves_max) {}
  DocumentCache(const DocumentCache&) = delete;
  DocumentCache& operator=(const DocumentCache&) = delete;

  // Both return nullptr on a miss. use() also makes the entry the last to be evicted, unless the
  // previous lookup was for the same key: one request looks its document up several times.
  [[nodiscard]] CachedDocument* peek(const std::string& key);
  [[nodiscard]] CachedDocument* use(const std::string& key);

  // `salt` varies which keys a full cache retains. REQUIRES !peek(key).
  CachedDocument& insert(const std::string& key, CachedDocument entry, std::uint64_t salt);
  // Must follow every change to a cached document. REQUIRES peek(key).
  void update_size(const std::string& key);
  // REQUIRES peek(key).
  void erase(const std::string& key);

  [[nodiscard]] std::size_t leaves() const { return leaves_; }

 private:
  struct Slot {
    CachedDocument entry;
    std::size_t leaves = 0;
    std::list<std::string>::iterator position;  // In eviction_order_.
  };
  using Slots = std::map<std::string, Slot>;

  void remove(Slots::iterator slot);

  std::size_t leaves_max_;
  std::size_t leaves_ = 0;
  Slots slots_;
  Slots::iterator recent_ = slots_.end();  // The result of the last lookup.
  std::list<std::string> eviction_order_;  // The front is evicted first.
};

}  // namespace crdt
