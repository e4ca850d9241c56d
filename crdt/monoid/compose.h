// Monoids that are built from other monoids.
#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <tuple>
#include <utility>
#include <vector>

#include "crdt/monoid/monoid.h"

namespace crdt {

// Several monoids, combined side by side.
template <Monoid... Parts>
struct Product {
  std::tuple<Parts...> parts;

  // REQUIRES that exactly one part has the type.
  template <class Part>
  [[nodiscard]] Part& get() {
    return std::get<Part>(parts);
  }
  template <class Part>
  [[nodiscard]] const Part& get() const {
    return std::get<Part>(parts);
  }

  void combine(const Product& other) {
    [&]<std::size_t... kIndex>(std::index_sequence<kIndex...>) {
      (std::get<kIndex>(parts).combine(std::get<kIndex>(other.parts)), ...);
    }(std::index_sequence_for<Parts...>());
  }
  void write(ByteWriter& out) const {
    std::apply([&](const Parts&... part) { (part.write(out), ...); }, parts);
  }
  [[nodiscard]] static Product read(ByteReader& in) {
    return {std::tuple<Parts...>{Parts::read(in)...}};
  }

  bool operator==(const Product&) const = default;
};

// A product whose length is chosen at run time. The shorter operand is padded with identities.
template <Monoid M>
struct Columns {
  std::vector<M> columns;

  void combine(const Columns& other) {
    if (columns.size() < other.columns.size()) columns.resize(other.columns.size());
    for (std::size_t i = 0; i < other.columns.size(); ++i) columns[i].combine(other.columns[i]);
  }
  void write(ByteWriter& out) const {
    out.varint(columns.size());
    for (const M& column : columns) column.write(out);
  }
  [[nodiscard]] static Columns read(ByteReader& in) {
    Columns result;
    for (std::uint64_t left = in.varint(); left > 0 && !in.bad(); --left) {
      result.columns.push_back(M::read(in));
    }
    return result;
  }

  bool operator==(const Columns&) const = default;
};

// One monoid per key. Only the kGroupsMax greatest keys are kept, and all others are combined in
// overflow(). A key that is kept in the end was never evicted, so order still does not matter.
template <Monoid M, std::size_t kGroupsMax>
class GroupBy {
 public:
  using Groups = std::map<Bytes, M, std::less<>>;

  [[nodiscard]] const Groups& groups() const { return groups_; }
  [[nodiscard]] const std::optional<M>& overflow() const { return overflow_; }

  // Returns the value to which inputs with this key are added. It is valid until the next change.
  [[nodiscard]] M& at(BytesView key) {
    const auto place = groups_.lower_bound(key);
    if (place != groups_.end() && place->first == key) return place->second;
    if (groups_.size() == kGroupsMax) {
      if (place == groups_.begin()) return spill();
      spill().combine(groups_.extract(groups_.begin()).mapped());
    }
    return groups_.emplace_hint(place, key, M{})->second;
  }

  void combine(const GroupBy& other) {
    for (const auto& [key, value] : other.groups_) at(key).combine(value);
    if (other.overflow_) spill().combine(*other.overflow_);
  }

  void write(ByteWriter& out) const {
    out.varint(groups_.size());
    for (const auto& [key, value] : groups_) value.write(out.length_prefixed(key));
    out.byte(overflow_ ? 1 : 0);
    if (overflow_) overflow_->write(out);
  }

  [[nodiscard]] static GroupBy read(ByteReader& in) {
    GroupBy result;
    for (std::uint64_t left = in.varint(); left > 0 && !in.bad(); --left) {
      M& value = result.at(in.length_prefixed());
      value.combine(M::read(in));
    }
    if (in.byte() != 0) result.spill().combine(M::read(in));
    return result;
  }

  bool operator==(const GroupBy&) const = default;

 private:
  M& spill() { return overflow_ ? *overflow_ : overflow_.emplace(); }

  Groups groups_;
  std::optional<M> overflow_;
};

}  // namespace crdt
