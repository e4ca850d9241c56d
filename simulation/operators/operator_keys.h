// Every operator key of a run. Operators sign with a key that the asked peer trusts, so those on
// the far side of a partition go on using one that has been replaced.
#pragma once

#include <algorithm>
#include <nlohmann/json.hpp>
#include <vector>

#include "gossip/crypto/signing_keys.h"

namespace simulation {

class OperatorKeys {
 public:
  explicit OperatorKeys(const gossip::SigningSeed& first) : seeds_{first} {}

  void add(const gossip::SigningSeed& seed) { seeds_.push_back(seed); }

  [[nodiscard]] const gossip::SigningSeed& first() const { return seeds_.front(); }
  [[nodiscard]] bool rotated() const { return seeds_.size() > 1; }

  // Returns the newest key that `roster`, a response to GET /peers, lists.
  [[nodiscard]] gossip::SigningSeed trusted_by(const nlohmann::json& roster) const {
    const nlohmann::json& listed = roster.at("operators");
    return *std::find_if(seeds_.rbegin(), seeds_.rend() - 1, [&](const gossip::SigningSeed& seed) {
      return std::count(listed.begin(), listed.end(), to_hex(verify_key_of(seed))) > 0;
    });
  }

 private:
  std::vector<gossip::SigningSeed> seeds_;
};

}  // namespace simulation
