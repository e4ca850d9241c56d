#include "simulation/rehearsal/rings.h"

#include <algorithm>

#include "slack/domain/oncall/contacts/provider.h"

namespace simulation::rehearsal {
namespace {

// A failure lasts, so whoever has not rung by the turn of their last contact never does.
std::chrono::seconds longest_first_delay(const Night& night) {
  std::chrono::seconds longest{0};
  for (const std::string& handle : night.staffing->first) {
    for (const auto& contact : contacts_in(*night.chain, handle))
      longest = std::max(longest, contact.after);
  }
  return longest;
}

}  // namespace

Rings first_ring_of(Rings rings) {
  if (rings.empty()) return rings;
  const std::chrono::seconds end = rings.front().after + kFirstRingLasts;
  std::erase_if(rings, [&](const Ring& one) { return one.after > end; });
  return rings;
}

bool can_ring_muted_phone(const Ring& ring) {
  return slack::oncall::find_provider(ring.contact)->rings_muted_phone;
}

std::set<Weakness> weaknesses_of(const Night& night, const Outage& failure, const Rings& rings) {
  if (rings.empty()) return {Weakness::kNobody};
  const Staffing& staffing = *night.staffing;
  const auto is_first = [&](const Ring& one) { return staffing.first.contains(one.person); };
  if (!staffing.first.empty() && std::ranges::none_of(rings, is_first)) return {Weakness::kMissed};
  std::set<Weakness> found;
  if (rings.front().after > kLateAfter) found.insert(Weakness::kLate);
  if (std::ranges::none_of(first_ring_of(rings), can_ring_muted_phone))
    found.insert(Weakness::kMuted);
  if (staffing.first.empty()) found.insert(Weakness::kGap);
  if (!failure.empty()) return found;
  // PagerDuty has an escalation of its own.
  const auto is_another = [&](const Ring& one) {
    return one.person != rings.front().person || one.contact == slack::oncall::kPagerDuty;
  };
  if (!staffing.away.empty()) {
    found.insert(Weakness::kAway);
  } else if (!staffing.first.empty() && std::ranges::none_of(rings, is_another)) {
    found.insert(Weakness::kAlone);
  }
  return found;
}

bool is_decided(const Night& night, const Outage& failure, const Rings& rings,
                std::chrono::seconds elapsed) {
  if (rings.empty()) return false;
  const std::chrono::seconds waited = elapsed - rings.front().after - kFirstRingLasts;
  return std::ranges::none_of(weaknesses_of(night, failure, rings), [&](Weakness one) {
    return one == Weakness::kAlone || (one == Weakness::kMuted && waited.count() <= 0) ||
           (one == Weakness::kMissed && waited <= longest_first_delay(night));
  });
}

}  // namespace simulation::rehearsal
