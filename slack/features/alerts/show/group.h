// What the cluster remembers about one group of alerts. It holds ids and times, but no alert text.
//
// An episode is one incident of the group. Its slot is the second part of the incident's name. The
// document alert/g/<group> has these paths:
//
//   e/<slot>           an EpisodeRecord
//   f/<slot>/<firing>  present if the firing is on the episode's timeline: its Demand
//   r/<slot>/<firing>  the time at which the firing ended, once that is on the timeline
//   n/<slot>/<note>    present if a note about unlisted alerts is on the timeline
//
// Each of the incidents has the key of this document at c/alerts.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "slack/domain/alert/model/rules.h"
#include "slack/domain/alert/model/scope.h"
#include "slack/domain/incident/model/seen_flags.h"
#include "slack/domain/incident/vocabulary/channel_key.h"
#include "slack/features/alerts/formats/payload.h"
#include "slack/runtime/feature/context.h"

namespace slack::alerts {

inline constexpr std::string_view kGroupPath = "c/alerts";
inline constexpr std::string_view kFollowsAlertsPath = "c/recovers";  // In an incident.
inline constexpr std::string_view kAllEndedNote = "all";  // The unlisted alerts have ended.

struct EpisodeRecord {
  std::string workspace;
  std::string actor;
  crdt::WallTime start;  // Of the firing that opened it.
  std::string known;     // The slots that the opening peer knew, concatenated.

  static auto fields(auto& self) {
    return std::tie(self.workspace, self.actor, self.start, self.known);
  }
};

// What an alert asks of its incident.
struct Demand {
  std::string severity{};    // A name, or "" for none.
  Rule rule{};               // Without `match` and `page`.
  bool has_service = false;  // Not stored.

  [[nodiscard]] crdt::Bytes encode() const;
  // Skips the names of policies, with which a value of a release up to 0.6.0 ends.
  [[nodiscard]] static Demand decode(crdt::BytesView bytes);
};

struct Firing {
  crdt::WallTime recorded_at;
  std::optional<crdt::WallTime> end{};
  std::optional<Demand> demand{};  // Release 0.2.0 stores neither this nor a flag.
};

// Episodes whose incidents have been merged appear as one.
struct Episode {
  ChannelId incident;
  EpisodeRecord record;
  std::set<std::string> slots{};
  // When the incident was resolved, withdrawn or forgotten, or its channel archived.
  std::optional<crdt::WallTime> closed_at{};
  bool declared = true;
  std::map<FiringId, Firing> firings{};
  std::set<std::string> notes{};
  SeenFlags seen_flags{};       // Of the incident. They include the firings that are not listed.
  bool follows_alerts = false;  // See auto_resolve.h.
  bool has_recovered = false;   // Muster has resolved it.

  [[nodiscard]] bool has_unlisted() const { return !notes.empty(); }
};

struct Group {
  std::string key;
  std::vector<Episode> episodes;  // By start. Only those whose incident has reached this peer.

  // Returns the newest episode whose incident is open, or nullptr.
  [[nodiscard]] Episode* open_episode();
  // Whether an episode has received the firing.
  [[nodiscard]] bool knows(const FiringId& id) const;
};

// Returns the key of the document for the group that `parts` identify.
[[nodiscard]] std::string group_key(std::initializer_list<std::string_view> parts);

// These fail while a document is corrupt.
[[nodiscard]] crdt::Result<Group> load_group(FeatureContext& context, const std::string& key);
// Returns an episode with only what the incident's document holds, after following merges.
// Returns nothing unless alerts have opened the incident `id`.
[[nodiscard]] crdt::Result<std::optional<Episode>> load_episode(FeatureContext& context,
                                                                ChannelId id);

// Removes all but the `count` most recently opened episodes.
void keep_newest_episodes(crdt::Edit& edit, std::size_t count);

}  // namespace slack::alerts
