// Protocol violations that an authenticated member can send.
#pragma once

#include <cstdint>

#include "crdt/base/bytes.h"
#include "crdt/document/dot.h"
#include "gossip/protocol/member.h"

namespace simulation {

// In a plan, the amount of a kProtocolViolation fault, modulo kViolationKinds, selects one.
enum class Violation : std::uint8_t {
  kImpossibleDot,            // A leaf's dot is beyond what its own delta covers.
  kUnannouncedId,            // A first-hand change has a replica id other than the link's.
  kFutureTime,               // A retention cutoff is far in the future.
  kReceiverIncarnationJump,  // The receiver is declared dead at a huge incarnation.
  kOwnIncarnationJump,       // The sender declares itself alive at a huge incarnation.
  kEndlessDocument,          // A document is offered, and then sent a byte at a time.
  kUnfittingFragment,        // A fragment builds on a version that the receiver does not have.
};
inline constexpr std::uint64_t kViolationKinds =
    static_cast<std::uint64_t>(Violation::kUnfittingFragment) + 1;

// The replica id of all forged writes, and the key of the forged document.
inline constexpr crdt::ReplicaId kForger{0xBAD};
inline constexpr const char* kForgedKey = "forged";

// Returns the messages to append to a frame for `receiver`.
[[nodiscard]] crdt::Bytes messages_of(Violation violation, gossip::MemberId receiver);

}  // namespace simulation
