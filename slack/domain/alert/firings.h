// Reads an alert's firings from its history, its record, and the pages that it shares.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "slack/domain/alert/history.h"
#include "slack/domain/alert/model/record.h"
#include "slack/domain/incident/model/audience.h"

namespace slack::alerts {

struct AlertHistory {
  AlertRecord record;
  std::vector<AlertFiring> firings{};  // The oldest first.
  // The alerts in whose histories this one's pages are recorded.
  std::set<std::string> first_alerts{};
  std::set<std::uint64_t> outdated{};  // The events that were left out, and should be removed.
  bool has_purged_details = false;     // The record has those of a firing that is over and purged.
};

// Returns the strictest of the incidents that have shown it.
[[nodiscard]] Privacy privacy_of_firing(FeatureContext& context, const AlertFiring& firing);

// Returns the time until which `muster forget --alert` has purged the alert, or else the epoch.
[[nodiscard]] crdt::WallTime own_cutoff(const std::string& alert,
                                        const crdt::RetentionCutoff& cutoff);

// The one rule for an alert's text, wherever it is stored. A firing is purged if it
//
// 1. began before the purge of an incident among the `homes` that showed it,
// 2. began before the purge of the alert itself, and has ended, or
// 3. ended before the cutoff of all records.
[[nodiscard]] bool is_purged_firing(const std::string& alert, const std::set<std::string>& homes,
                                    crdt::WallTime started, std::optional<crdt::WallTime> ended,
                                    const crdt::RetentionCutoff& cutoff);

// Whether a page's steps, messages and answers are read for all of its alerts, or for its first.
enum class SharedPages { kForEachAlert, kOnce };

// Leaves out the firings and notes that have been purged, and the firings that ended before
// `kept_from`. Fails while a document is corrupt. REQUIRES a valid id.
[[nodiscard]] crdt::Result<AlertHistory> load_alert_history(
    FeatureContext& context, const std::string& alert,
    SharedPages shared = SharedPages::kForEachAlert, crdt::WallTime kept_from = {});

}  // namespace slack::alerts
