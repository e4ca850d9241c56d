// A heartbeat is a request that must keep arriving. See docs/guides/heartbeats.md.
//
// The shared key incident/heartbeats/<name> declares one. The document alert/beat/<name> has:
//
//   at      the time of the latest beat
//   by      the name of the token that sent it. Release 0.4.0 has not stored it.
//   missed  the value of `at` for which an alert was last raised
//   failed  the value of `at` for which the job last reported a failure
//   output  what the job has said about that failure, until its alert has the text
#pragma once

#include <bitset>
#include <chrono>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "slack/base/json/read_value.h"
#include "slack/domain/alert/model/heartbeat_keys.h"
#include "slack/domain/oncall/entries/zone.h"
#include "slack/features/alerts/formats/event.h"
#include "slack/runtime/feature/context.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/shared_config.h"

namespace slack::alerts {

inline const std::string kHeartbeatConfigPrefix = documents::kShared.key(kHeartbeatKeys);
inline constexpr std::size_t kHeartbeatsMax = 1000;

struct Heartbeat {
  std::chrono::seconds every{0};
  std::chrono::seconds grace{0};
  AlertEvent alert{};  // Without a key. Its title may be empty.
  std::string service{};
  // If set, `every` counts only the time on these days. The first is Sunday.
  std::optional<std::bitset<7>> days{};
  std::string zone{};

  [[nodiscard]] std::chrono::seconds silence_max() const {
    return every + grace + std::chrono::days(days ? 7 : 0);
  }
};

[[nodiscard]] Heartbeat read_heartbeat(const ValueReader& root);

struct HeartbeatState {
  std::optional<Heartbeat> heartbeat{};  // Absent unless it is declared and valid.
  bool was_declared = false;             // False if its key has never reached this peer.
  crdt::WallTime declared_at{};          // Of the latest change to the declaration.
  crdt::WallTime beat{};                 // The epoch if there has been none.
  std::set<crdt::WallTime> missed{};
  bool has_failed = false;  // The latest beat says so.
  std::string output{};     // Of the job that has failed.

  // When it counts as missing. REQUIRES `heartbeat`.
  [[nodiscard]] crdt::WallTime due(const ZoneLookup& zones) const;
};

// Fails while a document is corrupt.
[[nodiscard]] crdt::Result<HeartbeatState> load_heartbeat(FeatureContext& context,
                                                          const std::string& name);
// Includes those that have been deleted.
[[nodiscard]] std::vector<std::string> heartbeat_names(FeatureContext& context);

// Both return false if the change could not be stored. `failure` is the output of a job that has
// failed.
[[nodiscard]] bool store_beat(FeatureContext& context, const std::string& name,
                              const std::string& token, const std::optional<std::string>& failure);
[[nodiscard]] bool store_missed(FeatureContext& context, const std::string& name,
                                crdt::WallTime beat);
// The alert's text can be purged and expires, so no copy of it stays with the heartbeat.
void drop_job_output(FeatureContext& context, const std::string& name);

}  // namespace slack::alerts
