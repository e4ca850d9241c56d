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
#include "slack/runtime/feature/backlog.h"

namespace node {

// Counts since the Replica was built.
struct Counters {
  std::uint64_t admin_refused = 0;  // Admin requests without a valid token.
  std::uint64_t changes = 0;
  std::uint64_t http_requests = 0;
  std::uint64_t peer_warnings = 0;
  std::uint64_t replies_before_every_peer_had_the_change = 0;
  std::uint64_t slack_commands = 0;
  std::uint64_t slack_events = 0;
  std::uint64_t slack_presses = 0;  // Button presses.
  std::uint64_t slack_forged = 0;   // Requests rejected for a wrong signature.
  std::uint64_t slack_rejected = 0;
  std::uint64_t slack_retries = 0;
  std::uint64_t slack_untimely = 0;  // Requests rejected for a timestamp far from the local clock.
  std::uint64_t timeline_events = 0;

  [[nodiscard]] std::map<std::string, std::uint64_t> by_name() const;
};

// The outcomes of checking Slack's signatures.
struct SignatureCounts {
  std::uint64_t genuine = 0;
  std::uint64_t forged = 0;
};

// See node/state/retention.h.
struct RetentionStatus {
  std::chrono::seconds keep{0};
  crdt::WallTime before{};               // The retention cutoff, or zero if there is none.
  std::size_t documents = 0;             // Documents with a cutoff of their own.
  std::optional<crdt::WallTime> oldest;  // The oldest stored record. Absent until it is known.
  std::vector<std::string> waits_for;    // The peers that block a purge that is due.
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
  std::chrono::seconds age{0};  // Time since the last refusal.
  std::string error;            // The error of the last refusal.
};

// What the rotations of the operator keys have left for an operator to decide.
struct OperatorKeyStatus {
  std::vector<std::string> unapproved;     // The peers that only a retired key admits.
  std::vector<std::string> void_removals;  // The members that only a retired key removes.
  bool split = false;                      // Several sets of keys are in force.
  bool file_changed = false;  // The membership file lacks the keys of the first rotation.
};

struct Status {
  std::string name;
  crdt::WallTime time{};           // This peer's clock.
  std::chrono::seconds uptime{0};  // Since the replica was built.
  crdt::ReplicaId epoch;
  bool read_only = false;
  bool complete = false;    // Every other peer is reachable.
  std::string catching_up;  // Why the store must resync before serving, or empty.
  // Times that a peer knew more of a past epoch than this store.
  std::uint64_t rollbacks_found = 0;
  bool duplicate_identity = false;  // Other peers see two processes with this peer's key.
  std::string unknown_peer;  // The key of an unknown peer that was refused recently, or empty.
  crdt::CorruptionCounts corruption;
  std::uint64_t unreadable = 0;  // Corrupt documents that await repair.
  char suffix = 'a';             // This peer's task-number suffix.
  std::string member_state;      // This peer's roster state. Empty if it is not in the roster.
  std::string member_name;       // This peer's name in the roster, if that differs from `name`.
  // Recently refused roster entries and joins, with the reasons.
  std::vector<std::string> roster_refused;
  std::uint64_t log_head = 0;
  crdt::StoreDigest digest;
  // Tasks with conflicting values. Absent if there are too many channels to count them.
  std::optional<std::uint64_t> conflicts;
  std::vector<gossip::PeerStatus> peers;
  // The roster state of each other peer, such as "draining". Empty in a static cluster.
  std::map<gossip::PublicKey, std::string> member_states;
  TokenCounts tokens;
  // How far this peer's clock is ahead of Slack's. Absent without a recent request.
  std::optional<std::chrono::milliseconds> clock_ahead;
  // Why /readyz fails, as a static string. Empty if this peer is ready.
  std::string_view not_ready;
  std::optional<SignatureCounts> since_secret_change;  // Absent until a signing secret changes.
  RetentionStatus retention;
  BoardStatus boards;
  std::map<std::string, slack::Backlog> backlogs;  // By feature, for those with unfinished work.
  // The metrics of all features.
  std::vector<slack::Gauge> gauges;
  std::vector<slack::LabelledCounter> labelled_counters;
  std::vector<slack::Histogram> histograms;
  std::vector<AlertRefusal> refused_alerts;
  std::optional<SystemFacts> system;
  std::map<std::string, std::uint64_t> counters;    // By name.
  std::map<std::string, std::string> counter_help;  // For the counters that features declare.
  gossip::FeatureVersions features;
  OperatorKeyStatus operator_keys;

  // Returns "" if the peer is not in the roster.
  [[nodiscard]] std::string_view member_state_of(const gossip::PeerStatus& peer) const;
};

[[nodiscard]] std::string to_json(const Status& status);

}  // namespace node
