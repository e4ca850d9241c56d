// muster-sim runs whole Muster clusters in virtual time, each from one seed.
#include <signal.h>
#include <sodium.h>
#include <unistd.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <array>
#include <fstream>
#include <iostream>
#include <limits>
#include <thread>

#include "crdt/base/duration.h"
#include "simulation/cli/arguments.h"
#include "simulation/cli/bug_plans.h"
#include "simulation/cli/bug_table.h"
#include "simulation/cli/campaign.h"
#include "simulation/cli/commit.h"
#include "simulation/cli/console.h"
#include "simulation/cli/long_runs.h"
#include "simulation/cli/plan_runner.h"
#include "simulation/cli/scenarios.h"
#include "simulation/cli/worker.h"
#include "simulation/cli/worker_process.h"
#include "simulation/long_run/story/story.h"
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

constexpr const char* kFooter = R"(Description
  Runs the code of `muster serve` with simulated clocks, disks and networks and a fake Slack, and
  injects faults. The same seed on the same commit produces the same run, byte for byte. During the
  run and after healing, checkers look for lost, duplicated, partial or resurrected changes,
  diverged peers and unbounded growth. A default run has 5 nodes, 10 virtual minutes, about 2.2
  commands a second and 30 faults. Each seed disables about half of the fault kinds.

Scenarios
  A scenario is your own story in the lines of `muster demo`, such as "partition 1 2 | 3",
  "3> /ir add x" and "expect Added". See docs/guides/scenarios.md and simulation/examples.
  After an installation, both are in /usr/share/doc/muster or /opt/muster/share/doc/muster.
  --explore adds each split of the peers and each crash. Of more than 200, it runs a sample.
  --pairs gives two commands on opposite sides of a partition. Both options imply --compare.

  muster-sim --scenario partition.txt --html report.html
  muster-sim --scenario partition.txt --explore > failure.txt

Faults
  Network    partition one-way bridge ring flapping swizzle resets flips drips slow-link half-open
             replay
  Processes  crash power-loss all-down pause wipe rollback clone
             broken (a minority never recovers)
  Disks      disk-error read-error disk-full slow-disk lying-disk
  Clocks     clock-step far-clock
  Slack      slack-429 slack-5xx slack-timeout slack-down slack-refusals
  Rare       put-back (VM snapshot rollback) and flip-stored (disk corruption), in 1 run of 10
             lies (protocol violations), in 1 run of 4 without operators
             during-join (a failure during a join), in 1 run of 2 with operators
  If named   move (nodes restart on new addresses) and put-back-stale (a VM rollback that the
             clocks hide, which can lose data); neither is part of "all"

  --faults partition,crash     uses exactly these
  --faults none                uses none
  --faults default, or all     each seed selects some
  --faults default,put-back    adds one
  --faults=-wipe               removes one

Stores
  memory  Rows in memory, behind the production journal. Commits are atomic.
  lmdb    The production store in real files, under /dev/shm if it exists. Writes and syncs fail
          with EIO or ENOSPC. A power loss drops or tears unsynced data. File names are durable at
          once, except with lying-disk. flip-stored corrupts only values in LMDB, not its pages or
          the journal. Takes about 1.6 times the CPU.

Workloads
  The seed decides which of these a run has. An option selects one for every run. Except for
  --members, the value 0 turns the workload off.
  --members 3    Operators join, drain, remove and replace nodes, grant and revoke admins, and
                 import old exports. Three nodes are members at the start.
  --personas 4   Four users connect the app and change their status, name and photo.
  --incidents 3  Users run incidents in three channels. Each request goes to several peers.
  --models 3     Operators apply, delete, replay and query read models under three names.
  --alerts 3     Three groups of alerts fire and resolve. Deliveries repeat on several peers.
  --pages 4      Four groups of alerts a minute page people, whose provider sometimes fails. Keys,
                 heartbeats, storms, services, answers, windows and changes of settings come too.
  With --all-features, any 12 consecutive seeds have all of these, webhooks and both stores. One
  seed in 12 has no faults.

