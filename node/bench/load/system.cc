#include "node/bench/load/system.h"

#include <sched.h>

#include <charconv>
#include <cstring>
#include <ctime>
#include <fstream>
#include <iterator>

namespace node::bench {
namespace {

// Files in /proc report no size, so this reads until the end.
std::string read_proc_file(const std::string& path) {
  std::ifstream file(path);
  return {std::istreambuf_iterator<char>(file), {}};
}

// Parses the decimal numbers at the start of `text`, up to a line end or any other word.
std::vector<std::uint64_t> numbers_in(std::string_view text) {
  std::vector<std::uint64_t> numbers;
  for (;;) {
    text.remove_prefix(std::min(text.find_first_not_of(" \t"), text.size()));
    std::uint64_t value = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
    if (error != std::errc()) return numbers;
    numbers.push_back(value);
    text.remove_prefix(static_cast<std::size_t>(end - text.data()));
  }
}

std::optional<std::uint64_t> number_after(std::string_view text, std::string_view name) {
  const std::size_t at = text.find(name);
  if (at == std::string_view::npos) return std::nullopt;
  const auto numbers = numbers_in(text.substr(at + name.size()));
  if (numbers.empty()) return std::nullopt;
  return numbers.front();
}

}  // namespace

std::optional<std::chrono::nanoseconds> cpu_time_of(pid_t process) {
  clockid_t clock{};
  timespec time{};
  if (::clock_getcpuclockid(process, &clock) != 0 || ::clock_gettime(clock, &time) != 0) {
    return std::nullopt;
  }
  return std::chrono::seconds(time.tv_sec) + std::chrono::nanoseconds(time.tv_nsec);
}

crdt::Result<std::chrono::nanoseconds> cpu_time_of(const std::vector<pid_t>& processes) {
  std::chrono::nanoseconds sum{0};
  for (const pid_t process : processes) {
    const auto time = cpu_time_of(process);
    if (!time) return crdt::Error("there is no process " + std::to_string(process));
    sum += *time;
  }
  return sum;
}

std::optional<double> rss_anon_mib_in(std::string_view proc_status) {
  const auto kib = number_after(proc_status, "\nRssAnon:");
  if (!kib) return std::nullopt;
  return static_cast<double>(*kib) / 1024;
}

std::optional<double> rss_anon_mib(pid_t process) {
  return rss_anon_mib_in(read_proc_file("/proc/" + std::to_string(process) + "/status"));
}

std::optional<std::chrono::milliseconds> busy_time_in(std::string_view proc_stat) {
  if (!proc_stat.starts_with("cpu ")) return std::nullopt;
  // user nice system idle iowait irq softirq steal
  const auto ticks = numbers_in(proc_stat.substr(4));
  if (ticks.size() < 7) return std::nullopt;
  const std::uint64_t busy = ticks[0] + ticks[1] + ticks[2] + ticks[5] + ticks[6];
  return std::chrono::milliseconds(busy * 1000 /
                                   static_cast<std::uint64_t>(::sysconf(_SC_CLK_TCK)));
}

std::optional<std::chrono::milliseconds> busy_time() {
  return busy_time_in(read_proc_file("/proc/stat"));
}

bool pin_to_core(pid_t process, int number) {
  cpu_set_t ours;
  if (::sched_getaffinity(0, sizeof ours, &ours) != 0) return false;
  for (int core = 0; core < CPU_SETSIZE; ++core) {
    if (!CPU_ISSET(core, &ours) || number-- > 0) continue;
    cpu_set_t one;
    CPU_ZERO(&one);
    CPU_SET(core, &one);
    return ::sched_setaffinity(process, sizeof one, &one) == 0;
  }
  return false;
}

}  // namespace node::bench
