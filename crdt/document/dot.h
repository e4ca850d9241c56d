// A dot identifies one write or removal in a document.
//
// A replica id is 64 random bits, drawn again for every epoch, so a restored or cloned store never
// reuses a dot. The counter numbers one replica's dots in one document, from 1 and without gaps.
//
// See Almeida, Shoker and Baquero, "Delta state replicated data types", JPDC 111 (2018).
#pragma once

#include <compare>
#include <cstdint>

namespace crdt {

struct ReplicaId {
  std::uint64_t value = 0;  // Zero is never drawn, and means "no replica".

  auto operator<=>(const ReplicaId&) const = default;
};

struct Dot {
  ReplicaId replica;
  std::uint64_t counter = 0;

  auto operator<=>(const Dot&) const = default;
};

}  // namespace crdt
