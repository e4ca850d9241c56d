// The command line of muster-sim, its validation, and the run that it selects.
//
// simulation/cli/options.cc fills in the struct. Conflicting options and unwritable output files
// are reported before any run starts.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "crdt/base/result.h"
#include "simulation/cli/worker.h"

namespace simulation {

struct Arguments {
  std::string program = "muster-sim";  // As typed.
  std::set<std::string> named;  // The options given, such as "--seed". Only these can conflict.
  std::uint64_t seed = 1;
  std::uint64_t seeds = 1;
  std::uint64_t nodes = Options{}.nodes;
  std::uint64_t webhooks = 0;
  std::uint64_t status_updates = 0;
  std::uint64_t first_day = 0;
  std::uint64_t tickets = 0;
  std::uint64_t members = 0;
  std::optional<std::uint64_t> personas;   // If absent, the seed decides.
  std::optional<std::uint64_t> incidents;  // If absent, the seed decides.
  std::optional<std::uint64_t> models;     // If absent, the seed decides.
  std::uint64_t pages = 0;
  std::optional<std::uint64_t> alerts;  // If absent, the seed decides.
  double minutes = 10;
  double hours = 0;
  std::string wall_clock;
  std::string faults = "default";
  std::string store = "memory";
  std::string replay;
  std::string html;
  std::string test;
  std::string injected_bug;
  std::string against;
  std::string save_plans;   // A folder.
  std::string replay_bugs;  // A folder.
  std::string shrink_for;
  std::uint64_t days = 0;  // Of a long run.
  std::string story;
  std::string scenario;
  std::string pairs;              // The filter.
  std::size_t sample = 0;         // Of the pairs. Zero means all.
  std::vector<std::string> only;  // Codes of its checks.
  std::vector<std::string> except;
  std::size_t jobs = 1;
  bool explore = false;
  bool compare = false;
  bool twice = false;
  bool all = false;
  bool json = false;
  bool plan = false;
  bool shrink = false;
  bool coverage = false;
  bool every_coverage_point = false;
  bool checks = false;
  bool every_check = false;
  bool all_features = false;
  bool list_injected_bugs = false;
  bool bug_table = false;
  bool worker = false;

  [[nodiscard]] bool one_run() const { return seeds == 1 && wall_clock.empty(); }
  [[nodiscard]] bool is_long() const { return days > 0 || !story.empty(); }
};

// Returns an error message with a remedy if the arguments are invalid.
[[nodiscard]] std::optional<std::string> validate_arguments(const Arguments& arguments);

[[nodiscard]] crdt::Result<std::string> read_file(const std::string& path);
// Does not leave an empty file behind.
[[nodiscard]] bool can_write(const std::string& path);

[[nodiscard]] crdt::Result<WorkerRequest> request_of(const Arguments& arguments);

// Returns the command line that reproduces the run of `seed`.
[[nodiscard]] std::string replay_line(const Arguments& arguments, std::uint64_t seed);

}  // namespace simulation
