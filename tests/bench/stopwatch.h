// Timing and output for the benchmarks of pure code.
//
// They measure the thread's CPU time, so other load on the machine affects them only through the
// caches. A result is the median of kRounds rounds, each of which lasts kRoundTime.
#pragma once

#include <algorithm>
#include <array>
#include <chrono>
#include <cstdint>
#include <cstdio>
#include <ctime>
#include <string>

namespace bench {

inline constexpr int kRounds = 9;
inline constexpr std::chrono::milliseconds kRoundTime{40};  // Spans many scheduler ticks.

inline std::chrono::nanoseconds thread_time() {
  timespec time{};
  ::clock_gettime(CLOCK_THREAD_CPUTIME_ID, &time);
  return std::chrono::seconds(time.tv_sec) + std::chrono::nanoseconds(time.tv_nsec);
}

// Prevents the compiler from optimizing away the computation of `value`.
template <class Value>
void keep(const Value& value) {
  asm volatile("" : : "r"(&value) : "memory");
}

// Returns the microseconds per `call(i)`. `i` increases by one with every call.
template <class Call>
double microseconds_of(Call call) {
  std::uint64_t i = 0;
  std::array<double, kRounds> rounds{};
  for (double& round : rounds) {
    const auto began = thread_time();
    std::uint64_t calls = 0;
    auto spent = thread_time() - began;
    for (; spent < kRoundTime; spent = thread_time() - began) {
      for (int n = 0; n < 16; ++n, ++calls) call(i++);  // Reading the clock costs 0.3 us.
    }
    round = std::chrono::duration<double, std::micro>(spent).count() / static_cast<double>(calls);
  }
  std::nth_element(rounds.begin(), rounds.begin() + kRounds / 2, rounds.end());
  return rounds[kRounds / 2];
}

inline void heading(const char* text) { std::printf("%s\n", text); }

// Prints one result. A `limit` of 0 means that the figure has no target.
inline void row(const std::string& name, double figure, const char* unit, double limit,
                const std::string& how) {
  std::string held;
  if (limit > 0) {
    std::array<char, 64> text{};
    std::snprintf(text.data(), text.size(), "<= %g: %s", limit, figure <= limit ? "met" : "MISSED");
    held = text.data();
  }
  std::printf("  %-38s %9.2f %-6s %-18s %s\n", name.c_str(), figure, unit, held.c_str(),
              how.c_str());
}

}  // namespace bench
