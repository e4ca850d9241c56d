// Notes which of a group's alerts its sender no longer lists.
#pragma once

#include "slack/features/alerts/formats/payload.h"
#include "slack/features/alerts/store/report_writer.h"
#include "slack/runtime/hooks/finding.h"

namespace slack::alerts {

// Returns the delivery's ReportPattern::group_source, or 0 if it may not list its whole group.
[[nodiscard]] std::uint64_t group_source_of(const Intake& intake, const Payload& payload);

// Alertmanager leaves out what is silenced or inhibited, and lists it again if it still fires
// afterwards. Nothing is stored while two servers seem to share the token, because each leaves out
// the other's alerts. Returns false if the store failed.
[[nodiscard]] bool store_omissions(const Intake& intake, const Payload& payload,
                                   ReportFacts& facts);

// Has one for each token with which two servers seem to have sent the same group lately.
[[nodiscard]] Findings shared_token_findings(FeatureContext& context);

}  // namespace slack::alerts
