// Options: everything about a run that its seed decides beforehand, and what may go wrong in it.
//
// Shape    a value. draw_options() takes what the caller fixed and draws the rest; swarm: every run
//          switches a random subset of the faults off, because faults hide each other.
// Source   Groce et al., "Swarm Testing", ISSTA 2012.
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
  // Partitions: what is sent waits, as TCP would send it again, or connections break.
  kPartition,  // Two sides.
  kOneWay,     // One side hears the other, and is not heard.
  kBridge,     // Two sides, and one node that both can reach.
  kRing,       // Every node reaches a majority, and no two the same.
  kFlapping,   // Two sides, on and off.
  kSwizzle,    // Nodes are cut off one by one, and come back in another order.
  // Links.
  kResets,    // Connections break, often in the middle of a frame.
  kFlips,     // Bits turn on the way.
  kDrips,     // Everything arrives byte by byte.
  kSlowLink,  // Seconds, not milliseconds.
  kHalfOpen,  // One end forgets its connections; the other does not know.
  // A member adds to its words what no honest one says (simulation/run/faulty_peers.h).
  kProtocolViolation,
  kReplay,  // Recorded bytes are sent again, in the same connection and in a new one.
  // Nodes.
  kCrash,            // The process dies at some store operation; its host says so to the others.
  kPowerLoss,        // The whole host goes: nobody is told.
  kAllDown,          // All at once.
  kMove,             // It restarts on a new address. Only runs that name this fault have seeds.
  kPause,            // It stops, and goes on as if nothing had been.
  kWipe,             // It comes back under its name with an empty disk.
  kStoreRollback,    // It comes back with an older copy of its store.
  kClone,            // It comes back with a copy of another node's store.
  kVmRollbackStale,  // Like kVmRollback, but its wall clock is corrected only later. Can lose data.
  kVmRollback,       // Its machine's memory and disk return to a snapshot.
  // Disks.
  kDiskError,  // Commits fail, and do not say what they left.
  kReadError,  // Reads fail, and the store knows of it.
  kDiskFull,
  kSlowDisk,      // A commit takes up to a second.
  kCorruptStore,  // One bit of one stored value.
  kLyingDisk,     // Says that it stored what it did not.
  // Clocks.
  kClockStep,  // Some minutes, either way.
  kFarClock,   // Ten years ahead.
  // At the end, for ever.
  kBroken,  // A minority never comes back right; the others must converge without it.
  // Where nodes join.
  kDuringJoin,  // A joiner or its sponsor is cut off, reset or killed at some moment of a join.
  // Calls of Slack's Web API.
  kSlackLimited,   // Slack wants to be left alone for a while.
  kSlackFailing,   // It says that something failed.
  kSlackSilent,    // No answer comes; the call may be done.
  kSlackDown,      // For up to an hour.
  kSlackRefusing,  // It answers with error codes such as missing_scope.
};

[[nodiscard]] inline bool is_about_slack(FaultKind kind) {
  return kind >= FaultKind::kSlackLimited;
}

// Whether it separates its nodes from the others.
[[nodiscard]] inline bool is_partition(FaultKind kind) {
  return kind == FaultKind::kPartition || kind == FaultKind::kOneWay ||
         kind == FaultKind::kBridge || kind == FaultKind::kFlapping || kind == FaultKind::kSwizzle;
}

// Whether it stops its nodes and leaves them their disks.
[[nodiscard]] inline bool crashes_nodes(FaultKind kind) {
  return kind == FaultKind::kCrash || kind == FaultKind::kPowerLoss || kind == FaultKind::kAllDown;
}

// Whether it resumes its nodes from a VM memory snapshot.
[[nodiscard]] inline bool restores_memory(FaultKind kind) {
  return kind == FaultKind::kVmRollback || kind == FaultKind::kVmRollbackStale;
}

struct FaultInfo {
  FaultKind kind;
  std::string_view name;         // On the command line and in plans.
  std::string_view description;  // "{nodes}" stands for the nodes it hits.
  bool by_default;               // Whether half of all runs have it, unasked.
};

[[nodiscard]] const FaultInfo& info_of(FaultKind kind);
[[nodiscard]] const std::vector<FaultInfo>& all_faults();
// "partition,crash", "all", "none", "default"; names with a '-' before them are taken out.
[[nodiscard]] crdt::Result<std::set<FaultKind>> parse_faults(std::string_view list);
[[nodiscard]] std::string to_text(const std::set<FaultKind>& faults);

// What nodes keep their state in.
enum class StoreKind {
  kMemory,  // Rows in memory, behind production's journal and write-behind.
  kLmdb,    // Production's own: LMDB and a journal in files (simulation/disk/lmdb_disk.h).
};

