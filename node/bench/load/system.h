// Reads CPU time and memory use from the operating system, and pins processes to cores.
//
// A value that cannot be read is nullopt or an Error. It is never 0, which would look like a good
// result.
#pragma once

#include <sys/types.h>

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "crdt/base/result.h"

namespace node::bench {

// Returns the user and system time of all threads of a process. Uses the process's CPU clock,
// because /proc/PID/stat counts in ticks of 10 ms. Excludes kernel work in other threads, such as
// page writeback.
[[nodiscard]] std::optional<std::chrono::nanoseconds> cpu_time_of(pid_t process);

// Returns the sum over all processes.
[[nodiscard]] crdt::Result<std::chrono::nanoseconds> cpu_time_of(
    const std::vector<pid_t>& processes);

// Parses RssAnon, the resident memory not backed by files, from /proc/PID/status. Returns MiB.
[[nodiscard]] std::optional<double> rss_anon_mib_in(std::string_view proc_status);
[[nodiscard]] std::optional<double> rss_anon_mib(pid_t process);

// Parses the total busy time of all cores since boot from the text of /proc/stat.
[[nodiscard]] std::optional<std::chrono::milliseconds> busy_time_in(std::string_view proc_stat);
[[nodiscard]] std::optional<std::chrono::milliseconds> busy_time();

// Pins a process to one of the cores that this program may use. `number` counts those cores from 0.
// Returns false if there is no such core or pinning is not permitted.
[[nodiscard]] bool pin_to_core(pid_t process, int number);

}  // namespace node::bench
