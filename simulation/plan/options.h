// The parameters of a run, and the kinds of fault that it may have.
//
// draw_options() keeps what the caller fixed and draws the rest from the seed. Each run disables a
// random subset of the faults, because faults can hide each other (Groce et al., "Swarm Testing",
// ISSTA 2012).
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "crdt/base/result.h"
#include "simulation/core/virtual_time.h"

namespace simulation {

enum class FaultKind {
  // Partitions. Connections either break, or stall and deliver later as TCP does.
  kPartition,  // Two sides.
  kOneWay,     // One side receives but cannot send.
  kBridge,     // Two sides, and one node that both can reach.
  kRing,       // Every node reaches a majority, and no two reach the same one.
  kFlapping,   // A partition that comes and goes.
  kSwizzle,    // Nodes are cut off one by one, and come back in another order.
  // Links.
  kResets,    // Connections break, often in the middle of a frame.
  kFlips,     // Bits flip in transit.
  kDrips,     // Data arrives a few bytes at a time.
  kSlowLink,  // Latency rises to seconds.
  kHalfOpen,  // One end loses its connections, and the other is not notified.
  // A member adds invalid messages to its frames (simulation/run/faulty_peers.h).
  kProtocolViolation,
  kReplay,  // Recorded bytes are sent again, in the same connection and in a new one.
  // Nodes.
  kCrash,      // The process dies at some store operation, and its host resets its connections.
  kPowerLoss,  // The host dies without closing its connections.
  kAllDown,    // All nodes lose power at once.
  kMove,  // The node restarts on a new address. Only runs with this fault configure seed addresses.
  kPause,            // The process is suspended and later resumes.
  kWipe,             // The node restarts with the same identity and an empty disk.
  kStoreRollback,    // The node restarts with an older copy of its store.
  kClone,            // The node restarts with a copy of another node's store.
  kVmRollbackStale,  // Like kVmRollback, but the wall clock is corrected only later. Can lose data.
  kVmRollback,       // The machine's memory and disk return to a snapshot.
  // Disks.
  kDiskError,  // Commits fail with an unknown outcome.
  kReadError,  // Reads fail, and the store reports that.
  kDiskFull,
  kSlowDisk,      // A commit takes up to a second.
  kCorruptStore,  // One bit of one stored value flips.
  kLyingDisk,     // The disk acknowledges syncs that it does not perform.
  // Clocks.
  kClockStep,  // The wall clock jumps by some minutes, in either direction.
  kFarClock,   // The wall clock jumps ten years ahead.
  // Permanent, from the end of the plan on.
  kBroken,  // A minority never recovers. The others must converge without it.
  // Joins.
  kDuringJoin,  // A joiner or its sponsor is cut off, reset or killed at some moment of a join.
  // Calls of Slack's Web API.
  kSlackLimited,   // Slack answers with 429.
  kSlackFailing,   // Slack answers with 503.
  kSlackSilent,    // Calls time out, and may still be executed.
  kSlackDown,      // Slack is unreachable for up to an hour.
  kSlackRefusing,  // Slack answers with error codes such as missing_scope.
};

[[nodiscard]] inline bool is_about_slack(FaultKind kind) {
  return kind >= FaultKind::kSlackLimited;
}

// Whether the fault separates its nodes from the others.
[[nodiscard]] inline bool is_partition(FaultKind kind) {
  return kind == FaultKind::kPartition || kind == FaultKind::kOneWay ||
         kind == FaultKind::kBridge || kind == FaultKind::kFlapping || kind == FaultKind::kSwizzle;
}

// Whether the fault stops its nodes and keeps their disks.
[[nodiscard]] inline bool crashes_nodes(FaultKind kind) {
  return kind == FaultKind::kCrash || kind == FaultKind::kPowerLoss || kind == FaultKind::kAllDown;
}

// Whether the fault resumes its nodes from a VM memory snapshot.
[[nodiscard]] inline bool restores_memory(FaultKind kind) {
  return kind == FaultKind::kVmRollback || kind == FaultKind::kVmRollbackStale;
}

struct FaultInfo {
  FaultKind kind;
  std::string_view name;         // On the command line and in plans.
  std::string_view description;  // "{nodes}" stands for the affected nodes.
  bool by_default;  // Whether it is in the default set. Each run enables about half of that set.
};

[[nodiscard]] const FaultInfo& info_of(FaultKind kind);
[[nodiscard]] const std::vector<FaultInfo>& all_faults();
// Parses a list such as "partition,crash". It may include "all", "none" and "default". A '-' before
// a name removes that fault.
[[nodiscard]] crdt::Result<std::set<FaultKind>> parse_faults(std::string_view list);
[[nodiscard]] std::string to_text(const std::set<FaultKind>& faults);

enum class StoreKind {
  kMemory,  // Rows in memory, behind the production journal and write-behind layer.
  kLmdb,    // The production store: LMDB and a journal in files (simulation/disk/lmdb_disk.h).
};

// Parses "memory" or "lmdb".
[[nodiscard]] crdt::Result<StoreKind> parse_store(std::string_view name);

struct Options {
  std::uint64_t seed = 1;
  std::uint64_t nodes = 5;
  // The number of initial members in a cluster that operators manage. The other nodes join later
  // (simulation/plan/setup.h). 0 means that every configuration lists all nodes.
  std::uint64_t members = 0;
  Duration length = 10min;  // Commands and faults end after this time, and healing follows.
  Duration command_every = 460ms;
  Duration fault_every = 25s;
  std::uint64_t people = 8;
  std::uint64_t channels = 12;
  Duration delay_min = 1ms;                 // The one-way latency of a link.
  Duration delay_mean = 2ms;                // The mean of an exponential latency that is added.
  Duration commit_mean = 300us;             // The time that a durable commit takes.
  std::uint64_t drift_ppm = 100;            // Clocks run up to this much too fast or too slow.
  std::uint64_t signed_again_percent = 10;  // Retries that get a new signature.
  std::uint64_t duplicated_percent = 5;  // Commands that are delivered twice, whatever the answer.
  // The delay before third peers' changes are offered (gossip/protocol/config.h).
  Duration offer_after = 2s;
  std::uint64_t offer_rows = 512;  // The most log rows in one offer.
  Duration scrub_after = 5min;     // The delay before a node's first scrub.
  // Anti-entropy repairs the differences that bugs leave (gossip/protocol/config.h).
  Duration anti_entropy_every = 1h;
  std::uint64_t late_percent = 5;      // Commands that are delivered later than they were signed.
  std::uint64_t burst_percent = 12;    // The chance that several users change one task at once.
  std::uint64_t pressed_percent = 10;  // Task commands that are button presses on the board.
  // How long records are kept (node/state/retention.h). Zero selects the production default.
  Duration retention{};
  // In larger clusters, each node links with only a few others (gossip/protocol/config.h).
  std::uint64_t mesh_max = 32;
  std::uint64_t slack_calls = 1;  // 1 if the nodes have a token for Slack's Web API, otherwise 0.
  std::uint64_t webhooks = 0;     // Endpoints that get the events of the other workloads.
  std::uint64_t personas = 0;  // Users of the persona workload. The next three need at least one.
  std::uint64_t persona_queue = 10;       // The size of the queue and of the dead-letter queue.
  std::uint64_t event_fault_percent = 0;  // Slack events that are delayed, duplicated or lost.
  Duration token_lifetime{};              // Zero disables token rotation.
  std::uint64_t incidents = 0;            // Channels of the incident workload.
  std::uint64_t models = 0;               // Names under which operators declare read models.
  std::uint64_t alerts = 0;               // Groups of the alert workload.
  std::uint64_t pages = 0;                // Pages per minute in the paging workload.
  std::uint64_t status_updates = 0;       // Requests per minute that change the status page.
  std::uint64_t first_day = 0;            // 1 adds sites, a self-test and a stray resolution.
  std::uint64_t tickets = 0;              // Tickets, and incidents with a playbook.
  // 1 if requests go to the preferred side of a partition. With 0 they reach all sides.
  std::uint64_t balancer = 0;
  StoreKind store = StoreKind::kMemory;
  std::set<FaultKind> faults;

