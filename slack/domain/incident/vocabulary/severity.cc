#include "slack/domain/incident/vocabulary/severity.h"

#include <vector>

namespace slack::incident {

std::span<const Severity> standard_severities() {
  static const std::vector<Severity> kLevels{
      {"1", "SEV1", "Critical: an outage or data loss that affects most users"},
      {"2", "SEV2", "Major: an important function is broken for many users"},
      {"3", "SEV3", "Minor: limited impact, or a workaround exists"},
      {"4", "SEV4", "Low: no impact on users yet"}};
  return kLevels;
}

}  // namespace slack::incident
