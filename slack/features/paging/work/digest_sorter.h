// Decides who gets a notice about which alerts.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "slack/features/paging/work/alert_pager.h"
#include "slack/features/paging/work/digests.h"

namespace slack::paging {

// When this peer first found each alert unattended, by its key.
using UnattendedSince = std::map<std::string, crdt::WallTime>;

[[nodiscard]] UnattendedSince unattended_among(const std::vector<AssessedAlert>& firing,
                                               const UnattendedSince& before, crdt::WallTime now);
[[nodiscard]] bool is_stale_alert(const AssessedAlert& one);

// Takes the firing alerts of one incident or service. Each part has at least one entry.
[[nodiscard]] std::map<DigestTopic, DigestPart> sort_into_digests(
    FeatureContext& context, const alerts::AlertConfig& config, const Home& home,
    const std::vector<AssessedAlert>& firing, const UnattendedSince& unattended);

}  // namespace slack::paging
