// A snapshot of one peer's state. Replica builds it, and /status and /metrics both render it.
#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "crdt/repository/log_row.h"
#include "crdt/repository/repository.h"
#include "gossip/peer/peer.h"
#include "node/core/event.h"
#include "slack/feature/backlog.h"

namespace node {

// What a Replica counts since the process began.
struct Counters {
  std::uint64_t admin_refused = 0;  // Requests of operators without a token that is known.
  std::uint64_t changes = 0;
  std::uint64_t http_requests = 0;
  std::uint64_t peer_warnings = 0;
  std::uint64_t replies_before_every_peer_had_the_change = 0;
  std::uint64_t slack_commands = 0;
  std::uint64_t slack_events = 0;
  std::uint64_t slack_presses = 0;  // Of the board's buttons.
  std::uint64_t slack_forged = 0;   // Rejected: the signature was not made with our secret.
  std::uint64_t slack_rejected = 0;
  std::uint64_t slack_retries = 0;
  std::uint64_t slack_untimely = 0;  // Rejected: the stamp was minutes away from our clock.
  std::uint64_t timeline_events = 0;

  [[nodiscard]] std::map<std::string, std::uint64_t> by_name() const;
};

// The outcomes of checking Slack's signatures.
struct SignatureCounts {
  std::uint64_t genuine = 0;
  std::uint64_t forged = 0;
};

// What is kept and what is not: node/state/retention.h.
struct RetentionStatus {
  std::chrono::seconds keep{0};
  crdt::WallTime before{};    // Records that were made earlier are forgotten; the epoch: none are.
  std::size_t documents = 0;  // Those of which somebody had records forgotten.
  std::optional<crdt::WallTime> oldest;  // Of the records here; absent before they were counted.
  std::vector<std::string> waits_for;    // Without these peers no record is forgotten that is due.
  bool waits_for_slack = false;          // Or it is not known, for want of requests, whether it is.
};

struct BoardStatus : slack::Backlog {
  bool kept = false;  // This peer has a bot token and can write to its store.
};

// The OAuth tokens in the store, counted by document.
struct TokenCounts {
  std::uint64_t readable = 0;
  std::uint64_t undecryptable = 0;  // Encrypted under another cluster secret.
};

// The deliveries of alerts with one token that were refused for one cause.
struct AlertRefusal {
  std::string token;       // Its name, "(none)" or "(unknown)".
  std::string_view cause;  // A static string, such as "too_large".
  std::uint64_t count = 0;
  std::chrono::seconds age{0};  // Of the last one.
  std::string error;            // Of the last one.
};

struct Status {
  std::string name;
  crdt::WallTime time{};           // This peer's clock.
  std::chrono::seconds uptime{0};  // Since the replica was built.
  crdt::ReplicaId epoch;
  bool read_only = false;
  bool complete = false;              // Every configured peer is linked.
  std::string catching_up;            // Why it serves nothing yet; empty where it does.
  std::uint64_t rollbacks_found = 0;  // Peers that knew more of former runs than this store.
  bool duplicate_identity = false;    // Others see two processes that have its key.
  std::string unknown_peer;           // The key of who was turned away lately; empty: of nobody.
  crdt::Repository::DamageCounts corruption;
  std::uint64_t unreadable = 0;  // Damaged documents that are not healed yet.
  char suffix = 'a';             // Of the tasks that it makes.
  std::string member_state;      // As the roster has it; empty where this node is not in it.
  std::string member_name;       // The same, where the configuration has another.
  std::vector<std::string> roster_refused;  // The last entries and joiners that were, and why.
  std::uint64_t log_head = 0;
  crdt::StoreDigest digest;
  std::optional<std::uint64_t>
      conflicts;  // Tasks in conflict; absent where counting takes too long.
  std::vector<gossip::PeerStatus> peers;
  // The roster state of each other peer, such as "draining". Empty in a static cluster.
  std::map<gossip::PublicKey, std::string> member_states;
  TokenCounts tokens;
  // Of Slack's clock; absent while no request came lately.
  std::optional<std::chrono::milliseconds> clock_ahead;
  std::string_view not_ready;  // What /readyz says, static; empty where this peer is ready.
  std::optional<SignatureCounts> since_secret_change;  // Absent until a signing secret changes.
  RetentionStatus retention;
  BoardStatus boards;
  std::map<std::string, slack::Backlog> backlogs;  // Of other features with unfinished work.
  std::vector<slack::Gauge> gauges;                // Of all features.
  std::vector<AlertRefusal> refused_alerts;
  std::optional<SystemFacts> system;
  std::map<std::string, std::uint64_t> counters;    // By name.
  std::map<std::string, std::string> counter_help;  // For the counters that features declare.
  gossip::FeatureVersions features;

  // Returns "" if the peer is not in the roster.
  [[nodiscard]] std::string_view member_state_of(const gossip::PeerStatus& peer) const;
};

[[nodiscard]] std::string to_json(const Status& status);

}  // namespace node
