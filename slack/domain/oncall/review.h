// Finds what would keep a page from reaching someone. `muster apply`, `muster doctor` and the
// console show the same findings.
#pragma once

#include <string>
#include <vector>

#include "slack/domain/oncall/setup.h"
#include "slack/runtime/hooks/finding.h"

namespace slack::oncall {

inline constexpr std::chrono::days kGapNotice{14};

// The steps append to `findings`. The arguments must outlive them.
void review(work::Steps& steps, OnCallSetup& setup, Findings& findings);

// Stores how this peer reads the zone's rules, for review() to compare with the other peers. Call
// it at least once a day. Further calls on that day are cheap.
void publish_zone_rules(FeatureContext& context, const std::string& zone);

}  // namespace slack::oncall
