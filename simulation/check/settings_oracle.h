// The values that one user's pairs, consent and pause may have after the requests so far.
//
// Any request may take effect, so it adds a possible value. A request that is confirmed, and that
// no other is concurrent with, rules out all earlier values.
#pragma once

#include <map>
#include <set>
#include <string>

#include "simulation/check/persona_listing.h"
#include "simulation/plan/plan.h"

namespace simulation {

class SettingsOracle {
 public:
  void attempted(const PersonaStep& step);
  // REQUIRES that the step's node had seen the effects of all other attempts.
  void confirmed(const PersonaStep& step);
  void token_lost() { possible("consent").insert(""); }
  // Stored settings were destroyed, so every value that a field ever had is possible again.
  void data_lost() { data_lost_ = true; }

  // Returns what is wrong with the listed settings, or an empty string.
  [[nodiscard]] std::string wrong(const ListedUser& user) const;
  // Whether the listed settings would be wrong if no data had been lost.
  [[nodiscard]] bool needs_excuse(const ListedUser& user) const;

 private:
  using Values = std::set<std::string>;  // Every field starts empty.

  [[nodiscard]] Values& possible(const std::string& field);
  [[nodiscard]] std::map<std::string, std::string> effects_of(const PersonaStep& step) const;

  std::map<std::string, Values> possible_;
  std::map<std::string, Values> attempted_;
  bool disconnected_ = false;
  bool data_lost_ = false;
};

}  // namespace simulation