// "memory", "lmdb".
[[nodiscard]] crdt::Result<StoreKind> parse_store(std::string_view name);

struct Options {
  std::uint64_t seed = 1;
  std::uint64_t nodes = 5;
  // Where operators say who belongs to the cluster: so many of the nodes from the start, the others
  // join (simulation/plan/setup.h). 0: configurations list all of them.
  std::uint64_t members = 0;
  Duration length = 10min;  // Of commands and faults; healing comes after.
  Duration command_every = 460ms;
  Duration fault_every = 25s;
  std::uint64_t people = 8;
  std::uint64_t channels = 12;
  Duration delay_min = 1ms;                 // Of one way of a link.
  Duration delay_mean = 2ms;                // On top, exponential.
  Duration commit_mean = 300us;             // How long a disk takes to store for good.
  std::uint64_t drift_ppm = 100;            // Clocks run up to this much too fast or too slow.
  std::uint64_t signed_again_percent = 10;  // Of retries: with a signature of their own.
  std::uint64_t duplicated_percent = 5;     // Of commands: delivered twice whatever the answer.
  Duration offer_after = 2s;                // Of changes of third peers (gossip/protocol/config.h).
  std::uint64_t offer_rows = 512;           // Of a log, in one offer.
  Duration scrub_after = 5min;  // A node first reads all that it stores, and compares it:
  Duration anti_entropy_every =
      1h;  // what bugs leave differing is then healed (gossip/protocol/config.h).
  std::uint64_t late_percent = 5;      // Of commands: delivered later than they were signed.
  std::uint64_t burst_percent = 12;    // Of moments: several people at one task.
  std::uint64_t pressed_percent = 10;  // Of commands to a task: by a button of the board.
  // For how long records are kept (node/state/retention.h); zero: as long as production does.
  Duration retention{};
  std::uint64_t mesh_max = 32;  // Of more nodes, each links with a few (gossip/protocol/config.h).
  std::uint64_t slack_calls = 1;  // Whether nodes have a token for Slack's Web API; 0 or 1.
  std::uint64_t webhooks = 0;     // Endpoints that get the events of the other workloads.
  std::uint64_t personas = 0;  // Users of the persona workload. The next three need at least one.
  std::uint64_t persona_queue = 10;       // The size of the queue and of the dead-letter queue.
  std::uint64_t event_fault_percent = 0;  // Of Slack's events: delayed, duplicated or lost.
  Duration token_lifetime{};              // Zero disables token rotation.
  std::uint64_t incidents = 0;            // Channels of the incident workload.
  std::uint64_t models = 0;               // Names under which operators declare read models.
  std::uint64_t alerts = 0;               // Groups of the alert workload.
  std::uint64_t pages = 0;                // Per minute, in the paging workload.
  StoreKind store = StoreKind::kMemory;
  std::set<FaultKind> faults;

  [[nodiscard]] bool sparse() const { return nodes > mesh_max; }
  bool operator==(const Options&) const = default;
};

inline constexpr std::uint64_t kNodesMax = 26;    // A letter each, and gossip's own limit is 33.
inline constexpr std::uint64_t kWebhooksMax = 4;  // More would only repeat the same work.
// Of a roster: one keeps its disk and stays, and somebody else has what people are told is stored.
inline constexpr std::uint64_t kMembersMin = 2;
inline constexpr std::uint64_t kPersonasMax =
    20;  // More would exceed Slack's rate limit for photos.
inline constexpr std::uint64_t kIncidentsMax = 20;    // With more, each channel gets few steps.
inline constexpr std::uint64_t kModelNamesMax = 32;   // A cluster runs no more models.
inline constexpr std::uint64_t kAlertGroupsMax = 20;  // With more, nearly all are capped.
inline constexpr std::uint64_t kPagesPerMinuteMax = 20;
inline constexpr Duration kLengthMax = 24h;

// Where records are kept for minutes, nobody may send anything again after more than this: in
// production records are kept for a day at least, and Slack gives up within the hour.
[[nodiscard]] Duration redelivery_delay_max(const Options& options);

// `asked` with everything drawn that a run of this seed varies. Faults that `asked` allows are
// switched off at random, each with one chance in two, unless `exactly`.
[[nodiscard]] Options draw_options(const Options& asked, bool exactly);

// One line "name=value ..." and its inverse.
[[nodiscard]] std::string to_text(const Options& options);
[[nodiscard]] crdt::Result<Options> parse_options(std::string_view line);

}  // namespace simulation
