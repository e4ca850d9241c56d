#include "simulation/cli/options.h"

#include <CLI/CLI.hpp>
#include <limits>

#include "simulation/long_run/story/story.h"
#include "simulation/plan/plan.h"

namespace simulation {
namespace {

constexpr const char* kSimulatorSummary =
    R"(muster-sim runs a Muster cluster in virtual time, on the code of `muster serve`.

To see who your own cluster would wake if a site or a provider failed, run `muster rehearse`.
To try a story of your own, write it as a scenario:

  begin saturday 03:00
  apply on-call.yaml
  provider twilio down
  alert DiskFull service=db
  sleep 20m
  phones
)";

constexpr const char* kUserHelp = R"(Examples
  muster-sim --scenario night.txt --html report.html
  muster-sim --scenario night.txt --explore > failure.txt

`muster demo --help` lists the lines of a scenario. See also docs/guides/scenarios.md and
simulation/examples. After an installation, both are in /usr/share/doc/muster or
/opt/muster/share/doc/muster.

Exit code: 0 if all checks passed, 1 if one failed, 2 if a run could not be completed.)";

constexpr const char* kDeveloperHelp = R"(Random runs
  Runs the code of `muster serve` with simulated clocks, disks and networks and a fake Slack, and
  injects faults. The same seed on the same commit produces the same run, byte for byte. During the
  run and after healing, checkers look for lost, duplicated, partial or resurrected changes,
  diverged peers and unbounded growth. A default run has 5 nodes, 10 virtual minutes, about 2.2
  commands a second and 30 faults. Each seed disables about half of the fault kinds.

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
  --days 30 runs one peer through a month of monitors, people and operators. With --nodes 3, peers
  are also cut off, restored, added and removed. It checks that no urgent alert is silent without a
  reason, and that no ring is needless. It takes --seed, --seeds, --jobs, --plan, --shrink and
  --inject.

  muster-sim --days 30 --seeds 20                        list the checks that fail
  muster-sim --days 30 --seed 7 --only mute-ends --shrink > story.yaml
  muster-sim --story story.yaml                          tell what happens in a story

Injected bugs
  The presets `test` and `planted` (./run build planted) include deliberate bugs. --list-bugs
  describes them, --inject NAME enables one, and --bug-table reports how many seeds it takes to find
  each. --replay-bugs tests/simulation/injected checks that a saved plan still finds each one.

Ctrl-C prints the totals so far, or the smallest plan so far.

The exit code is also 2 if not all of --seeds were run.)";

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

void add_random_run_options(CLI::App& app, Arguments& to) {
  app.add_option("--pairs", to.pairs, "run the pairs of commands whose names contain this text")
      ->expected(0, 1);
  app.add_option("--sample", to.sample, "run only this many pairs")
      ->check(CLI::Range(1, 1'000'000));
  app.add_option("--seeds", to.seeds, "the number of consecutive seeds; default: 1")
      ->check(CLI::Range(std::uint64_t{1}, std::uint64_t{1'000'000'000}));
  app.add_option("--for", to.wall_clock, "run seeds for this much real time, such as 10m");
  app.add_option("--minutes", to.minutes, "virtual minutes of a run; default: 10")
      ->check(CLI::Range(0.1, 1440.0));
  app.add_option("--hours", to.hours, "virtual hours of a run")->check(CLI::Range(0.01, 24.0));
  app.add_option("--nodes", to.nodes, "default: 5, or 1 with --days")
      ->check(CLI::Range(std::uint64_t{1}, kNodesMax));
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
  app.add_option("--test", to.test, "with --shrink: write the shrunk run as a test into this file");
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
}

}  // namespace

void add_simulator_options(CLI::App& app, Arguments& to) {
  app.description(kSimulatorSummary);
  app.footer(kUserHelp);
  app.add_option("--scenario", to.scenario, "run the scenario in this file; - is standard input");
  app.add_flag("--explore", to.explore, "repeat it with one more fault before each step");
  app.add_flag("--compare", to.compare, "compare its result with that of a single peer");
  app.add_option("--html", to.html, "write the run to this file as a self-contained web page");
  app.add_option("--seed", to.seed, "varies the timing, or selects a random run; default: 1")
      ->check(CLI::Range(std::int64_t{0}, std::numeric_limits<std::int64_t>::max()));
  app.add_option("--jobs", to.jobs, "processes at a time; default: one for each core")
      ->check(CLI::Range(1, 256));
  const auto show_all = [&app] {
    for (CLI::Option* option : app.get_options()) {
      if (option->get_group().empty() && !option->get_description().empty())
        option->group("For Muster's developers");
    }
    app.footer(crdt::concat(kUserHelp, "\n\n", kDeveloperHelp));
    throw CLI::CallForHelp();
  };
  app.add_flag_callback(
      "--help-all", show_all,
      "also show random runs under faults, pairs of commands and the long simulation");
  app.option_defaults()->group("");
  add_random_run_options(app, to);
  add_long_run_options(app, to);
  add_bug_options(app, to);
  app.add_flag("--worker", to.worker);
}

}  // namespace simulation