Examples
  muster-sim --seed 7                            one run, with details
  muster-sim --seed 1 --seeds 500 --twice        check determinism
  muster-sim --seeds 5 --against build/asan/muster-sim    compare with another build
  muster-sim --for 10m --all --seed 100000       run seeds for ten minutes
  muster-sim --seed 7 --nodes 9 --hours 2 --faults partition,crash
  muster-sim --seeds 100 --store lmdb --faults crash,power-loss,disk-error,lying-disk
  muster-sim --seed 7 --plan > plan.txt; muster-sim --replay plan.txt
  muster-sim --seed 7 --html run.html            draw the run as a web page
  muster-sim --seed 7 --shrink                   find a smaller plan with the same failure
  muster-sim --seed 7 --shrink --test tests/simulation/lost_test.cc    and write it as a test

Long simulation
  --days 30 runs one peer through a month of monitors, people and operators, without network or
  disk faults. It checks that no urgent alert is silent without a reason, and that no ring is
  needless. It takes --seed, --seeds, --jobs, --plan, --shrink and --inject.

  muster-sim --days 30 --seeds 20                        list the checks that fail
  muster-sim --days 30 --seed 7 --only mute-ends --shrink > story.yaml
  muster-sim --story story.yaml                          tell what happens in a story

Injected bugs
  The presets `test` and `planted` (./run build planted) include deliberate bugs. --list-bugs
  describes them, --inject NAME enables one, and --bug-table reports how many seeds it takes to find
  each. --replay-bugs tests/simulation/injected checks that a saved plan still finds each one.

Ctrl-C prints the totals so far, or the smallest plan so far.

Exit code: 0 if all checks passed, 1 if one failed, 2 if a run could not be completed or not all
of --seeds were run.)";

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

void add_bug_options(CLI::App& app, Arguments& to) {
  app.add_option("--inject", to.injected_bug, "enable this injected bug");
  app.add_flag("--list-bugs", to.list_injected_bugs, "describe the injected bugs");
  app.add_flag("--bug-table", to.bug_table, "run seeds until each injected bug is found");
  app.add_option("--save-plans", to.save_plans, "with --bug-table: write the shrunk plans here")
      ->check(CLI::ExistingDirectory);
  app.add_option("--shrink-for", to.shrink_for,
                 "with --bug-table: shrink each plan this long, such as 30s");
  app.add_option("--replay-bugs", to.replay_bugs,
                 "check that the plans here find the injected bugs")
      ->check(CLI::ExistingDirectory);
}

void add_long_run_options(CLI::App& app, Arguments& to) {
  app.add_option("--days", to.days, "run the long simulation for this many virtual days")
      ->check(CLI::Range(1, static_cast<int>(long_run::kStoryLengthMax.count())));
  app.add_option("--story", to.story, "run the long simulation's story in this file")
      ->check(CLI::ExistingFile);
  app.add_option("--only", to.only, "with those two: only these checks count")->delimiter(',');
  app.add_option("--except", to.except, "with those two: these checks do not count")
      ->delimiter(',');
}

