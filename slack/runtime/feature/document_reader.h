// Read access to a peer's documents, and to what has been decoded from them.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <type_traits>
#include <vector>

#include "crdt/base/result.h"
#include "crdt/document/document.h"

namespace slack {

class DecodedValues;

class DocumentReader {
 public:
  virtual ~DocumentReader() = default;

  // Returns an empty document for an unknown key, and an error while the stored one is corrupt.
  // It adds nothing to the cache of documents.
  [[nodiscard]] virtual crdt::Result<crdt::Document> copy_of(const std::string& key) = 0;
  // Returns the result of `read` for the document. Like copy_of(), but it does not copy a cached
  // one. `read` must not use the store.
  template <class Read>
  [[nodiscard]] crdt::Result<std::invoke_result_t<Read, const crdt::Document&>> inspect(
      const std::string& key, const Read& read) {
    if (const crdt::Document* cached = peek(key)) return read(*cached);
    const auto stored = copy_of(key);
    if (!stored) return stored.error();
    return read(*stored);
  }
  // Returns up to `count` keys that start with `prefix` and sort after `after`.
  [[nodiscard]] virtual std::vector<std::string> document_keys(std::string_view prefix,
                                                               std::string_view after,
                                                               std::size_t count) = 0;
  // Returns a hash that changes with every change to the document. Cheaper than reading it.
  [[nodiscard]] virtual crdt::Result<std::uint64_t> version(const std::string& key) = 0;
  // Use it through decoded.h and derived.h.
  [[nodiscard]] virtual DecodedValues& decoded_values() = 0;

 private:
  // See crdt::ReadView::peek().
  [[nodiscard]] virtual const crdt::Document* peek(const std::string&) { return nullptr; }
};

}  // namespace slack
