#include "simulation/cli/long_runs.h"

#include <algorithm>
#include <chrono>
#include <deque>
#include <iomanip>
#include <iostream>
#include <map>
#include <nlohmann/json.hpp>

#include "simulation/cli/worker.h"
#include "simulation/cli/worker_process.h"
#include "simulation/long_run/shrink.h"
#include "simulation/long_run/story/calendar.h"
#include "simulation/long_run/story/draw_story.h"
#include "simulation/plan/injected_bugs.h"
#include "simulation/report/report.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/comma_list.h"
#include "slack/base/text/typed_text.h"

namespace simulation {
namespace {

using long_run::Promise;
using PromiseSet = std::set<Promise>;

crdt::Result<long_run::Outcome> run_long_seed(std::uint64_t seed, std::uint64_t days, int peers) {
  return run_story(long_run::draw_story(seed, std::chrono::days(days), peers), {.habits = seed});
}

int peers_in(const Arguments& arguments) {
  return arguments.named.contains("--nodes") ? static_cast<int>(arguments.nodes) : 1;
}

crdt::Result<PromiseSet> chosen_promises(const Arguments& arguments) {
  PromiseSet chosen;
  for (const auto& info : long_run::promises()) {
    if (arguments.only.empty()) chosen.insert(info.promise);
  }
  for (const auto* codes : {&arguments.only, &arguments.except}) {
    for (const std::string& code : *codes) {
      const auto promise = long_run::promise_with_code(code);
      if (!promise) {
        return crdt::Error("there is no check " + slack::quote_typed(code) + "; the checks are " +
                           slack::comma_list(long_run::promises(), &long_run::PromiseInfo::code));
      }
      if (codes == &arguments.only) chosen.insert(*promise);
      if (codes == &arguments.except) chosen.erase(*promise);
    }
  }
  return chosen;
}

crdt::Result<long_run::Outcome> run_chosen_story(const Arguments& arguments) {
  if (arguments.story.empty())
    return run_long_seed(arguments.seed, arguments.days, peers_in(arguments));
  const auto text = read_file(arguments.story);
  if (!text) return text.error();
  const auto story = long_run::parse_story(*text);
  auto outcome = story ? run_story(*story) : story.error();
  if (!outcome) return crdt::Error(arguments.story + ": " + outcome.error().message);
  return outcome;
}

// For --story, --plan and --shrink.
crdt::Result<bool> tell_one_story(const Arguments& arguments, const PromiseSet& chosen) {
  auto outcome = run_chosen_story(arguments);
  if (!outcome) return outcome.error();
  if (arguments.plan) {
    std::cout << to_text(outcome->story);
    return true;
  }
  const auto is_chosen = [&](const long_run::Breach& one) { return chosen.contains(one.promise); };
  const auto first = std::ranges::find_if(outcome->breaches, is_chosen);
  if (first == outcome->breaches.end()) {
    std::cout << (arguments.shrink ? "" : narrative_of(*outcome, nullptr))
              << "All checks passed.\n";
    return true;
  }
  if (!arguments.shrink) {
    std::cout << narrative_of(*outcome, &*first);
    return false;
  }
  const Promise promise = first->promise;
  const long_run::Outcome shrunk = shrink_story(*std::move(outcome), promise);
  std::cout << narrative_of(shrunk, shrunk.first_breach_of(promise), "# ") << to_text(shrunk.story);
  return false;
}

// What the seeds have found, by promise.
class LongTally {
 public:
  LongTally(const Arguments& arguments, const PromiseSet& chosen)
      : arguments_(arguments), chosen_(chosen) {}

  void add(std::uint64_t seed, const nlohmann::json& report) {
    std::size_t broken = 0;
    for (const auto& [code, first] : report.at("breaches").items()) {
      const Promise promise = long_run::promise_with_code(code).value();
      if (!chosen_.contains(promise)) continue;
      ++broken;
      Found& found = found_[promise];
      if (found.seeds.empty()) found.example = first.get<std::string>();
      found.seeds.push_back(std::to_string(seed));
    }
    failed_ += broken > 0 ? 1 : 0;
    cpu_.push_back(report.at("cpu").get<double>());
    std::cout << "seed " << seed << ": " << plural(report.at("firings"), "firing") << ", "
              << plural(report.at("messages"), "message") << ", "
              << plural(report.at("commands"), "command") << ", " << std::fixed
              << std::setprecision(1) << cpu_.back()
              << " s of CPU: " << (broken == 0 ? "passed" : plural(broken, "check") + " failed")
              << std::endl;
  }

