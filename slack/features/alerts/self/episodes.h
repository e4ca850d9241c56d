// What the peers share about each self-alert, besides its record.
//
// An *episode* lasts from the raising of the alert until no peer sees its cause. In
// documents::kTrouble, it has these paths below its key:
//
//   witness/<peer>  present while that peer sees the cause
//   member/<hash>   for each of Trouble::members that the alert has reported
//   until           the latest Trouble::lasts_until
//   closed          present once a person has closed the alert. It outlasts the alert's record.
#pragma once

#include <map>
#include <set>
#include <string>

#include "slack/runtime/feature/context.h"

namespace slack::alerts {

struct TroubleEpisode {
  std::set<std::string> witnesses{};
  std::set<std::string> members{};
  crdt::WallTime lasts_until{};
  bool is_closed = false;

  bool operator==(const TroubleEpisode&) const = default;
};

[[nodiscard]] std::map<std::string, TroubleEpisode> read_trouble_episodes(
    const crdt::Document& document);
// Writes only the difference, so that concurrent changes merge. An empty `after` ends the episode.
void store_trouble_episode(FeatureContext& context, const std::string& key,
                           const TroubleEpisode& before, const TroubleEpisode& after);

}  // namespace slack::alerts
