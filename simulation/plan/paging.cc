#include "simulation/plan/paging.h"

#include <algorithm>
#include <map>
#include <utility>

#include "simulation/core/random_stream.h"
#include "simulation/plan/on_call.h"

namespace simulation {
namespace {

constexpr Time kPagingBegins = 5s;           // The peers get their settings before this.
constexpr std::size_t kGroupAttempts = 11;   // Alertmanager keeps trying.
constexpr std::size_t kPagingAttempts = 3;   // For all other steps.
constexpr Duration kKeyEventEvery = 6s;      // A key lives about as long as a fault.
constexpr Duration kEscalationLasts = 16s;   // From the first message of a page to its last.
constexpr Duration kPlannedWindowMax = 50s;  // Longer than a fault.
constexpr Duration kAlertLastsMax = 70s;     // Longer than a round and its pause.
constexpr Duration kProviderFaultEvery = 70s;
constexpr std::uint64_t kTimelineAlerts = 50;  // An incident's timeline lists no more.

Duration in_whole_seconds(Duration time) { return std::chrono::floor<std::chrono::seconds>(time); }

class PagingPlanner {
 public:
  explicit PagingPlanner(const Options& options)
      : options_(options), random_(options.seed, "paging steps") {}

  std::vector<PagingStep> draw(const std::vector<Fault>& faults) {
    const Duration gap = Duration(1min) / options_.pages;
    every(gap, &PagingPlanner::draw_group);
    every(2 * gap, &PagingPlanner::draw_key);
    every(4 * gap, &PagingPlanner::draw_snoozed_key);
    every(40s, &PagingPlanner::draw_override);
    every(50s, &PagingPlanner::draw_change);
    if (!options_.faults.empty()) every(kProviderFaultEvery, &PagingPlanner::draw_provider_fault);
    if (random_.chance(1, 3)) draw_storm(random_.between(0us, options_.length) + kPagingBegins);
    for (const Fault& fault : faults) {
      if (is_partition(fault.kind) && fault.nodes.size() < options_.nodes) draw_key_during(fault);
      if (fault.kind == FaultKind::kBroken) draw_alert_after(fault);
    }
    draw_beats({});
    draw_beats({"red"});
    std::ranges::stable_sort(steps_, {}, &PagingStep::at);
    return std::move(steps_);
  }

 private:
  void every(Duration gap, void (PagingPlanner::*draw_one)(Time)) {
    for (Time at = kPagingBegins + random_.exponential(gap / 2); at < options_.length;
         at += random_.exponential(gap)) {
      (this->*draw_one)(at);
    }
  }

  std::string next_name(char prefix) { return prefix + std::to_string(++numbers_[prefix]); }

  // Half of all alerts are in no zone.
  PagingStep draw_alert(PagingAction action, Time at) {
    PagingStep step{action, at, next_name(action == PagingAction::kFire ? 'p' : 'k')};
    if (random_.chance(1, 2)) step.zones = {random_.chance(1, 2) ? "red" : "blue"};
    step.team = random_.pick<std::string>({"ops", "both", "both", "ops", "db", "db", "net", "web",
                                           "web", "other", "shop", "shop", "desk", "desk"});
    step.critical = random_.chance(1, step.team == "other" ? 2 : 4);
    for (const std::string& zone : step.zones) draw_window_near(at, zone);
    if (step.team == "desk" && random_.chance(2, 3)) {
      add({random_.chance(1, 3) ? PagingAction::kAttach : PagingAction::kDeclare,
           at + random_.between(1s, 12s), step.name});
    }
    return step;
  }

  // The group grows, people react to it, and Alertmanager repeats it until it ends.
  void draw_group(Time at) {
    PagingStep step = draw_alert(PagingAction::kFire, at);
    if (!step.zones.empty() && random_.chance(1, 3)) {
      step.zones = {"blue", "red"};
      step.hosts = 2;
    }
    add(step);
    const Time end = at + random_.between(5s, kAlertLastsMax);
    if (random_.chance(1, 4)) draw_closing(step);
    for (draw_answer(step); (step.at += random_.between(2s, 40s)) < end; draw_answer(step)) {
      step.hosts += random_.below(2);
      step.critical |= random_.chance(1, 4);
      add(step);
    }
    PagingStep clear{PagingAction::kClear, end, step.name};
    clear.hosts = step.hosts;
    add(clear);
    if (random_.chance(7, 8)) return;
    // Alertmanager reports the same alerts again when Prometheus reaches it again.
    step.at = end + random_.between(1s, 10s);
    clear.at = step.at + random_.between(5s, 30s);
    add(step);
    add(clear);
  }