void add_options(CLI::App& app, Arguments& to) {
  app.add_option("--scenario", to.scenario, "run the scenario in this file; - is standard input");
  app.add_flag("--explore", to.explore, "repeat it with one more fault before each step");
  app.add_flag("--compare", to.compare, "compare its result with that of a single peer");
  app.add_option("--pairs", to.pairs, "run the pairs of commands whose names contain this text")
      ->expected(0, 1);
  app.add_option("--sample", to.sample, "run only this many pairs")
      ->check(CLI::Range(1, 1'000'000));
  app.add_option("--seed", to.seed, "the first seed; default: 1")
      ->check(CLI::Range(std::int64_t{0}, std::numeric_limits<std::int64_t>::max()));
  app.add_option("--seeds", to.seeds, "the number of consecutive seeds; default: 1")
      ->check(CLI::Range(std::uint64_t{1}, std::uint64_t{1'000'000'000}));
  app.add_option("--for", to.wall_clock, "run seeds for this much real time, such as 10m");
  app.add_option("--minutes", to.minutes, "virtual minutes of a run; default: 10")
      ->check(CLI::Range(0.1, 1440.0));
  app.add_option("--hours", to.hours, "virtual hours of a run")->check(CLI::Range(0.01, 24.0));
  app.add_option("--nodes", to.nodes, "default: 5")->check(CLI::Range(std::uint64_t{1}, kNodesMax));
  app.add_option("--members", to.members, "enable operator actions, with this many initial members")
      ->check(CLI::Range(kMembersMin, kNodesMax));
  app.add_option("--webhooks", to.webhooks, "endpoints that must get every event; default: 0")
      ->check(CLI::Range(std::uint64_t{0}, kWebhooksMax));
  app.add_option("--status-updates", to.status_updates,
                 "changes to the status page a minute; default: 0")
      ->check(CLI::Range(std::uint64_t{0}, kStatusUpdatesMax));
  app.add_option("--first-day", to.first_day,
                 "1 adds sites, a self-test and an unmatched resolution")
      ->check(CLI::Range(0, 1));
  app.add_option("--tickets", to.tickets,
                 "tickets in a run, and incidents with a playbook; default: 0")
      ->check(CLI::Range(std::uint64_t{0}, kTicketsMax));
  app.add_option("--personas", to.personas, "users of the persona workload; default: by seed")
      ->check(CLI::Range(std::uint64_t{0}, kPersonasMax));
  app.add_option("--incidents", to.incidents, "channels of the incident workload; default: by seed")
      ->check(CLI::Range(std::uint64_t{0}, kIncidentsMax));
  app.add_option("--models", to.models, "names of read models; default: by seed")
      ->check(CLI::Range(std::uint64_t{0}, kModelNamesMax));
  app.add_option("--alerts", to.alerts, "groups of the alert workload; default: by seed")
      ->check(CLI::Range(std::uint64_t{0}, kAlertGroupsMax));
  app.add_option("--pages", to.pages, "pages per minute; default: 0")
      ->check(CLI::Range(std::uint64_t{1}, kPagesPerMinuteMax));
  app.add_flag("--all-features", to.all_features, "let the seeds take turns through all workloads");
  app.add_option("--faults", to.faults, "the faults to inject; default: default");
  app.add_option("--store", to.store, "the nodes' store: memory (default) or lmdb");
  app.add_option("--replay", to.replay, "run the plan in this file")->check(CLI::ExistingFile);
  app.add_option("--html", to.html, "write the run to this file as a self-contained web page");
  app.add_option("--test", to.test, "with --shrink: write the shrunk run as a test into this file");
  app.add_option("--jobs", to.jobs, "processes at a time; default: one for each core")
      ->check(CLI::Range(1, 256));
  app.add_flag("--twice", to.twice, "run each seed in two processes and compare every step");
  app.add_option("--against", to.against,
                 "like --twice, with another build of the same commit as the second process")
      ->check(CLI::ExistingFile);
  app.add_flag("--all", to.all, "continue after a failure, and show one for each property");
  app.add_flag("--shrink", to.shrink, "reduce a failing run to the events that the failure needs");
  app.add_flag("--plan", to.plan, "print the plan without running it");
  app.add_flag("--coverage", to.coverage,
               "print how often each coverage point (rare path) was reached");
  app.add_flag("--every-coverage-point", to.every_coverage_point,
               "fail if a coverage point was never reached");
  app.add_flag("--json", to.json, "print a JSON object for each seed");
  app.add_flag("--checks", to.checks, "print how often each check ran and was excused");
  app.add_flag("--every-check", to.every_check, "like --checks, and fail if a check never ran");
  add_long_run_options(app, to);
  add_bug_options(app, to);
  app.add_flag("--worker", to.worker)->group("");
  app.footer(kFooter);
}

int run(int argc, char** argv) {
  CLI::App app("muster-sim: tests Muster clusters under faults, in virtual time.");
  Arguments arguments;
  arguments.program = argv[0];
  arguments.jobs = std::max(1u, std::thread::hardware_concurrency());
  add_options(app, arguments);
  try {
    app.parse(argc, argv);
  } catch (const CLI::ParseError& error) {
    return app.exit(error) == 0 ? kValid : kUnknown;
  }
  for (const CLI::Option* option : app.get_options()) {
    if (option->count() > 0) arguments.named.insert(option->get_name());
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
