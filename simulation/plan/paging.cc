#include "simulation/plan/paging.h"

#include <algorithm>

#include "simulation/core/random_stream.h"

namespace simulation {
namespace {

constexpr Time kPagingBegins = 5s;           // The peers get their settings before this.
constexpr std::size_t kGroupAttempts = 11;   // Alertmanager keeps trying.
constexpr std::size_t kPagingAttempts = 3;   // For all other steps.
constexpr Duration kKeyEventEvery = 6s;      // A key lives about as long as a fault.
constexpr Duration kEscalationLasts = 16s;   // From the first message of a page to its last.
constexpr Duration kPlannedWindowMax = 50s;  // Longer than a fault.

class PagingPlanner {
 public:
  explicit PagingPlanner(const Options& options)
      : options_(options), random_(options.seed, "paging steps") {}

  std::vector<PagingStep> draw(const std::vector<Fault>& faults) {
    const Duration gap = Duration(1min) / options_.pages;
    for (Time at = kPagingBegins; at < options_.length; at += random_.exponential(gap))
      draw_group(at);
    for (Time at = kPagingBegins; at < options_.length; at += random_.exponential(2 * gap)) {
      draw_key(at);
    }
    for (const Fault& fault : faults) {
      if (is_partition(fault.kind) && fault.nodes.size() < options_.nodes) draw_key_during(fault);
    }
    draw_beats({});
    draw_beats({"red"});
    std::ranges::stable_sort(steps_, {}, &PagingStep::at);
    return std::move(steps_);
  }

 private:
  std::string next_name(char prefix) { return prefix + std::to_string(++numbers_[prefix]); }

  // Half of all alerts are in no zone.
  std::vector<std::string> draw_zone() {
    if (random_.chance(1, 2)) return {};
    return {random_.chance(1, 2) ? "red" : "blue"};
  }

  void draw_group(Time at) {
    std::vector<std::string> zones = draw_zone();
    if (!zones.empty() && random_.chance(1, 3)) zones = {"blue", "red"};
    add({PagingAction::kFire, at, next_name('p'), {}, zones});
    for (const std::string& zone : zones) draw_window_near(at, zone);
  }

  void draw_key(Time at) {
    const std::string key = next_name('k');
    const std::vector<std::string> zones = draw_zone();
    for (const std::string& zone : zones) draw_window_near(at, zone);
    add({PagingAction::kTrigger, at, key, {}, zones});
    for (std::uint64_t left = random_.below(6); left > 0; --left) {
      at += random_.chance(1, 4) ? random_.between(0us, 2ms) : random_.exponential(kKeyEventEvery);
      add(random_.chance(1, 2) ? PagingStep{PagingAction::kResolve, at, key, {}}
                               : PagingStep{PagingAction::kTrigger, at, key, {}, zones});
    }
  }

  // One side of the partition gets a resolution and the other a repeat, in either order.
  void draw_key_during(const Fault& cut) {
    NodeIndex outside = 0;
    while (std::ranges::count(cut.nodes, outside) > 0) ++outside;
    std::vector<NodeIndex> sides{random_.pick(cut.nodes), outside};
    random_.shuffle(sides);
    std::vector<Time> times{cut.at + cut.lasts / 4, cut.at + cut.lasts * 3 / 4};
    random_.shuffle(times);
    const std::string key = next_name('k');
    const std::vector<std::string> zones = draw_zone();
    const Time first = std::max(kPagingBegins, cut.at + 2s - random_.between(0us, 10s));
    for (const std::string& zone : zones) draw_window_near(first, zone);
    add({PagingAction::kTrigger, first, key, {}, zones});
    add({PagingAction::kResolve, times[0], key, {}}, sides[0]);
    add({PagingAction::kTrigger, times[1], key, {}, zones}, sides[1]);
  }

  // Half of the alerts in a zone get a window, which begins before them or during their escalation.
  void draw_window_near(Time alert, const std::string& zone) {
    if (random_.chance(1, 2)) return;
    const Time begins = random_.chance(1, 2) ? alert + random_.between(0us, kEscalationLasts)
                                             : alert - random_.between(0us, 10s);
    const Duration delay = random_.chance(1, 4) ? random_.between(1s, 10s) : 0us;
    const Time at = std::max(kPagingBegins, begins - delay);
    const Duration lasts =
        std::chrono::floor<std::chrono::seconds>(random_.between(2s, kPlannedWindowMax));
    const std::string name = next_name('w');
    add({PagingAction::kStart, at, name, {}, {zone}, lasts, delay});
    if (random_.chance(2, 3)) return;
    add({PagingAction::kEnd, at + random_.between(1s, delay + lasts), name, {}});
  }

  void draw_beats(const std::vector<std::string>& zones) {
    const std::string name = next_name('h');
    for (Time at = kPagingBegins; at < options_.length;) {
      for (const Time stop = at + random_.between(5s, 60s); at < stop; at += kBeatEvery) {
        add({PagingAction::kBeat, at, name, {}, zones});
      }
      at += random_.between(0us, 2 * kBeatSilenceMax);
    }
  }

  void add(PagingStep step, std::optional<NodeIndex> peer = {}) {
    if (step.at >= options_.length) return;
    const NodeIndex first = peer ? *peer : random_.below(options_.nodes);
    const bool is_group = step.action == PagingAction::kFire;
    for (std::size_t i = 0; i < (is_group ? kGroupAttempts : kPagingAttempts); ++i) {
      step.peers.push_back((first + i) % options_.nodes);
    }
    steps_.push_back(std::move(step));
  }

  const Options& options_;
  RandomStream random_;
  std::map<char, int> numbers_;  // The last one used, by the prefix of the name.
  std::vector<PagingStep> steps_;
};

}  // namespace

std::vector<PagingStep> draw_paging_steps(const Options& options,
                                          const std::vector<Fault>& faults) {
  return options.pages == 0 ? std::vector<PagingStep>() : PagingPlanner(options).draw(faults);
}

std::map<std::string, std::string> zones_by_name(const Plan& plan, PagingAction action) {
  std::map<std::string, std::string> zones;
  for (const PagingStep& step : plan.paging) {
    if (step.action == action) zones.emplace(step.name, step.zones.empty() ? "" : step.zones[0]);
  }
  return zones;
}

std::string description_of(const PagingStep& step) {
  constexpr std::array kWords{"Alertmanager sends the group ", "a monitor triggers the key ",
                              "a monitor resolves the key ",   "a job sends the heartbeat ",
                              "an operator adds the window ",  "an operator ends the window "};
  std::string text = kWords.at(static_cast<std::size_t>(step.action)) + step.name;
  for (const std::string& zone : step.zones) {
    text.append(&zone == step.zones.data() ? " for " : " and ").append(zone);
  }
  if (step.lasts > 0us) text += ", lasting " + to_text(step.lasts);
  if (step.delay > 0us) text += ", to begin in " + to_text(step.delay);
  return text + ", at " + letter_of(step.peers.front());
}

}  // namespace simulation
