#include "crdt/base/set_sketch.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "crdt/base/byte_io.h"
#include "crdt/base/hash64.h"

namespace crdt {
namespace {

constexpr std::uint8_t kOne = 1;
constexpr std::uint8_t kMinusOne = 255;
constexpr int kCheckBits = 24;  // The width of the checksum in a self_checked() item.

// The checksum of an item. It is independent of SymbolIndices.
std::uint32_t check_of(std::uint64_t item) {
  return static_cast<std::uint32_t>(mix64(item ^ 0x9e3779b97f4a7c15) >> 32);
}

void add(CodedSymbol& symbol, std::uint64_t item, std::uint8_t count) {
  symbol.items ^= item;
  symbol.check ^= check_of(item);
  symbol.count = static_cast<std::uint8_t>(symbol.count + count);
}

}  // namespace

std::uint64_t self_checked(std::uint64_t hash) {
  const std::uint64_t kept = hash >> kCheckBits;
  return kept << kCheckBits | check_of(kept) >> (32 - kCheckBits);
}

Bytes encode(const std::vector<CodedSymbol>& symbols, SymbolForm form) {
  ByteWriter out;
  for (const CodedSymbol& symbol : symbols) {
    out.number(symbol.items);
    if (form == SymbolForm::kBare) continue;
    out.bytes(big_endian(symbol.check).substr(4));
    out.bytes(BytesView(reinterpret_cast<const char*>(&symbol.count), 1));
  }
  return out.take();
}

Result<std::vector<CodedSymbol>> decode_symbols(BytesView bytes, SymbolForm form) {
  std::vector<CodedSymbol> symbols;
  ByteReader in(bytes);
  while (!in.at_end() && !in.bad()) {
    if (symbols.size() == kSymbolsMax) return Error("too many sketch symbols");
    CodedSymbol symbol;
    symbol.items = in.number();
    if (form == SymbolForm::kCounted) {
      for (int i = 0; i < 4; ++i) symbol.check = symbol.check << 8 | in.byte();
      symbol.count = in.byte();
    }
    symbols.push_back(symbol);
  }
  if (in.bad()) return Error("a truncated sketch");
  return symbols;
}

SymbolIndices::SymbolIndices(std::uint64_t item) : random_(mix64(item) | 1) {}

// Draws the distance to the next index by inverse transform sampling. IEEE 754 specifies the exact
// result of every operation used, so all machines agree.
void SymbolIndices::advance() {
  random_ *= 0xda942042e4dd58b5;
  const double root = std::sqrt(static_cast<double>(random_) + 1);
  const double stretch = 4294967296.0 / root - 1;
  const double step = std::ceil((static_cast<double>(symbol_) + 1.5) * stretch);
  constexpr double kFar = 1e15;  // Beyond any symbol that is ever sent.
  symbol_ += static_cast<std::uint64_t>(std::clamp(step, 1.0, kFar));
}

SymbolSource::SymbolSource(std::vector<std::uint64_t> items) {
  std::sort(items.begin(), items.end());
  items.erase(std::unique(items.begin(), items.end()), items.end());
  items_.reserve(items.size());
  for (const std::uint64_t item : items) items_.push_back({item, SymbolIndices(item)});
}

std::vector<CodedSymbol> SymbolSource::next(std::size_t count) {
  std::vector<CodedSymbol> symbols(count);
  const std::uint64_t end = generated_ + count;
  for (Item& item : items_) {
    for (; item.indices.symbol() < end; item.indices.advance()) {
      add(symbols[item.indices.symbol() - generated_], item.item, 1);
    }
  }
  generated_ = end;
  return symbols;
}

bool SymbolSource::holds(std::uint64_t item) const {
  const auto found =
      std::lower_bound(items_.begin(), items_.end(), item,
                       [](const Item& one, std::uint64_t wanted) { return one.item < wanted; });
  return found != items_.end() && found->item == item;
}

bool SetDecoder::is_pure(const CodedSymbol& symbol) const {
  if (form_ == SymbolForm::kBare) return symbol.items == self_checked(symbol.items);
  return (symbol.count == kOne || symbol.count == kMinusOne) &&
         symbol.check == check_of(symbol.items);
}

bool SetDecoder::is_theirs(const CodedSymbol& pure) const {
  return form_ == SymbolForm::kBare ? !ours_.holds(pure.items) : pure.count == kOne;
}

void SetDecoder::subtract(Found& found, std::vector<std::size_t>& pure) {
  for (; found.indices.symbol() < symbols_.size(); found.indices.advance()) {
    CodedSymbol& symbol = symbols_[found.indices.symbol()];
    if (form_ == SymbolForm::kBare) {
      symbol.items ^= found.item;
    } else {
      add(symbol, found.item, static_cast<std::uint8_t>(-found.count));
    }
    if (is_pure(symbol)) pure.push_back(found.indices.symbol());
  }
}

void SetDecoder::take(const std::vector<CodedSymbol>& theirs) {
  const std::vector<CodedSymbol> ours = ours_.next(theirs.size());
  std::vector<std::size_t> pure;
  const std::size_t first = symbols_.size();
  for (std::size_t i = 0; i < theirs.size(); ++i) {
    symbols_.push_back({theirs[i].items ^ ours[i].items, 0, 0});
    if (form_ == SymbolForm::kBare) continue;
    symbols_.back().check = theirs[i].check ^ ours[i].check;
    symbols_.back().count = static_cast<std::uint8_t>(theirs[i].count - ours[i].count);
  }
  for (Found& found : found_) subtract(found, pure);
  for (std::size_t i = first; i < symbols_.size(); ++i) {
    if (is_pure(symbols_[i])) pure.push_back(i);
  }
  // Valid symbols never yield more items than there are symbols.
  while (!pure.empty() && found_.size() <= symbols_.size()) {
    const CodedSymbol symbol = symbols_[pure.back()];
    pure.pop_back();
    if (!is_pure(symbol)) continue;  // Another symbol has yielded its item since.
    auto& side = is_theirs(symbol) ? only_theirs_ : only_ours_;
    if (!side.insert(symbol.items).second) continue;  // Invalid symbols can yield one item forever.
    found_.push_back({symbol.items, symbol.count, SymbolIndices(symbol.items)});
    subtract(found_.back(), pure);
  }
}

}  // namespace crdt
