#include "crdt/repository/stored_document.h"

#include <algorithm>
#include <iterator>
#include <string>

#include "crdt/base/byte_io.h"
#include "crdt/codec/codec.h"
#include "crdt/document/document.h"
#include "crdt/document/idempotency_marker.h"
#include "crdt/repository/document_rows.h"
#include "crdt/repository/keyspace.h"

namespace crdt {
namespace {

constexpr const char* kTooLarge = "it exceeds the document size limit";

}  // namespace

struct StoredDocument::Validation {
  std::vector<Dot> dots;
  Leaf leaf;              // The current leaf. Its memory is reused for the next one.
  std::string path;       // The path of the previous leaf.
  std::size_t bytes = 0;  // The size so far, as Document::estimated_size() counts it.
};

// Returns a description of the error, or nullptr if the row is valid.
const char* StoredDocument::validate_row(const Row& row, Validation& validation) {
  if (keyspace::is_marker(row.name)) {
    const Result<IdempotencyMarker> marker = decode_marker(row.value);
    if (!marker) return "an idempotency marker is malformed";
    has_local_layout_ = has_local_layout_ && keyspace::is_marker_of(row.name, marker->dot);
    validation.dots.push_back(marker->dot);
    validation.bytes += Document::kLeafBytes;
    leaf_sum_ += hash_of(*marker);
    return nullptr;
  }
  LeafReader group(row.value);
  Leaf& leaf = validation.leaf;
  leaf.path.clear();
  validation.path.clear();
  Dot before;
  std::size_t leaves = 0;
  for (; group.next(leaf); ++leaves) {
    const int order = validation.path.compare(leaf.path);
    const bool rises = leaves == 0 || order < 0 || (order == 0 && before < leaf.dot);
    has_local_layout_ =
        has_local_layout_ && rises && group_of(leaf.path) == row.name.substr(1) && !pack(leaf);
    validation.dots.push_back(leaf.dot);
    validation.bytes += Document::kLeafBytes + leaf.path.size() + leaf.value.size();
    // Checked for each leaf, because prefix compression lets a small row expand greatly.
    if (validation.bytes > Document::kBytesMax) return kTooLarge;
    leaf_sum_ += hash_of(leaf);
    validation.path = leaf.path;
    before = leaf.dot;
  }
  if (group.fault() != nullptr) return "a leaf group is malformed";
  has_local_layout_ = has_local_layout_ && leaves > 0;
  return nullptr;
}

Result<StoredDocument> StoredDocument::read(BytesView bytes) {
  ByteReader in(bytes);
  StoredDocument stored;
  Result<DocumentHeader> header = decode_header(in.length_prefixed());
  if (!header) return header.error();
  stored.version_ = std::move(header->version);
  Validation validation;
  while (!in.at_end() && !in.bad()) {
    const Row row{in.length_prefixed(1 + kPathBytesMax), in.length_prefixed()};
    const bool ascends = stored.rows_.empty() || stored.rows_.back().name < row.name;
    if (in.bad() || !row.name.starts_with('\0') || !ascends)
      return Error("its rows are out of order");
    if (const char* fault = stored.validate_row(row, validation)) return Error(fault);
    stored.rows_.push_back(row);
  }
  std::vector<Dot>& dots = validation.dots;
  const auto& entries = stored.version_.entries();
  const bool counts = std::all_of(entries.begin(), entries.end(),
                                  [](const auto& entry) { return entry.second <= kCounterMax; });
  if (!counts) return Error("its version vector is malformed");
  const std::size_t raw = validation.bytes + entries.size() * Document::kEntryBytes;
  if (raw > Document::kBytesMax) return Error(kTooLarge);
  std::sort(dots.begin(), dots.end());
  const bool twice = std::adjacent_find(dots.begin(), dots.end()) != dots.end();
  const bool covered = std::all_of(dots.begin(), dots.end(),
                                   [&](const Dot& dot) { return stored.version_.covers(dot); });
  if (twice || !covered || stored.version_.empty()) return Error("its dots are inconsistent");
  return stored;
}

Fragment StoredDocument::fragment() const {
  Fragment fragment{{}, version_, {}, {}};
  for (const Row& row : rows_) {
    std::vector<Leaf> leaves = *leaves_of_row(row.name, row.value);
    std::move(leaves.begin(), leaves.end(), std::back_inserter(fragment.fresh));
  }
  std::sort(fragment.fresh.begin(), fragment.fresh.end(),
            [](const Leaf& a, const Leaf& b) { return a.dot < b.dot; });
  return fragment;
}

}  // namespace crdt
