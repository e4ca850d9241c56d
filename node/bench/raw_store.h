// The baseline for durability figures: writes a peer's rows directly to LMDB in a plain loop.
//
// record_writes() runs a Replica in memory over a workload and records the writes of each request,
// about 3 kB. raw_commit_rate() replays them. A replay makes only one pass, because a second would
// overwrite rows that a peer appends, which is cheaper.
#pragma once

#include <chrono>
#include <cstddef>
#include <filesystem>
#include <optional>
#include <utility>
#include <vector>

#include "crdt/base/bytes.h"
#include "crdt/base/result.h"
#include "node/bench/load/workload.h"

namespace node::bench {

// The writes of one request, in order. A missing value erases the key.
using RecordedWrites = std::vector<std::pair<crdt::Bytes, std::optional<crdt::Bytes>>>;

struct Recording {
  RecordedWrites base;                   // The writes that fill the channels.
  std::vector<RecordedWrites> requests;  // The writes of each later request.
  double rows_per_request = 0;
  double bytes_per_request = 0;  // Keys and values.
};

inline constexpr std::size_t kRecordedMax = 32'768;  // About one second of group commits.

// REQUIRES a kIncidents workload. Returns an Error if a request was refused or changed nothing.
[[nodiscard]] crdt::Result<Recording> record_writes(const Workload& workload, std::size_t requests);

struct RawRate {
  double writes_per_second = 0;
  double cpu_us_per_write = 0;
};

// Replays `recording` into a new LMDB environment in `folder`, with `batch` requests per durable
// commit. Stops after `duration` or at the end of the recording. REQUIRES batch > 0.
[[nodiscard]] crdt::Result<RawRate> raw_commit_rate(const std::filesystem::path& folder,
                                                    const Recording& recording, std::size_t batch,
                                                    std::chrono::milliseconds duration);

}  // namespace node::bench
