// `muster bench requests`: measures the server's cost of a durable slash command.
//
// Each run starts real `muster serve` processes with direct links and the default configuration in
// a new folder, unless --target names a running server. A run fills the channels, warms up and then
// measures. Each phase signs its requests before its clock starts.
//
// CPU time is the user and system time of the server processes until they are quiet, divided by the
// number of responses with status 200. No process or folder is left behind, even after an error.
#pragma once

#include <cstdint>
#include <filesystem>
#include <string>
#include <vector>

#include "crdt/base/result.h"
#include "node/bench/figures.h"

namespace node::bench {

struct BenchRequestsOptions {
  std::filesystem::path binary;  // The `muster` program that the peers run.
  double seconds = 10;
  std::uint64_t connections = 64;
  std::uint64_t peers = 1;
  std::uint64_t channels = 200;
  std::uint64_t tasks = 16;
  double rate = 0;
  std::uint64_t runs = 3;
  std::string dir;  // The parent of the scratch folder. Empty selects the temporary directory.
  bool keep = false;
  bool baselines = true;

  std::string target;  // The URL of a running server. The fields below apply only with a target.
  std::string secret_file;
  std::string command = "/ir";
  std::vector<int> pids;
};

// Measures `runs` times. Returns the run with the median CPU time, or with the median rate if CPU
// time is unavailable.
[[nodiscard]] crdt::Result<BenchFigures> bench_requests(const BenchRequestsOptions& options);

}  // namespace node::bench
