// The results of `muster bench requests`, and their output as JSON or as a table.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "node/bench/load/latency.h"

namespace node::bench {

// The performance of LMDB and the disk without Muster, measured in the same run.
struct Baselines {
  double lmdb_group_commit_writes_per_second = 0;
  double lmdb_group_commit_cpu_us_per_write = 0;
  double lmdb_single_commit_writes_per_second = 0;
  double fdatasync_per_second = 0;
  double rows_per_write = 0;
  double bytes_per_write = 0;
};

struct BenchFigures {
  std::string target;  // Empty if the benchmark started its own peers.
  std::uint64_t connections = 0;
  std::uint64_t peers = 0;
  double rate = 0;  // Requests per second in an open loop, or 0 for a closed loop.
  double seconds = 0;
  std::uint64_t requests = 0;
  std::uint64_t errors = 0;
  std::string first_error;
  // Successful requests that the peer did not count as a change.
  std::uint64_t requests_without_change = 0;
  double requests_per_second = 0;
  LatencySummary latency;
  std::optional<double> cpu_us_per_request;
  // One value per run. All other fields describe the median run.
  std::vector<double> cpu_us_of_runs;
  std::optional<double> rss_anon_mib;  // The sum over all measured processes.
  std::optional<double> batch_mean;    // Requests per commit on the peer under load.
  double generator_cpu_percent = 0;    // Percent of one core.
  // Other processes, in percent of one core. Above 15, repeat the run.
  double other_cpu_percent = 0;
  std::optional<Baselines> baselines;
};

// Returns an object for the first point. Its "sweep" array holds any further points.
[[nodiscard]] std::string to_json(const std::vector<BenchFigures>& points);

[[nodiscard]] std::string to_table(const BenchFigures& figures);

}  // namespace node::bench
