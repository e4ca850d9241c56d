// Set reconciliation: finds the symmetric difference of two peers' sets of 64-bit items, with
// traffic proportional to the size of the difference.
//
// This is a rateless invertible Bloom lookup table. The sender produces an endless sequence of
// coded symbols, each the XOR of some items. Symbol i includes an item with probability 1 / (1 +
// i/2). That choice depends only on the item, so both sides make the same one. The receiver
// subtracts its own symbols, and repeatedly removes the item of any *pure* symbol, which is one
// with a single item left. It requests more symbols until the first one is empty.
//
// Decoding takes about 1.35 to 1.7 symbols per differing item. A symbol takes 13 bytes on the wire,
// or 8 in the form kBare. tests/crdt/base/set_sketch_law_test.cc checks that the result is exact.
//
// See Yang, Gilad and Alizadeh, "Practical Rateless Set Reconciliation", SIGCOMM 2024 (arXiv
// 2402.02668).
#pragma once

#include <cstddef>
#include <cstdint>
#include <set>
#include <vector>

#include "crdt/base/bytes.h"
#include "crdt/base/result.h"

namespace crdt {

struct CodedSymbol {
  std::uint64_t items = 0;  // The XOR of the items.
  std::uint32_t check = 0;  // The XOR of the items' checksums.
  std::uint8_t count = 0;   // The number of items, modulo 256. Decoding looks only for 1 and -1.

  bool operator==(const CodedSymbol&) const = default;
};

inline constexpr std::size_t kSymbolsMax = 4'096;  // Per message.

enum class SymbolForm {
  kCounted,
  kBare,  // Only CodedSymbol::items is sent. Every item must be self_checked().
};

// Returns the upper 40 bits of `hash`, followed by a 24-bit checksum of them. Use it only if
// another mechanism finds what the sketch misses. If 200 of 100,000 items differ, one sketch in
// 50,000 misses an item because of a collision. About one in 10,000 never finishes, because a
// symbol with several items looks pure.
[[nodiscard]] std::uint64_t self_checked(std::uint64_t hash);

[[nodiscard]] Bytes encode(const std::vector<CodedSymbol>& symbols,
                           SymbolForm form = SymbolForm::kCounted);
[[nodiscard]] Result<std::vector<CodedSymbol>> decode_symbols(
    BytesView bytes, SymbolForm form = SymbolForm::kCounted);

// Iterates over the indices of the symbols that include an item, in ascending order from 0.
class SymbolIndices {
 public:
  explicit SymbolIndices(std::uint64_t item);

  [[nodiscard]] std::uint64_t symbol() const { return symbol_; }
  void advance();

 private:
  std::uint64_t random_;
  std::uint64_t symbol_ = 0;
};

// Generates the symbols of a set, in order.
class SymbolSource {
 public:
  explicit SymbolSource(std::vector<std::uint64_t> items);  // Accepts any order and duplicates.

  [[nodiscard]] std::vector<CodedSymbol> next(std::size_t count);
  [[nodiscard]] std::uint64_t made() const { return generated_; }
  [[nodiscard]] bool holds(std::uint64_t item) const;

 private:
  struct Item {
    std::uint64_t item;
    SymbolIndices indices;
  };
  std::vector<Item> items_;  // Ascending.
  std::uint64_t generated_ = 0;
};

class SetDecoder {
 public:
  explicit SetDecoder(std::vector<std::uint64_t> ours, SymbolForm form = SymbolForm::kCounted)
      : form_(form), ours_(std::move(ours)) {}

  // Adds the next symbols of the other peer's set.
  void take(const std::vector<CodedSymbol>& theirs);

  // Returns true if the whole difference is known.
  [[nodiscard]] bool done() const { return !symbols_.empty() && symbols_[0] == CodedSymbol{}; }
  [[nodiscard]] std::size_t symbols() const { return symbols_.size(); }

  // REQUIRES done().
  [[nodiscard]] const std::set<std::uint64_t>& only_theirs() const { return only_theirs_; }
  [[nodiscard]] const std::set<std::uint64_t>& only_ours() const { return only_ours_; }

 private:
  struct Found {
    std::uint64_t item;
    std::uint8_t count;  // 1 or, modulo 256, -1.
    SymbolIndices indices;
  };
  void subtract(Found& found, std::vector<std::size_t>& pure);
  [[nodiscard]] bool is_pure(const CodedSymbol& symbol) const;
  [[nodiscard]] bool is_theirs(const CodedSymbol& pure) const;

  SymbolForm form_;
  SymbolSource ours_;
  // The other peer's symbols, minus ours and minus found_. In the form kBare, `check` and `count`
  // are zero.
  std::vector<CodedSymbol> symbols_;
  std::vector<Found> found_;
  std::set<std::uint64_t> only_theirs_;
  std::set<std::uint64_t> only_ours_;
};

}  // namespace crdt
