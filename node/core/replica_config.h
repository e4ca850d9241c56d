// The settings of a Replica.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "crdt/base/instant.h"
#include "crdt/repository/cache_limits.h"
#include "gossip/protocol/config.h"
#include "node/core/admin_token.h"
#include "slack/runtime/feature/settings.h"

namespace slack {
class Feature;
}

namespace node {

// How long records are kept. See node/state/retention.h.
struct RetentionConfig {
  std::chrono::seconds keep{std::chrono::hours(24) * 365};
  // The smallest advance of the retention cutoff. Each one costs a change and a scrub on every
  // peer.
  std::chrono::seconds step{std::chrono::hours(24)};
  // How often to check whether every peer is reachable and has all changes.
  std::chrono::seconds check_interval{60};
  // Another peer's cutoff is refused if it purges younger records, which Slack may still retry.
  std::chrono::seconds purge_age_min{std::chrono::hours(1)};
};

// The limits of the default for ReplicaConfig::reply_hold_max. A person does not notice the first.
// The shipped proxies give up after 900 ms.
inline constexpr std::chrono::milliseconds kReplyHoldNear{25};
inline constexpr std::chrono::milliseconds kReplyHoldFar{700};
inline constexpr std::uint64_t kReplyHoldMsMax = 2000;  // Of the setting.

struct ReplicaConfig {
  std::string name;  // This peer's name.
  // Added to task numbers that are assigned during a partition. Unique in the cluster.
  char suffix = 'a';
  std::string signing_secret;            // Verifies Slack's requests.
  std::string previous_signing_secret;   // Also accepted, unless it is empty.
  bool draining = false;                 // Has the same effect as the event Draining.
  std::vector<AdminToken> admin_tokens;  // This peer's local tokens.
  bool debug_notices = false;            // Enables a LogLine of Level::kDebug for each change.
  gossip::Config gossip;
  // How long a reply waits for every live peer to hold the change durably, so that the next request
  // finds it on any peer. 0 replies at once. By default, it follows the links' round trips.
  std::optional<std::chrono::milliseconds> reply_hold_max;
  RetentionConfig retention;
  crdt::CacheLimits cache;
  bool slack_calls = false;  // Whether a bot token or OAuth is configured.
  slack::AppSettings app;
  // Looks up a time zone. See slack::FeatureContext::utc_offset().
  std::function<std::optional<std::chrono::seconds>(const std::string&, crdt::WallTime)> utc_offset;
  // Creates the features to run. Empty selects slack::make_features().
  std::function<std::vector<std::unique_ptr<slack::Feature>>()> make_features;
};

// Empty if the peer has none.
[[nodiscard]] inline crdt::BytesView cluster_secret_of(const ReplicaConfig& config) {
  const auto& secret = config.gossip.cluster_secret;
  return secret ? gossip::view_of(secret->bytes) : crdt::BytesView();
}

}  // namespace node