  void draw_answer(const PagingStep& alert) {
    if (random_.chance(2, 3)) return;
    const Time at = alert.at + random_.between(1s, 25s);
    if (random_.chance(1, 4))
      add({PagingAction::kUnack, at + random_.between(1s, 12s), alert.name});
    if (random_.chance(2, 3)) return add({PagingAction::kAnswer, at, alert.name});
    if (random_.chance(1, 3)) return draw_snooze(alert.name, at);
    add({random_.chance(1, 2) ? PagingAction::kEscalate : PagingAction::kReassign, at, alert.name});
  }

  void draw_snooze(const std::string& name, Time at) {
    add({PagingAction::kSnooze, at, name, {}, {}, in_whole_seconds(random_.between(5s, 35s))});
  }

  // After the snooze, the alert flaps, becomes critical, does both, or just keeps firing.
  void draw_snoozed_key(Time at) {
    PagingStep step = draw_alert(PagingAction::kTrigger, at);
    add(step);
    draw_snooze(step.name, step.at += random_.between(1s, 12s));
    if (random_.chance(1, 2)) {
      add({PagingAction::kResolve, step.at += random_.between(0us, 5s), step.name});
      step.at += random_.between(0us, 5s);
      add(step);
    }
    step.at += random_.between(1s, 10s);
    if (!std::exchange(step.critical, true) && random_.chance(1, 2)) add(step);
    add({PagingAction::kResolve, step.at + random_.between(30s, kAlertLastsMax), step.name});
  }

  // Someone resolves the incident by mistake. Then they reopen it, or the sender repeats the alert.
  void draw_closing(PagingStep alert) {
    alert.at += random_.between(1s, 15s);
    add({PagingAction::kClose, alert.at, alert.name});
    alert.at += random_.between(1s, 15s);
    add(random_.chance(1, 3) ? PagingStep{PagingAction::kReopen, alert.at, alert.name} : alert);
  }

  void draw_key(Time at) {
    PagingStep step = draw_alert(PagingAction::kTrigger, at);
    add(step);
    if (random_.chance(1, 6)) draw_closing(step);
    for (std::uint64_t left = random_.below(6); left > 0; --left) {
      draw_answer(step);
      step.at +=
          random_.chance(1, 4) ? random_.between(0us, 2ms) : random_.exponential(kKeyEventEvery);
      step.critical |= random_.chance(1, 4);
      add(random_.chance(1, 2) ? PagingStep{PagingAction::kResolve, step.at, step.name} : step);
    }
    add({PagingAction::kResolve, step.at + random_.between(5s, kAlertLastsMax), step.name});
  }

  // One side of the partition gets a resolution and the other a repeat, in either order.
  void draw_key_during(const Fault& cut) {
    NodeIndex outside = 0;
    while (std::ranges::contains(cut.nodes, outside)) ++outside;
    std::vector<NodeIndex> sides{random_.pick(cut.nodes), outside};
    random_.shuffle(sides);
    std::vector<Time> times{cut.at + cut.lasts / 4, cut.at + cut.lasts * 3 / 4};
    random_.shuffle(times);
    PagingStep step = draw_alert(PagingAction::kTrigger,
                                 std::max(kPagingBegins, cut.at + 2s - random_.between(0us, 10s)));
    add(step);
    add({PagingAction::kResolve, times[0], step.name}, sides[0]);
    step.at = times[1];
    add(step, sides[1]);
    if (random_.chance(1, 2)) return;
    add({PagingAction::kResolve, cut.at + cut.lasts + random_.between(20s, 50s), step.name});
  }

  // The alert comes while the peers die, after all other faults have ended.
  void draw_alert_after(const Fault& fault) {
    steps_.push_back(
        with_peers({PagingAction::kFire, fault.at + random_.between(0us, 6s), "last"}));
  }

