// Finds what would keep a page from reaching someone. `muster apply`, `muster doctor` and the
// console show the same findings.
#pragma once

#include <string>
#include <vector>

#include "slack/domain/oncall/setup.h"
#include "slack/runtime/hooks/finding.h"

namespace slack::oncall {

inline constexpr std::chrono::days kGapNotice{14};

[[nodiscard]] Findings review(OnCallSetup& setup);
// The same in steps, which append to `findings`. The arguments must outlive them.
void review(work::Steps& steps, OnCallSetup& setup, Findings& findings);

// Stores how this peer reads the zone's rules, for review() to compare with the other peers. Call
// it at least once a day. Further calls on that day are cheap.
void publish_zone_rules(FeatureContext& context, const std::string& zone);

// The version of the feature "incident" from which rules, settings and playbooks can page.
inline constexpr std::uint16_t kPagingIncidentVersion = 3;

// An older peer ignores a whole value if it has a key that is new with paging.
[[nodiscard]] inline bool has_peer_without_paging(const ApplyPreview& preview) {
  return preview.peer != nullptr && preview.peer->has_older_peer &&
         preview.peer->has_older_peer("incident", kPagingIncidentVersion);
}

// The version of the feature "alerts" that has alert records, services and urgency.
inline constexpr std::uint16_t kServicesVersion = 4;

// For SharedKey::admit. Refuses what is at `path` while a peer would ignore the whole value.
[[nodiscard]] crdt::Result<void> require_services(const ApplyPreview& preview,
                                                  const std::string& path);

// The same for a key that release 0.4.0 would skip.
[[nodiscard]] crdt::Result<void> require_upgrade(const ApplyPreview& preview,
                                                 const std::string& path);

// For SharedKey::admit, because only a running peer knows the zones. `path` has the key "zone".
[[nodiscard]] crdt::Result<void> require_zone(const ApplyPreview& preview, const std::string& path,
                                              const std::string& zone);

}  // namespace slack::oncall
