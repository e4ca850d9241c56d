// Turns the results of all cases into sentences, each with advice.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "simulation/rehearsal/rings.h"

namespace simulation::rehearsal {

struct NightResult {
  Night night;
  std::map<Outage, Rings> rings{};  // For each of Installation::failures().
};

struct Finding {
  Weakness weakness = Weakness::kNobody;
  Outage failure{};
  std::vector<slack::oncall::Interval> times{};
  std::vector<std::string> services{};
  std::string text{};
  Night night{};  // The first of its cases.
};

// Returns the worst first. What a smaller failure causes already is not repeated, and findings that
// differ only in their times or their services are joined.
[[nodiscard]] std::vector<Finding> findings_of(const Copy& copy, const Installation& installation,
                                               const std::vector<NightResult>& results);

// "Twilio and the site oslo".
[[nodiscard]] std::string label_of(const Installation& installation, const Outage& failure);

}  // namespace simulation::rehearsal
