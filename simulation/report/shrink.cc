#include "simulation/report/shrink.h"

#include <algorithm>
#include <set>
#include <string>
#include <type_traits>
#include <utility>
#include <vector>

namespace simulation {
namespace {

constexpr Duration kAfterLast = 3s;  // Between the last line of a plan and healing.
constexpr Duration kGapMax = 4s;     // Longer gaps between steps are shortened to this.

// Removing a step changes every later delay, which can hide a rare race. Each plan is therefore
// tried with several seeds, and shorter plans with more.
constexpr std::uint64_t kSeedsPerPlanMax = 16;
// The approximate total over all seeds of one plan.
constexpr std::uint64_t kEventsPerPlanBudget = 240;
constexpr std::uint64_t kSeedStride = 1'000'003;  // Avoids the seeds that people would try next.

// The time until which a run must last for this step.
template <class Step>
Time end_of_step(const Step& step) {
  return step.at;
}
Time end_of_step(const Fault& fault) {
  return fault.kind == FaultKind::kBroken ? Time{} : fault.at + fault.lasts;
}

class Shrinker {
 public:
  Shrinker(const Plan& plan, const Failure& failure, const Try& attempt, std::size_t at_once)
      : best_{plan, failure, 0}, attempt_(attempt), at_once_(at_once) {}

  Shrunk run() {
    end_at_failure();
    std::size_t before = 0;
    do {
      before = size();
      keep_one_persona_user();
      keep_one_channel();
      reduce_by_name(&Command::channel);
      reduce_by_name(&Command::user);
      for_each_step_list([this](auto list) {
        reduce(list);
        // Fewer nodes make the remaining, longer lists cheaper to thin.
        if constexpr (std::is_same_v<decltype(list), decltype(&Plan::operator_steps)>) drop_nodes();
      });
      simplify();
    } while (size() < before && best_.tries < kTriesMax);
    return std::move(best_);
  }

 private:
  [[nodiscard]] std::size_t size() const {
    return events_of(best_.plan) + best_.plan.options.nodes;
  }

  bool take(Plan plan) {
    if (plan == best_.plan) return false;
    const std::uint64_t draws = std::clamp<std::uint64_t>(
        kEventsPerPlanBudget / (events_of(plan) + 1), 1, kSeedsPerPlanMax);
    for (std::uint64_t drawn = 0; drawn < draws && best_.tries < kTriesMax;) {
      std::vector<Plan> plans;
      const std::uint64_t most = std::min<std::uint64_t>(at_once_, kTriesMax - best_.tries);
      for (; plans.size() < most && drawn < draws; ++drawn, plan.options.seed += kSeedStride) {
        plans.push_back(plan);
      }
      const Failures failures = attempt_(plans);
      const auto same = std::find_if(failures.begin(), failures.end(), [this](const auto& failure) {
        return check_of(failure) == best_.failure.check;
      });
      if (same == failures.end()) {
        best_.tries += plans.size();
        continue;
      }
      // Later plans are not counted, because a sequential search would not have tried them.
      const auto at = static_cast<std::size_t>(same - failures.begin());
      best_.tries += at + 1;
      best_.plan = std::move(plans[at]);
      best_.failure = **same;
      return true;
    }
    return false;
  }

  // Drops the steps after the failure.
  void end_at_failure() {
    Plan plan = best_.plan;
    const Time end = best_.failure.at;
    if (end >= plan.options.length) return;
    for_each_step_list([&](auto list) {
      std::erase_if(plan.*list, [&](const auto& step) { return step.at > end; });
    });
    take(std::move(plan));
    end_sooner();
  }

  // A persona failure names its user, and rarely needs incident commands.
  void keep_one_persona_user() {
    Plan plan = best_.plan;
    std::erase_if(plan.personas,
                  [&](const PersonaStep& step) { return !names(best_.failure.detail, step.user); });
    if (!plan.personas.empty()) plan.commands.clear();
    take(std::move(plan));
  }

  // Most failures concern one document, and name its channel.
  void keep_one_channel() {
    std::set<std::string> channels;
    for (const Command& command : best_.plan.commands) channels.insert(command.channel);
    for (const std::string& channel : channels) {
      if (channels.size() == 1 || !names(best_.failure.detail, channel)) continue;
      Plan plan = best_.plan;
      std::erase_if(plan.commands, [&](const Command& c) { return c.channel != channel; });
      if (take(std::move(plan))) return;
    }
  }

  static bool names(const std::string& text, const std::string& name) {
    const std::size_t at = text.find(name);
    const std::size_t end = at + name.size();
    return at != std::string::npos && (end == text.size() || text[end] < '0' || text[end] > '9');
  }

