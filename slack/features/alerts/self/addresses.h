// The findings and the trouble that the state of the public addresses causes.
#pragma once

#include <map>
#include <string>

#include "slack/domain/alert/model/self_alerts.h"
#include "slack/runtime/feature/peer_facts.h"
#include "slack/runtime/hooks/finding.h"

namespace slack::alerts {

inline constexpr const char* kNoAddressCode = "no-working-address";

[[nodiscard]] Findings address_findings(FeatureContext& context);

class AddressTroubles {
 public:
  // Call it regularly, and when a verdict has changed.
  void add_to(Troubles& troubles, FeatureContext& context, const PeerFacts& facts);

 private:
  std::map<std::string, crdt::Instant> failing_since_;  // By URL. "" stands for all of them.
};

}  // namespace slack::alerts
