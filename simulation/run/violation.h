// Lie: what a member with the right key may say, and no honest one does.
#pragma once

#include <cstdint>

#include "crdt/base/bytes.h"
#include "crdt/document/dot.h"
#include "gossip/protocol/member.h"

namespace simulation {

// In a plan, the amount of a fault "lies" says which: its remainder by kViolationKinds.
enum class Violation : std::uint8_t {
  kImpossibleDot,            // Of a leaf, beyond what its own delta brings.
  kUnannouncedId,            // A first-hand change under another id than the link's.
  kFutureTime,               // Until which all records are to be forgotten.
  kReceiverIncarnationJump,  // An incarnation under which the hearer is dead.
  kOwnIncarnationJump,       // One under which the liar is alive.
  kEndlessDocument,          // It is offered, and then sent a byte at a time.
};
inline constexpr std::uint64_t kViolationKinds =
    static_cast<std::uint64_t>(Violation::kEndlessDocument) + 1;

// Who wrote whatever a lie would have stored, and the document that liars make up.
inline constexpr crdt::ReplicaId kForger{0xBAD};
inline constexpr const char* kForgedKey = "forged";

// Messages for the end of a frame to `receiver`.
[[nodiscard]] crdt::Bytes messages_of(Violation violation, gossip::MemberId receiver);

}  // namespace simulation