  // Either one group outgrows its timeline, or many keys fire. Some come after an answer.
  void draw_storm(Time at) {
    const Time end = at + random_.between(20s, 40s);
    if (random_.chance(1, 2)) {
      PagingStep step{PagingAction::kFire, at, next_name('p')};
      step.hosts = kTimelineAlerts + random_.below(5);
      add(step);
      add({PagingAction::kAnswer, at + 4s, step.name});
      step.at += 8s;
      ++step.hosts;
      add(step);
      step.action = PagingAction::kClear;
      step.at = end;
      return add(step);
    }
    if (random_.chance(2, 3))
      add({PagingAction::kCloseSummary, at + random_.between(2s, 12s), "storm"});
    // With 20 pages a minute, the keys can outnumber the 200 groups of a storm's summary.
    for (std::uint64_t left = options_.pages * options_.pages * 3 / 5 + 6; left > 0; --left) {
      const std::string key = next_name('k');
      at += random_.between(0us, 100ms);
      add({PagingAction::kTrigger, at, key});
      if (random_.chance(1, 8)) add({PagingAction::kAnswer, at + 1s, key});
      add({PagingAction::kResolve, end + random_.between(0us, 5s), key});
    }
  }

  // Half of the alerts in a zone get a window, which begins before them or during their escalation.
  void draw_window_near(Time alert, const std::string& zone) {
    if (random_.chance(1, 2)) return;
    const Time begins = random_.chance(1, 2) ? alert + random_.between(0us, kEscalationLasts)
                                             : alert - random_.between(0us, 10s);
    const Duration delay = random_.chance(1, 4) ? random_.between(1s, 10s) : 0us;
    const Time at = std::max(kPagingBegins, begins - delay);
    const Duration lasts = in_whole_seconds(random_.between(2s, kPlannedWindowMax));
    const std::string name = next_name('w');
    add({PagingAction::kStart, at, name, {}, {zone}, lasts, delay});
    if (random_.chance(2, 3)) return;
    add({PagingAction::kEnd, at + random_.between(1s, delay + lasts), name});
  }

  // Half of the overrides leave a gap.
  void draw_override(Time at) {
    const PagedSchedule& schedule = kPagedSchedules.at(random_.below(kPagedSchedules.size()));
    PagingStep step{PagingAction::kOverride, at, std::string(schedule.name)};
    step.lasts = in_whole_seconds(random_.between(5s, 30s));
    step.delay = random_.chance(1, 2) ? random_.between(1s, 10s) : 0us;
    if (random_.chance(1, 2)) step.person = schedule.substitute;
    add(step);
  }

  void draw_change(Time at) {
    const std::uint64_t roll = random_.below(8);
    if (roll < 3) {
      const PagedPolicy& policy = kPagedPolicies.at(random_.below(kPagedPolicies.size()));
      return add({PagingAction::kRoute, at, std::string(policy.name)});
    }
    if (roll < 5) return add({PagingAction::kAssign, at, random_.chance(1, 3) ? "U4" : "U5"});
    if (roll < 7)
      return add({PagingAction::kLeave, at, "U" + std::to_string(1 + random_.below(8))});
    add({PagingAction::kConfigure, at});
  }

  // A third of the faults affect all peers.
  void draw_provider_fault(Time at) {
    PagingStep step{random_.pick<PagingAction>({PagingAction::kRefuse, PagingAction::kRefuse,
                                                PagingAction::kHang, PagingAction::kLose}),
                    at};
    step.lasts = std::min(random_.between(2s, 60s), options_.length - at);
    const bool all = random_.chance(1, 3);
    for (NodeIndex peer = 0; peer < options_.nodes; ++peer) {
      if (all || random_.chance(1, 2)) step.peers.push_back(peer);
    }
    if (!step.peers.empty()) steps_.push_back(std::move(step));
  }

  void draw_beats(const std::vector<std::string>& zones) {
    PagingStep beat{PagingAction::kBeat, kPagingBegins, next_name('h'), {}, zones};
    beat.team = zones.empty() ? "ops" : "net";
    while (beat.at < options_.length) {
      for (const Time stop = beat.at + random_.between(5s, 60s); beat.at < stop;
           beat.at += kBeatEvery) {
        add(beat);
      }
      beat.at += random_.between(0us, 2 * kBeatSilenceMax);
      if (random_.chance(1, 4)) add({PagingAction::kAnswer, beat.at - 1s, beat.name});
    }
  }

  PagingStep with_peers(PagingStep step, std::optional<NodeIndex> peer = {}) {
    const NodeIndex first = peer ? *peer : random_.below(options_.nodes);
    const bool is_group = step.action <= PagingAction::kClear;
    for (std::size_t i = 0; i < (is_group ? kGroupAttempts : kPagingAttempts); ++i) {
      step.peers.push_back((first + i) % options_.nodes);
    }
    return step;
  }

