// The settings of a Replica.
#pragma once

#include <chrono>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "crdt/base/instant.h"
#include "crdt/repository/cache_limits.h"
#include "gossip/protocol/config.h"
#include "node/core/admin_token.h"
#include "slack/feature/settings.h"

namespace slack {
class Feature;
}

namespace node {

// For how long records are kept: node/state/retention.h.
struct RetentionConfig {
  std::chrono::seconds keep{std::chrono::hours(24) * 365};
  // Between two moves of the horizon: each is a change, and a walk on every peer.
  std::chrono::seconds step{std::chrono::hours(24)};
  // How often it is looked whether every peer is there and holds what the others do.
  std::chrono::seconds check_interval{60};
};

struct ReplicaConfig {
  std::string name;   // This node's name, as operators call it.
  char suffix = 'a';  // Shown in task numbers minted during a split; unique in the cluster.
  std::string signing_secret;            // Slack's.
  std::string previous_signing_secret;   // Also accepted, unless it is empty.
  bool draining = false;                 // As after the event Draining.
  std::vector<AdminToken> admin_tokens;  // Whoever shows none of these is told nothing.
  bool debug_notices = false;  // Whether Notices of Level::kDebug are wanted: one for each change.
  gossip::Config gossip;
  // How long a reply waits for every live peer to hold the change durably, so that the next request
  // finds it on any peer. 25 ms is below what a person notices; 0 replies at once.
  std::chrono::milliseconds reply_hold_max{25};
  RetentionConfig retention;
  crdt::CacheLimits cache;
  bool slack_calls = false;  // Whether a bot token or OAuth is configured.
  slack::AppSettings app;
  // Looks up a time zone. See slack::FeatureContext::utc_offset().
  std::function<std::optional<std::chrono::seconds>(const std::string&, crdt::WallTime)> utc_offset;
  // Creates the features to run. Empty selects slack::make_features().
  std::function<std::vector<std::unique_ptr<slack::Feature>>()> make_features;
};

}  // namespace node
