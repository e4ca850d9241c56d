// Whom a case's alert has woken, and what is wrong with that.
#pragma once

#include <chrono>
#include <set>
#include <string>
#include <tuple>
#include <vector>

#include "simulation/rehearsal/cases.h"

namespace simulation::rehearsal {

struct Ring {
  std::string person;          // A handle.
  std::string contact;         // Such as "sms".
  std::chrono::seconds after;  // From the alert.

  static auto fields(auto& self) { return std::tie(self.person, self.contact, self.after); }
};

using Rings = std::vector<Ring>;  // Oldest first.

// From the worst to the mildest.
enum class Weakness {
  kNobody,  // Nobody is woken.
  kMissed,  // Someone is, but none of the first step's people.
  kLate,
  kMuted,  // The first ring reaches no contact that can ring a muted phone.
  kGap,    // The first step has nobody.
  kAway,   // A later step has nobody, because of an absence.
  kAlone,  // Only one person is woken.
};

[[nodiscard]] inline bool fails_rehearsal(Weakness weakness) {
  return weakness <= Weakness::kMissed;
}

inline constexpr std::chrono::minutes kLateAfter{5};
// The messages within this time of the earliest count as the first ring.
inline constexpr std::chrono::minutes kFirstRingLasts{2};

[[nodiscard]] Rings first_ring_of(Rings rings);
[[nodiscard]] bool can_ring_muted_phone(const Ring& ring);

[[nodiscard]] std::set<Weakness> weaknesses_of(const Night& night, const Outage& failure,
                                               const Rings& rings);
// Whether no later ring can change those.
[[nodiscard]] bool is_decided(const Night& night, const Outage& failure, const Rings& rings,
                              std::chrono::seconds elapsed);

}  // namespace simulation::rehearsal