  void add(PagingStep step, std::optional<NodeIndex> peer = {}) {
    if (step.at < options_.length) steps_.push_back(with_peers(std::move(step), peer));
  }

  const Options& options_;
  RandomStream random_;
  std::map<char, int> numbers_;  // The last one used, by the prefix of the name.
  std::vector<PagingStep> steps_;
};

}  // namespace

bool suits_paging(FaultKind kind) {
  return !restores_memory(kind) && kind != FaultKind::kCorruptStore;
}

void focus_on_paging(Options& options) {
  std::erase_if(options.faults, [](FaultKind kind) { return !suits_paging(kind); });
  options.slack_calls = 1;
  options.retention = 0us;
  options.command_every = 10s;
}

std::vector<PagingStep> draw_paging_steps(const Options& options,
                                          const std::vector<Fault>& faults) {
  return options.pages == 0 ? std::vector<PagingStep>() : PagingPlanner(options).draw(faults);
}

std::string arguments_of(const PagingStep& step) {
  std::string text;
  for (const std::string& zone : step.zones) {
    text.append(text.empty() ? " zones=" : ",").append(zone);
  }
  if (step.team != PagingStep().team) text += " team=" + step.team;
  if (step.critical) text += " critical=1";
  if (step.first_host != 1) text += " first=" + std::to_string(step.first_host);
  if (step.hosts != 1) text += " hosts=" + std::to_string(step.hosts);
  if (!step.person.empty()) text += " person=" + step.person;
  if (step.lasts > 0us) text += " for=" + to_text(step.lasts);
  return step.delay > 0us ? text + " in=" + to_text(step.delay) : text;
}

std::string error_in(const PagingStep& step) {
  if (step.hosts == 0 || step.hosts > kPagedHostsMax) return "hosts= must be from 1 to 500";
  if (!step.person.empty() && !role_of(step.person)) return "person= must be one of U1 to U9";
  const auto* schedule = std::ranges::find(kPagedSchedules, step.name, &PagedSchedule::name);
  switch (step.action) {
    case PagingAction::kSnooze:
      return step.lasts >= 1s && step.lasts % 1s == 0us ? "" : "for= must be whole seconds";
    case PagingAction::kOverride:
      if (schedule == kPagedSchedules.end()) return "name= must be days or nights";
      return step.person.empty() || role_of(step.person) == schedule->role
                 ? ""
                 : "person= must be U1 to U3 for days, and U6 or U7 for nights";
    case PagingAction::kRoute:
      return std::ranges::contains(kPagedPolicies, step.name, &PagedPolicy::name)
                 ? ""
                 : "name= must be team, solo, twice or typo";
    case PagingAction::kAssign:
      return role_of(step.name) == PagedRole::kSecond ? "" : "name= must be U4 or U5";
    case PagingAction::kLeave:
      return role_of(step.name).value_or(PagedRole::kFallback) != PagedRole::kFallback
                 ? ""
                 : "name= must be one of U1 to U8";
    default:
      return "";
  }
}

std::string description_of(const PagingStep& step) {
  constexpr std::array<const char*, kPagingActionNames.size()> kWords{
      "Alertmanager sends the group ",
      "Alertmanager resolves the group ",
      "a monitor triggers the key ",
      "a monitor resolves the key ",
      "a job sends the heartbeat ",
      "someone answers the latest message about ",
      "someone snoozes an alert of ",
      "someone escalates an alert of ",
      "someone reassigns an alert of ",
      "someone takes back the answer to an alert of ",
      "someone declares an incident from an alert of ",
      "someone attaches an alert of ",
      "someone resolves the incident of ",
      "someone reopens the incident of ",
      "an operator resolves the summary of the ",
      "an operator adds the window ",
      "an operator ends the window ",
      "an operator overrides the schedule ",
      "an operator routes the team web to ",
      "an operator gives the second step to ",
      "an operator deactivates ",
      "an operator applies the initial settings",
      "the provider refuses ",
      "the provider hangs for ",
      "the provider's answers do not reach "};
  std::string text = kWords.at(static_cast<std::size_t>(step.action)) + step.name;
  if (is_provider_fault(step.action)) {
    return text + names_of(step.peers) + ", for " + to_text(step.lasts);
  }
  if (const std::string more = arguments_of(step); !more.empty())
    text += " (" + more.substr(1) + ')';
  return text + ", at " + letter_of(step.peers.front());
}

}  // namespace simulation