  [[nodiscard]] bool sparse() const { return nodes > mesh_max; }
  bool operator==(const Options&) const = default;
};

// Each node is named by a letter. Gossip's own limit is 33.
inline constexpr std::uint64_t kNodesMax = 26;
inline constexpr std::uint64_t kStatusUpdatesMax = 60;
inline constexpr std::uint64_t kTicketsMax = 20;
inline constexpr std::uint64_t kWebhooksMax = 4;  // More would only repeat the same work.
// One member always keeps its disk and stays. A second is needed to hold replicated changes.
inline constexpr std::uint64_t kMembersMin = 2;
// More would exceed Slack's rate limit for photos.
inline constexpr std::uint64_t kPersonasMax = 20;
inline constexpr std::uint64_t kIncidentsMax = 20;    // With more, each channel gets few steps.
inline constexpr std::uint64_t kModelNamesMax = 32;   // A cluster runs no more models.
inline constexpr std::uint64_t kAlertGroupsMax = 20;  // With more, nearly all are capped.
inline constexpr std::uint64_t kPagesPerMinuteMax = 20;
inline constexpr Duration kLengthMax = 24h;
inline constexpr Duration kDrawnDelayMinMax = 2ms;  // The largest delay_min that a seed selects.

// A round trip that nine in ten do not exceed.
[[nodiscard]] Duration slow_round_trip(const Options& options);

// If a node's peers do not notice a VM rollback, only anti-entropy finds the reused dots. This
// makes it run often enough.
void prepare_for_vm_rollbacks(Options& options);

// Returns the longest delay of a retry or duplicate. It must be shorter than the retention, which
// can be minutes here. In production, records are kept for at least a day, and Slack gives up
// within an hour.
[[nodiscard]] Duration redelivery_delay_max(const Options& options);

// Returns `asked` with the seed-dependent options drawn. Unless `exactly`, each fault in `asked` is
// disabled with a probability of one half.
[[nodiscard]] Options draw_options(const Options& asked, bool exactly);

// Convert to and from one line of the form "name=value ...".
[[nodiscard]] std::string to_text(const Options& options);
[[nodiscard]] crdt::Result<Options> parse_options(std::string_view line);

}  // namespace simulation
