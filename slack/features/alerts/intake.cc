#include "slack/features/alerts/intake.h"

#include <array>

#include "slack/runtime/feature/documents.h"

namespace slack::alerts {

std::string_view action_name(IntakeAction action) {
  constexpr std::array<std::string_view, 6> kNames{"ignored", "unmatched", "repeated",
                                                   "updated", "capped",    "opened"};
  return kNames.at(static_cast<std::size_t>(action));
}

std::string service_of_token(FeatureContext& context, std::string_view token) {
  const auto grants = context.document(documents::kGrants.key());
  return grants ? token_service_in(**grants, token) : "";
}

crdt::WallTime Intake::arrival() const {
  return std::chrono::floor<std::chrono::milliseconds>(recording.context.cluster_time());
}

bool Intake::admits(const AlertRecord& record, const Labels& labels, bool is_resolution) const {
  const bool adds = is_resolution ? record.listings.empty() && record.end.at == crdt::WallTime()
                                  : !record.firing() && !rule_for(labels).ignore;
  if (allowance == nullptr || !adds) return true;
  if (allowance->left < 1) {
    ++allowance->refused;
    return false;
  }
  --allowance->left;
  return true;
}

}  // namespace slack::alerts
