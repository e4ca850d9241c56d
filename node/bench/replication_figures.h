// The results of `muster bench replication`, and their output as JSON or a table.
//
// A value that was not measured is null in JSON. Wire bytes include TCP and IP headers, and
// encrypted bytes do not.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace node::bench {

// The time until the slowest peer had a write.
struct PropagationFigures {
  std::uint64_t writes = 0;
  std::uint64_t missed = 0;  // Writes that did not reach every peer in time.
  double p50_ms = 0;
  double p90_ms = 0;
  double max_ms = 0;
};

struct CrashFigures {
  double first_s = 0;        // Until the first peer reported the crash.
  double all_s = 0;          // Until the last peer reported the crash.
  std::uint64_t unseen = 0;  // Peers that did not report the crash in time.
};

struct IdleFigures {
  double seconds = 0;
  std::optional<double> wire_bytes_per_second;  // All rates are per peer.
  std::optional<double> packets_per_second;
  std::optional<double> encrypted_bytes_per_second;
  double cpu_percent = 0;  // Percent of one core, per peer.
};

struct CopiesFigures {
  std::uint64_t writes = 0;
  std::uint64_t value_bytes = 0;
  // Encrypted bytes sent by all peers, divided by the bytes of one copy of each value for each
  // other peer.
  double copies = 0;
};

struct RevokeFigures {
  double all_s = 0;
  std::uint64_t open = 0;  // Peers that did not close their link in time.
};

struct SerfFigures {
  std::string path;
  std::string absent;  // Why serf was not measured. Empty if it was.
  std::optional<PropagationFigures> propagation;
  double node_p50_ms = 0;  // The median delivery time over all agents and events.
  std::optional<CrashFigures> crash;
  std::optional<IdleFigures> idle;
};

struct FillFigures {
  double took_s = 0;  // From the start of an empty peer until it has all data.
  double live_p99_alone_ms = 0;
  double live_p99_during_ms = 0;  // Command latency while the new peer is being filled.
  bool in_memory = false;         // The new store was in memory, which is faster than a disk.
};

struct RepairFigures {
  std::uint64_t channels = 0;
  double store_mib = 0;
  double restart_s = 0;  // From restarting a killed peer until its first response.
  FillFigures fill;      // With both stores on one disk.
  std::optional<FillFigures> other_disk;
  bool live_realtime_priority = false;  // The live traffic had real-time priority.
  bool own_cores = false;               // Each peer was pinned to its own core.
  double rss_anon_mib = 0;
  double rss_anon_filled_mib = 0;  // The peer that was filled.
  // Bytes in both directions, from the start of two peers until their states are equal.
  double empty_bytes = 0;
  double cursor_same_bytes = 0;
  double cursor_differ_bytes = 0;
  double no_cursor_same_bytes = 0;
  double no_cursor_differ_bytes = 0;
  // The minimum size of the fragments for the 100 changed channels. It is larger without a cursor.
  double cursor_payload_bytes = 0;
  double no_cursor_payload_bytes = 0;
};

struct ReplicationFigures {
  std::uint64_t peers = 0;
  std::string shared_network;  // Why there was no private network. Empty if there was one.
  double fdatasync_per_second = 0;
  double slowest_sync_ms = 0;    // The slowest one-page sync during the writes.
  double other_cpu_percent = 0;  // CPU use of everything but the peers, in percent of one core.
  double start_s = 0;            // Until all peers were linked.
  double rss_anon_mib = 0;       // The mean per peer.
  PropagationFigures propagation;
  CrashFigures crash;
  std::uint64_t false_deaths = 0;
  std::optional<IdleFigures> idle;
  CopiesFigures copies;
  RevokeFigures revoke;
  std::optional<SerfFigures> serf;
  std::optional<RepairFigures> repair;
};

[[nodiscard]] std::string to_json(const ReplicationFigures& figures);
[[nodiscard]] std::string to_table(const ReplicationFigures& figures);

}  // namespace node::bench
