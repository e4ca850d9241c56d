// Lets the compiler check a table that is indexed by an enum.
#pragma once

#include <cstddef>

namespace crdt {

// Whether the member `key` of each row is the enumerator whose value is the row's index.
[[nodiscard]] constexpr bool is_in_enum_order(const auto& rows, auto key) {
  for (std::size_t i = 0; i < rows.size(); ++i) {
    if (static_cast<std::size_t>(rows[i].*key) != i) return false;
  }
  return true;
}

}  // namespace crdt