  // Removes all commands of some users or channels, starting with half of them.
  void reduce_by_name(std::string Command::* name) {
    std::set<std::string> all;
    for (const Command& command : best_.plan.commands) all.insert(command.*name);
    std::vector<std::string> left(all.begin(), all.end());
    for (std::size_t count = (left.size() + 1) / 2; count > 0; count = smaller(count)) {
      for (std::size_t at = 0; at < left.size();) {
        const auto from = left.begin() + static_cast<std::ptrdiff_t>(at);
        const auto to =
            left.begin() + static_cast<std::ptrdiff_t>(std::min(at + count, left.size()));
        const std::set<std::string> out(from, to);
        Plan plan = best_.plan;
        std::erase_if(plan.commands, [&](const Command& c) { return out.contains(c.*name); });
        if (take(std::move(plan))) {
          left.erase(from, to);
        } else {
          at += count;
        }
      }
    }
  }

  static std::size_t smaller(std::size_t count) { return count == 1 ? 0 : (count + 1) / 2; }

  // Removes ranges of a list, from half of it down to single steps.
  template <class Step>
  void reduce(std::vector<Step> Plan::* steps) {
    std::size_t count = ((best_.plan.*steps).size() + 1) / 2;
    for (; count > 0; count = smaller(count)) {
      for (std::size_t at = 0; at < (best_.plan.*steps).size();) {
        Plan plan = best_.plan;
        auto& list = plan.*steps;
        const auto from = list.begin() + static_cast<std::ptrdiff_t>(at);
        list.erase(from,
                   list.begin() + static_cast<std::ptrdiff_t>(std::min(at + count, list.size())));
        if (!take(std::move(plan))) at += count;
      }
    }
  }

  // Removes nodes one at a time, and sends their requests to the others.
  void drop_nodes() {
    while (best_.plan.options.nodes > (best_.plan.options.members > 0 ? kMembersMin : 1)) {
      Plan plan = best_.plan;
      const std::uint64_t nodes = --plan.options.nodes;
      plan.options.members = std::min(plan.options.members, nodes);
      std::erase_if(plan.operator_steps, [&](OperatorStep& step) {
        std::erase_if(step.peers, [&](NodeIndex peer) { return peer >= nodes; });
        if (step.peers.empty() || !is_about_machine(step.kind)) return step.peers.empty();
        return static_cast<NodeIndex>(step.subject.front() - 'a') >= nodes;
      });
      for (std::vector<Command>* commands : {&plan.commands, &plan.incidents}) {
        for (Command& command : *commands) {
          for (Delivery& delivery : command.attempts) delivery.node %= nodes;
          for (Delivery& delivery : command.duplicates) delivery.node %= nodes;
        }
      }
      for (PersonaStep& step : plan.personas) step.node %= nodes;
      const auto move_requests = [&](auto& steps) {
        for (auto& step : steps) {
          for (NodeIndex& peer : step.peers) peer %= nodes;
        }
      };
      move_requests(plan.alerts);
      move_requests(plan.models);
      move_requests(plan.paging);
      for (Fault& fault : plan.faults) {
        std::erase_if(fault.nodes, [&](NodeIndex node) { return node >= nodes; });
      }
      if (!take(std::move(plan))) return;
    }
  }

  void simplify() {
    Plan plan = best_.plan;
    for (Command& command : plan.commands) command.duplicates.clear();
    take(std::move(plan));
    for (std::size_t i = 0; i < best_.plan.commands.size(); ++i) {
      plan = best_.plan;
      plan.commands[i].duplicates.clear();
      take(std::move(plan));
    }
    plan = best_.plan;
    for (Command& command : plan.commands) command.attempts.resize(1);
    take(std::move(plan));
    plan = best_.plan;
    plan.options.event_fault_percent = 0;
    take(std::move(plan));
    plan = best_.plan;
    for (Command& step : plan.incidents) step.duplicates.clear();
    take(std::move(plan));
    close_gaps();
    end_sooner();
  }

  // Moves steps earlier to shorten the long gaps between them.
  void close_gaps() {
    Plan plan = best_.plan;
    std::set<Time> moments;
    for_each_step_list([&](auto list) {
      for (const auto& step : plan.*list) moments.insert(step.at);
    });
    const auto earlier = [&](Time at) {
      Duration out{};
      Time before{};
      for (const Time moment : moments) {
        if (moment > at) break;
        out += std::max(0us, moment - before - kGapMax);
        before = moment;
      }
      return at - out;
    };
    for_each_step_list([&](auto list) {
      for (auto& step : plan.*list) step.at = earlier(step.at);
    });
    take(std::move(plan));
  }

  void end_sooner() {
    Plan plan = best_.plan;
    Time last{};
    for_each_step_list([&](auto list) {
      for (const auto& step : plan.*list) last = std::max(last, end_of_step(step));
    });
    plan.options.length = std::min(plan.options.length, last + kAfterLast);
    for (Fault& fault : plan.faults) fault.at = std::min<Time>(fault.at, plan.options.length);
    take(std::move(plan));
  }

  Shrunk best_;
  const Try& attempt_;
  std::size_t at_once_;
};

}  // namespace

Shrunk shrink(const Plan& plan, const Failure& failure, const Try& attempt, std::size_t at_once) {
  return Shrinker(plan, failure, attempt, at_once).run();
}

}  // namespace simulation
