// Lie: what a member with the right key may say, and no honest one does.
#pragma once

#include <cstdint>

#include "crdt/base/bytes.h"
#include "crdt/document/dot.h"
#include "gossip/protocol/member.h"

namespace simulation {

// In a plan, the amount of a fault "lies" says which: its remainder by kLies.
enum class Lie : std::uint8_t {
  kImpossibleDot,    // Of a leaf, beyond what its own delta brings.
  kUnannouncedId,    // A first-hand change under another id than the link's.
  kFutureTime,       // Until which all records are to be forgotten.
  kJumpOfAnother,    // An incarnation under which the hearer is dead.
  kJumpOfItsOwn,     // One under which the liar is alive.
  kEndlessDocument,  // It is offered, and then sent a byte at a time.
};
inline constexpr std::uint64_t kLies = static_cast<std::uint64_t>(Lie::kEndlessDocument) + 1;

// Who wrote whatever a lie would have stored, and the document that liars make up.
inline constexpr crdt::ReplicaId kForger{0xBAD};
inline constexpr const char* kForgedKey = "forged";

// Messages for the end of a frame to `hearer`.
[[nodiscard]] crdt::Bytes messages_of(Lie lie, gossip::MemberId hearer);

}  // namespace simulation
