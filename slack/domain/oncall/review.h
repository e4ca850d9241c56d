// Finds what would keep a page from reaching someone. `muster apply`, `muster doctor` and the
// console show the same findings.
#pragma once

#include <string>
#include <vector>

#include "slack/domain/oncall/setup.h"
#include "slack/runtime/hooks/finding.h"
#include "slack/runtime/hooks/release.h"

namespace slack::oncall {

inline constexpr std::chrono::days kGapNotice{14};

[[nodiscard]] Findings review(OnCallSetup& setup);
// The same in steps, which append to `findings`. The arguments must outlive them.
void review(work::Steps& steps, OnCallSetup& setup, Findings& findings);

// Stores how this peer reads the zone's rules, for review() to compare with the other peers. Call
// it at least once a day. Further calls on that day are cheap.
void publish_zone_rules(FeatureContext& context, const std::string& zone);

// An older peer ignores a whole value if it has a key that is new with paging.
[[nodiscard]] inline bool has_peer_without_paging(const ApplyPreview& preview) {
  return preview.peer != nullptr && preview.peer->has_older_peer &&
         preview.peer->has_older_peer("incident", kRelease03.incident);
}

// Refuses what is at `path` while some peer runs a release before this one. `harm` says what such a
// peer would do, if that is not the usual result of an unknown key. REQUIRES `preview.peer`.
[[nodiscard]] crdt::Result<void> require_release(const ApplyPreview& preview, Release release,
                                                 const std::string& path,
                                                 std::string_view harm = {});

}  // namespace slack::oncall
