#include "simulation/cli/arguments.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <cstdio>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <string_view>
#include <utility>
#include <vector>

#include "simulation/long_run/story/story.h"
#include "simulation/plan/injected_bugs.h"
#include "simulation/plan/paging.h"

namespace simulation {
namespace {

// `option` cannot be combined with any of `others`.
struct Conflict {
  std::string_view option;
  std::vector<std::string_view> others;
  std::string_view why;
};

const std::vector<Conflict>& conflicts() {
  static const std::vector<Conflict> kConflicts{
      {"--replay",
       {"--seed", "--seeds", "--for", "--minutes", "--hours", "--nodes", "--members", "--faults",
        "--store", "--personas", "--incidents", "--models", "--alerts", "--pages"},
       "the plan sets it"},
      {"--alerts", {"--members", "--incidents", "--personas"}, "alerts are the main workload"},
      {"--pages",
       {"--members", "--incidents", "--personas", "--alerts"},
       "pages are the main workload"},
      {"--all-features",
       {"--replay", "--members", "--webhooks", "--personas", "--incidents", "--models", "--alerts",
        "--pages", "--status-updates", "--store", "--bug-table"},
       "the seed selects the workloads and the store"},
      {"--replay-bugs",
       {"--replay",    "--seed",        "--seeds",        "--for",      "--plan",
        "--shrink",    "--bug-table",   "--all-features", "--json",     "--html",
        "--twice",     "--against",     "--all",          "--coverage", "--every-coverage-point",
        "--checks",    "--every-check", "--minutes",      "--hours",    "--nodes",
        "--faults",    "--store",       "--members",      "--webhooks", "--personas",
        "--incidents", "--models",      "--alerts",       "--pages",    "--status-updates"},
       "the saved plans are run"},
      {"--story", {"--days", "--nodes", "--seed", "--seeds"}, "the story sets it"},
      {"--hours", {"--minutes"}, "both say how long a run is"},
      {"--webhooks", {"--replay"}, "the plan sets it"},
      {"--status-updates", {"--replay"}, "the plan sets it"},
      {"--first-day", {"--replay", "--replay-bugs", "--all-features"}, "the plan sets it"},
      {"--first-day",
       {"--webhooks", "--incidents", "--alerts", "--pages"},
       "those workloads check every alert, channel and request"},
      {"--tickets", {"--replay", "--replay-bugs", "--all-features"}, "the plan sets it"},
      {"--tickets",
       {"--webhooks", "--incidents", "--alerts", "--pages"},
       "those workloads check every alert, channel and request"},
      {"--for", {"--seeds"}, "both say when to stop"},
      {"--html", {"--seeds", "--for"}, "a page shows one run"},
      {"--shrink",
       {"--seeds", "--for", "--json", "--twice", "--against", "--all", "--coverage",
        "--every-coverage-point", "--checks", "--every-check"},
       "one failing run is shrunk, and only its plan is printed"},
      {"--plan",
       {"--seeds", "--for", "--html", "--json", "--shrink", "--twice", "--against", "--all",
        "--coverage", "--every-coverage-point", "--checks", "--every-check", "--jobs", "--inject"},
       "nothing is run"},
      {"--inject", {"--test"}, "the test would run without the bug"},
      {"--list-bugs",
       {"--replay", "--plan", "--shrink", "--inject", "--bug-table"},
       "nothing is run"},
      {"--bug-table",
       {"--replay", "--plan", "--shrink", "--for", "--html", "--twice", "--against", "--all",
        "--coverage", "--every-coverage-point", "--checks", "--every-check", "--json"},
       "it runs seeds until each bug is found, and shrinks the failure"},
  };
  return kConflicts;
}

std::optional<std::string> validate_long_run(const Arguments& arguments) {
  static const std::set<std::string> kOwn{"--days", "--story", "--only", "--except"};
  static const std::set<std::string> kShared{"--seed",   "--seeds",  "--jobs", "--plan",
                                             "--shrink", "--inject", "--nodes"};
  if (arguments.is_long() && std::cmp_greater(arguments.nodes, long_run::kStoryPeersMax))
    return "the long simulation has at most " + std::to_string(long_run::kStoryPeersMax) + " nodes";
  for (const std::string& option : arguments.named) {
    if (!arguments.is_long() && kOwn.contains(option)) return option + " needs --days or --story";
    if (arguments.is_long() && !kOwn.contains(option) && !kShared.contains(option))
      return option + " does not apply to the long simulation of --days and --story";
  }
  return std::nullopt;
}

std::optional<std::string> validate_scenario_run(const Arguments& arguments) {
  static const std::set<std::string> kAllowed{"--scenario", "--explore", "--compare", "--html",
                                              "--seed",     "--jobs",    "--inject"};
  const bool is_wanted =
      arguments.explore || arguments.compare || arguments.named.contains("--scenario");
  if (is_wanted && arguments.scenario.empty()) return "name the file with --scenario FILE";
  if (std::error_code ignored;
      std::filesystem::equivalent(arguments.scenario, arguments.html, ignored))
    return "--html would overwrite the scenario";
  for (const std::string& option : arguments.named) {
    if (is_wanted && !kAllowed.contains(option)) return option + " does not apply to --scenario";
  }
  return std::nullopt;
}

std::optional<std::string> validate_pairs_run(const Arguments& arguments) {
  static const std::set<std::string> kAllowed{"--pairs", "--sample", "--seed",
                                              "--jobs",  "--inject", "--all"};
  const bool is_wanted = arguments.named.contains("--pairs");
  if (!is_wanted && arguments.sample > 0) return "--sample needs --pairs";
  for (const std::string& option : arguments.named) {
    if (is_wanted && !kAllowed.contains(option)) return option + " does not apply to --pairs";
  }
  return std::nullopt;
}

}  // namespace

bool can_write(const std::string& path) {
  std::error_code ignored;
  const bool was_there = std::filesystem::exists(path, ignored);
  if (!std::ofstream(path, std::ios::app).good()) return false;
  if (!was_there) std::filesystem::remove(path, ignored);
  return true;
}

crdt::Result<std::string> read_file(const std::string& path) {
  std::ifstream file(path, std::ios::binary);
  if (!file) return crdt::Error("cannot read " + path);
  std::string text(std::istreambuf_iterator<char>(file), {});
  return text;
}

std::optional<std::string> validate_arguments(const Arguments& arguments) {
  if (auto why = validate_pairs_run(arguments)) return why;
  if (auto why = validate_scenario_run(arguments)) return why;
  if (auto why = validate_long_run(arguments)) return why;
  for (const Conflict& conflict : conflicts()) {
    if (!arguments.named.contains(std::string(conflict.option))) continue;
    if (conflict.option == "--alerts" && arguments.alerts == 0U) continue;
    for (const std::string_view other : conflict.others) {
      if (!arguments.named.contains(std::string(other))) continue;
      return std::string(other) + " cannot be combined with " + std::string(conflict.option) +
             ": " + std::string(conflict.why) + ". Leave one of them out.";
    }
  }
  if (!arguments.test.empty() && !arguments.shrink) {
    return "--test writes a shrunk run: add --shrink";
  }
  if (!arguments.bug_table && !(arguments.save_plans.empty() && arguments.shrink_for.empty())) {
    return "--save-plans and --shrink-for need --bug-table";
  }
  for (const std::string& path : {arguments.html, arguments.test}) {
    if (!path.empty() && !can_write(path)) return "cannot write " + path;
  }
  if (const auto enabled = inject(arguments.injected_bug); !enabled) return enabled.error().message;
  return std::nullopt;
}

crdt::Result<WorkerRequest> request_of(const Arguments& arguments) {
  WorkerRequest request;
  Options& options = request.options;
  options.seed = arguments.seed;
  options.nodes = arguments.nodes;
  options.members = arguments.members;
  if (options.members > options.nodes) {
    return crdt::Error(
        "--members says how many of the nodes belong to the cluster at first: at "
        "most --nodes");
  }
  if (std::isnan(arguments.minutes) || std::isnan(arguments.hours)) {
    return crdt::Error("--minutes and --hours take a number");
  }
  const double minutes = arguments.hours > 0 ? arguments.hours * 60 : arguments.minutes;
  options.length = Duration(static_cast<std::int64_t>(minutes * 60e6));
  request.html = arguments.html;
  request.all_features = arguments.all_features;
  request.injected_bug = arguments.injected_bug;
  auto faults = parse_faults(arguments.faults);
  if (!faults) return faults.error();
  options.faults = std::move(*faults);
  const auto store = parse_store(arguments.store);
  if (!store) return store.error();
  options.store = *store;
  options.webhooks = arguments.webhooks;
  options.status_updates = arguments.status_updates;
  options.first_day = arguments.first_day;
  options.tickets = arguments.tickets;
  // Faults that are named explicitly are never disabled at random.
  request.exactly = !arguments.faults.contains("default") && arguments.faults != "all" &&
                    !arguments.faults.starts_with("-");
  options.personas = arguments.personas.value_or(0);
  options.incidents = arguments.incidents.value_or(0);
  options.models = arguments.models.value_or(0);
  options.alerts = arguments.alerts.value_or(0);
  options.pages = arguments.pages;
  for (const FaultKind kind : options.faults) {
    if (options.pages == 0 || !request.exactly || suits_paging(kind)) continue;
    return crdt::Error("--pages cannot have the fault " + std::string(info_of(kind).name));
  }
  // Runs skip these workloads if the injected bug needs none. The table selects them for each bug.
  const InjectedBug* bug = find_injected_bug(arguments.injected_bug);
  const bool wanted = !arguments.bug_table && (bug == nullptr || bug->scenario.has_workload());
  const bool by_chance = wanted && !request.exactly &&
                         options.alerts + options.pages + options.first_day + options.tickets == 0;
  request.personas_by_chance = by_chance && !arguments.personas && options.incidents == 0;
  request.incidents_by_chance = by_chance && !arguments.incidents && options.personas == 0;
  request.models_by_chance = (by_chance || options.incidents > 0) && !arguments.models;
  request.alerts_by_chance = by_chance && !arguments.alerts;
  if (arguments.replay.empty()) return request;
  auto text = read_file(arguments.replay);
  if (!text) return text.error();
  request.plan = std::move(*text);
  const auto plan = parse_plan(request.plan);
  if (!plan) return crdt::Error(arguments.replay + ": " + plan.error().message);
  options = plan->options;
  return request;
}

std::string replay_line(const Arguments& arguments, std::uint64_t seed) {
  std::string line = arguments.program;
  if (!arguments.replay.empty()) {
    line += " --replay " + arguments.replay;
  } else {
    line += " --seed " + std::to_string(seed);
  }
  const Arguments usual;
  if (arguments.nodes != usual.nodes) line += " --nodes " + std::to_string(arguments.nodes);
  if (arguments.all_features) line += " --all-features";
  if (arguments.members > 0) line += " --members " + std::to_string(arguments.members);
  if (arguments.status_updates > 0)
    line += " --status-updates " + std::to_string(arguments.status_updates);
  if (arguments.first_day > 0) line += " --first-day 1";
  if (arguments.tickets > 0) line += " --tickets " + std::to_string(arguments.tickets);
  if (arguments.webhooks > 0) line += " --webhooks " + std::to_string(arguments.webhooks);
  if (arguments.personas) line += " --personas " + std::to_string(*arguments.personas);
  if (arguments.incidents) line += " --incidents " + std::to_string(*arguments.incidents);
  if (arguments.models) line += " --models " + std::to_string(*arguments.models);
  if (arguments.alerts) line += " --alerts " + std::to_string(*arguments.alerts);
  if (arguments.pages > 0) line += " --pages " + std::to_string(arguments.pages);
  std::array<char, 32> number{};
  if (arguments.hours > 0) {
    std::snprintf(number.data(), number.size(), " --hours %g", arguments.hours);
    line += number.data();
  } else if (arguments.minutes != usual.minutes) {
    std::snprintf(number.data(), number.size(), " --minutes %g", arguments.minutes);
    line += number.data();
  }
  if (arguments.faults != usual.faults) line += " --faults=" + arguments.faults;
  if (arguments.store != usual.store) line += " --store " + arguments.store;
  if (!arguments.injected_bug.empty()) line += " --inject " + arguments.injected_bug;
  if (arguments.twice) line += " --twice";
  if (!arguments.against.empty()) line += " --against " + arguments.against;
  return line;
}

}  // namespace simulation
