// muster-sim runs whole Muster clusters in virtual time, each from one seed.
#include <signal.h>
#include <sodium.h>
#include <unistd.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <array>
#include <fstream>
#include <iostream>
#include <thread>

#include "crdt/base/duration.h"
#include "simulation/cli/arguments.h"
#include "simulation/cli/bug_plans.h"
#include "simulation/cli/bug_table.h"
#include "simulation/cli/campaign.h"
#include "simulation/cli/commit.h"
#include "simulation/cli/console.h"
#include "simulation/cli/long_runs.h"
#include "simulation/cli/options.h"
#include "simulation/cli/plan_runner.h"
#include "simulation/cli/rehearse.h"
#include "simulation/cli/scenarios.h"
#include "simulation/cli/worker.h"
#include "simulation/cli/worker_process.h"
#include "simulation/plan/injected_bugs.h"
#include "simulation/report/report.h"
#include "simulation/report/shrink.h"
#include "simulation/report/shrunk_case.h"

namespace {

using namespace simulation;

// The exit codes follow Jepsen's verdicts.
constexpr int kValid = 0;
constexpr int kInvalid = 1;
constexpr int kUnknown = 2;

constexpr std::uint64_t kTableSeeds = 1'000;  // For each bug, unless --seeds is given.

constexpr std::uint64_t kTriesPerProgressLine = 25;  // A line every few seconds.

// Set by SIGINT and SIGTERM.
volatile sig_atomic_t stop_requested = 0;

void request_stop(int) { stop_requested = 1; }

void stop_on_signals() {
  struct sigaction on_signal{};
  on_signal.sa_handler = request_stop;
  ::sigaction(SIGINT, &on_signal, nullptr);
  ::sigaction(SIGTERM, &on_signal, nullptr);
}

int refuse(const std::string& why) {
  std::cerr << "muster-sim: " << why << "\n";
  return kUnknown;
}

// Parses "90s", "10m", "2h", or a number of seconds.
// A number without a unit is in seconds.
std::optional<std::chrono::seconds> parse_real_time(const std::string& text) {
  auto time = crdt::parse_whole<std::chrono::seconds>(text);
  if (!time) time = crdt::parse_whole<std::chrono::seconds>(text + 's');
  return time == std::chrono::seconds(0) ? std::nullopt : time;
}

std::string program_path() {
  std::array<char, 4096> path{};
  const ssize_t size = ::readlink("/proc/self/exe", path.data(), path.size());
  return size > 0 ? std::string(path.data(), static_cast<std::size_t>(size)) : "muster-sim";
}

bool write_file(const std::string& path, const std::string& text) {
  std::ofstream file(path, std::ios::binary | std::ios::trunc);
  file << text << std::flush;
  return file.good();
}

// Writes the files that --html and --test ask for.
int write_shrunk(const Arguments& arguments, WorkerProcess& worker, const Shrunk& shrunk) {
  if (!arguments.test.empty()) {
    if (!write_file(arguments.test, test_of(shrunk.plan, shrunk.failure))) {
      return refuse("cannot write " + arguments.test);
    }
    std::cerr << "A test of it is in " << arguments.test << ".\n";
  }
  if (!arguments.html.empty()) {
    WorkerRequest drawn;
    drawn.options = shrunk.plan.options;
    drawn.plan = to_text(shrunk.plan);
    drawn.html = arguments.html;
    drawn.injected_bug = arguments.injected_bug;
    static_cast<void>(run_in(worker, drawn));
  }
  return kInvalid;
}

int shrink_failing(const Arguments& arguments, WorkerRequest request) {
  WorkerProcess worker(program_path());
  request.html.clear();  // Only the shrunk run is drawn.
  stop_on_signals();
  const Report report = run_in(worker, request);
  if (stop_requested) return refuse("stopped before there was anything to shrink");
  if (!report.failure) {
    std::cout << summary_of(report) << "\nThere is nothing to shrink.\n";
    return kValid;
  }
  const auto plan = request.make_plan();
  if (!plan) return refuse(plan.error().message);
  std::uint64_t tries = 0;
  std::uint64_t progress_lines = 0;
  PlanRunner attempts(program_path(), arguments.jobs, request.injected_bug);
  const Try attempt = [&](const std::vector<Plan>& plans) -> Failures {
    if (stop_requested) return {};  // The best plan so far is printed.
    tries += plans.size();
    if (tries / kTriesPerProgressLine >
        std::exchange(progress_lines, tries / kTriesPerProgressLine)) {
      const Plan& last = plans.back();
      std::cerr << tries << " tries; this one has " << plural(command_count(last), "command")
                << " and " << plural(last.faults.size(), "fault") << "\n";
    }
    return attempts.run(plans);
  };
  const Shrunk shrunk = shrink(*plan, *report.failure, attempt, arguments.jobs);
  std::cout << "# From " << plural(command_count(*plan), "command") << " and "
            << plural(plan->faults.size(), "fault") << " to " << command_count(shrunk.plan)
            << " and " << shrunk.plan.faults.size() << ", in " << tries
            << (stop_requested ? " tries, then stopped. "
                : shrunk.tries >= kTriesMax
                    ? " tries, which are all: another failing seed may shrink better. "
                    : " tries. ")
            << "Below the story is the plan, for --replay"
            << (arguments.injected_bug.empty() ? "" : " with --inject " + arguments.injected_bug)
            << ".\n";
  std::string comments;
  for (const char c : story_of(shrunk.plan)) {
    if (comments.empty() || comments.back() == '\n') comments += "# ";
    comments += c;
  }
  std::cout << comments << "# " << line_of(shrunk.failure, report.seed, kCommit) << "\n"
            << to_text(shrunk.plan) << std::flush;
  return write_shrunk(arguments, worker, shrunk);
}

CampaignOptions campaign_of(const Arguments& arguments, const WorkerRequest& request) {
  CampaignOptions campaign;
  campaign.program = program_path();
  campaign.first = request;
  campaign.seeds = arguments.seeds;
  campaign.jobs = arguments.jobs;
  campaign.twice = arguments.twice || !arguments.against.empty();
  campaign.second = arguments.against;
  campaign.first.commit = kCommit;
  campaign.keep_going = arguments.all;
  campaign.stopped = [] { return stop_requested != 0; };
  return campaign;
}

int run_seeds(const Arguments& arguments, const WorkerRequest& request) {
  CampaignOptions campaign = campaign_of(arguments, request);
  if (arguments.wall_clock.empty()) {
    campaign.jobs =
        static_cast<std::size_t>(std::min<std::uint64_t>(campaign.jobs, campaign.seeds));
  } else {
    campaign.wall_clock = parse_real_time(arguments.wall_clock);
    if (!campaign.wall_clock) return refuse("--for takes \"90s\", \"10m\" or \"2h\"");
  }
  if (arguments.one_run() && !arguments.json) {
    const auto plan = request.make_plan();
    if (plan) std::cout << to_text(plan->options) << "\n";
  }
  stop_on_signals();
  Console console(arguments, request, kCommit);
  const OnReport show = [&](const Report& report, const Totals& totals) {
    console.show(report, totals);
  };
  const Totals totals = run_campaign(campaign, show);
  console.end(totals);
  if (totals.seeds == 0 || totals.unknown > 0) return kUnknown;
  if (totals.failed > 0) return kInvalid;
  // An interrupted campaign must not count as a pass for all requested seeds.
  if (stop_requested != 0 && arguments.wall_clock.empty()) return kUnknown;
  const bool points =
      !arguments.every_coverage_point || console.show_unreached_points(totals.coverage);
  const bool checks = !arguments.every_check || console.show_unused_checks(totals.coverage);
  return points && checks ? kValid : kInvalid;
}

int list_injected_bugs() {
  for (const auto bugs : {injected_bugs(), long_run_bugs(), partition_bugs()}) {
    for (const InjectedBug& bug : bugs) {
      std::cout << bug.name << " (" << bug.folder << "): " << bug.description;
      if (!bug.needs.empty()) std::cout << " [shows only with " << bug.needs << "]";
      std::cout << "\n";
    }
  }
  return kValid;
}

int print_bug_table(const Arguments& arguments, const WorkerRequest& request) {
  if (const auto enabled = inject(injected_bugs().front().name); !enabled) {
    return refuse(enabled.error().message);
  }
  CampaignOptions campaign = campaign_of(arguments, request);
  if (!arguments.named.contains("--seeds")) campaign.seeds = kTableSeeds;
  const auto shrink_for = parse_real_time(arguments.shrink_for);
  if (!shrink_for && !arguments.shrink_for.empty()) {
    return refuse("--shrink-for takes \"90s\", \"10m\" or \"2h\"");
  }
  stop_on_signals();
  std::cout << table_head() << std::flush;
  bool all_saved = true;
  for (const InjectedBug& bug : injected_bugs()) {
    if (!arguments.injected_bug.empty() && arguments.injected_bug != bug.name) continue;
    const TableRow row = table_row(bug, campaign, shrink_for);
    if (stop_requested != 0) return kUnknown;
    std::cout << line_of(row) << std::endl;
    if (arguments.save_plans.empty()) continue;
    if (!row.failure) {
      std::cerr << "muster-sim: no plan was saved for " << bug.name
                << "; try more --seeds, or fewer --faults\n";
      all_saved = false;
      continue;
    }
    const auto saved = save_bug_plan(arguments.save_plans, bug, row.shrunk, row.failure->check);
    if (!saved) return refuse(saved.error().message);
  }
  return all_saved ? kValid : kInvalid;
}

int replay_bugs(const Arguments& arguments) {
  if (const auto enabled = inject(injected_bugs().front().name); !enabled) {
    return refuse(enabled.error().message);
  }
  BugReplayer replayer(program_path());
  std::uint64_t found = 0;
  std::uint64_t missed = 0;
  for (const InjectedBug& bug : injected_bugs()) {
    if (!arguments.injected_bug.empty() && arguments.injected_bug != bug.name) continue;
    const crdt::Result<Check> check = replayer.replay(arguments.replay_bugs, bug);
    ++(check ? found : missed);
    std::cout << bug.name << (check ? ": found by " : ": MISSED: ")
              << (check ? info_of(*check).code : check.error().message) << std::endl;
  }
  std::cout << plural(found, "injected bug") << " found, " << missed << " missed\n";
  if (missed == 0) return kValid;
  std::cout << "To search for a new plan: " << arguments.program
            << " --bug-table --minutes 2 --save-plans " << arguments.replay_bugs
            << " --inject NAME\n";
  return kInvalid;
}

int run(int argc, char** argv) {
  if (argc > 1 && std::string_view(argv[1]) == "rehearse") {
    const auto passed = run_rehearsal(argc - 1, argv + 1);
    if (passed) return *passed ? kValid : kInvalid;
    std::cerr << passed.error().message << "\n";
    return kUnknown;
  }
  CLI::App app;
  Arguments arguments;
  arguments.program = argv[0];
  arguments.jobs = std::max(1u, std::thread::hardware_concurrency());
  add_simulator_options(app, arguments);
  try {
    app.parse(argc, argv);
  } catch (const CLI::ParseError& error) {
    return app.exit(error) == 0 ? kValid : kUnknown;
  }
  for (const CLI::Option* option : app.get_options()) {
    if (option->count() > 0) arguments.named.insert("--" + option->get_single_name());
  }
  if (arguments.worker) return serve_requests(std::cin, std::cout, kCommit);
  if (const auto why = validate_arguments(arguments)) return refuse(*why);
  if (!arguments.against.empty() && ::access(arguments.against.c_str(), X_OK) != 0) {
    return refuse(arguments.against + " is not executable");
  }
  if (arguments.is_long() || !arguments.scenario.empty() || arguments.named.contains("--pairs")) {
    const auto run_scenarios = arguments.scenario.empty() ? run_pairs : run_scenario_file;
    const auto passed = (arguments.is_long() ? run_long : run_scenarios)(arguments, program_path());
    if (!passed) return refuse(passed.error().message);
    return *passed ? kValid : kInvalid;
  }
  if (arguments.list_injected_bugs) return list_injected_bugs();
  if (!arguments.replay_bugs.empty()) return replay_bugs(arguments);
  const auto request = request_of(arguments);
  if (!request) return refuse(request.error().message);
  if (arguments.bug_table) return print_bug_table(arguments, *request);
  if (arguments.plan) {
    const auto plan = request->make_plan();
    if (!plan) return refuse(plan.error().message);
    std::cout << to_text(*plan);
    return kValid;
  }
  return arguments.shrink ? shrink_failing(arguments, *request) : run_seeds(arguments, *request);
}

}  // namespace

// AddressSanitizer calls this; other builds ignore it. With the default quarantine of 256 MB, page
// faults take half of the run time. ASAN_OPTIONS in the environment takes precedence.
// NOLINTNEXTLINE(readability-identifier-naming)
extern "C" const char* __asan_default_options() { return "quarantine_size_mb=16"; }

// Makes jemalloc use huge pages and keep them between runs. MALLOC_CONF in the environment takes
// precedence.
extern "C" {
const char* malloc_conf = "dirty_decay_ms:-1,muzzy_decay_ms:-1,thp:always,metadata_thp:always";
}

int main(int argc, char** argv) {
  try {
    if (sodium_init() < 0) return refuse("libsodium cannot be used on this machine");
    const int code = run(argc, argv);
    if (std::cout.flush()) return code;
    return refuse("what was printed could not be written: is the disk full?");
  } catch (const std::exception& error) {
    return refuse(error.what());
  }
}
