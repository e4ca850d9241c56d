// Decides who gets a notice about which alerts.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "slack/features/paging/escalate/alert_pager.h"
#include "slack/features/paging/notices/digests.h"

namespace slack::paging {

// When this peer first found each alert unattended, by its key.
using UnattendedSince = std::map<std::string, crdt::WallTime>;

[[nodiscard]] UnattendedSince unattended_among(const std::vector<AssessedAlert>& firing,
                                               const UnattendedSince& before, crdt::WallTime now);
// Takes the firing alerts of one incident or service. Each part has at least one entry.
[[nodiscard]] std::map<DigestTopic, DigestPart> sort_into_digests(
    FeatureContext& context, const alerts::AlertConfig& config, const Home& home,
    const std::vector<AssessedAlert>& firing, const UnattendedSince& unattended);

}  // namespace slack::paging