  // Returns whether all seeds have passed.
  bool finish() {
    constexpr std::size_t kSeedsNamed = 5;
    for (auto& [promise, found] : found_) {
      const auto& info = long_run::promises()[static_cast<std::size_t>(promise)];
      const std::size_t count = found.seeds.size();
      found.seeds.resize(std::min(count, kSeedsNamed));
      std::cout << '\n'
                << info.code << " failed in " << plural(count, "seed") << " ("
                << slack::comma_list(found.seeds) << (count > kSeedsNamed ? ", ...)" : ")")
                << "\n  Promise: " << info.text << "\n  Found:   " << found.example
                << "\n  Shrink:  " << arguments_.program << " --days " << arguments_.days
                << (peers_in(arguments_) == 1 ? "" : " --nodes " + std::to_string(arguments_.nodes))
                << " --seed " << found.seeds.front() << " --only " << info.code << " --shrink"
                << (arguments_.injected_bug.empty() ? "" : " --inject ") << arguments_.injected_bug
                << '\n';
    }
    std::ranges::sort(cpu_);
    std::cout << '\n'
              << plural(cpu_.size(), "seed") << " of " << plural(arguments_.days, "day") << ", "
              << failed_ << " failed. " << found_.size() << " of "
              << plural(chosen_.size(), "check") << " failed. CPU for a seed: median "
              << cpu_[cpu_.size() / 2] << " s, at most " << cpu_.back() << " s.\n";
    return failed_ == 0;
  }

 private:
  struct Found {
    std::vector<std::string> seeds;
    std::string example;
  };

  const Arguments& arguments_;
  const PromiseSet& chosen_;
  std::map<Promise, Found> found_;
  std::vector<double> cpu_;  // Seconds, for each seed.
  std::uint64_t failed_ = 0;
};

crdt::Result<bool> run_long_seeds(const Arguments& arguments, const PromiseSet& chosen,
                                  const std::string& program) {
  std::deque<WorkerProcess> workers;
  const auto begin = [&](std::uint64_t index) {
    const nlohmann::json request{{"days", arguments.days},
                                 {"peers", peers_in(arguments)},
                                 {"seed", arguments.seed + index},
                                 {"planted", arguments.injected_bug}};
    if (index < arguments.seeds) workers[index % workers.size()].ask(request.dump());
  };
  while (workers.size() < arguments.jobs) workers.emplace_back(program);
  for (std::uint64_t index = 0; index < workers.size(); ++index) begin(index);
  LongTally tally(arguments, chosen);
  for (std::uint64_t index = 0; index < arguments.seeds; ++index) {
    const auto line = workers[index % workers.size()].answer();
    const nlohmann::json report = line ? slack::parse_json(*line).value_or(nullptr) : nullptr;
    if (!report.contains("breaches")) {
      return crdt::Error("seed " + std::to_string(arguments.seed + index) + ": " +
                         (line ? slack::string_at(report, "error") : line.error().message));
    }
    begin(index + workers.size());
    tally.add(arguments.seed + index, report);
  }
  return tally.finish();
}

}  // namespace

crdt::Result<bool> run_long(const Arguments& arguments, const std::string& program) {
  const auto chosen = chosen_promises(arguments);
  if (!chosen) return chosen.error();
  const bool is_one = arguments.plan || arguments.shrink || !arguments.story.empty();
  return is_one ? tell_one_story(arguments, *chosen) : run_long_seeds(arguments, *chosen, program);
}

std::string answer_long_request(const nlohmann::json& request) {
  const Duration before = cpu_used();
  const auto enabled = inject(slack::string_at(request, "planted"));
  const auto outcome =
      enabled ? run_long_seed(request.at("seed"), request.at("days"), request.at("peers"))
              : enabled.error();
  if (!outcome) return slack::json_text({{"error", outcome.error().message}});
  nlohmann::json breaches = nlohmann::json::object();
  for (const long_run::Breach& breach : outcome->breaches)
    breaches.emplace(code_of(breach.promise),
                     long_run::moment_text(breach.at) + ": " + breach.text);
  return slack::json_text({{"breaches", breaches},
                           {"firings", outcome->firings},
                           {"messages", outcome->messages},
                           {"commands", outcome->commands},
                           {"cpu", std::chrono::duration<double>(cpu_used() - before).count()}});
}

}  // namespace simulation
