#include "simulation/paging/ledger.h"

#include <algorithm>

#include "simulation/plan/paging.h"

namespace simulation {
namespace {

// The error of a peer's estimate of the majority's clock, and the rounding of times.
constexpr Duration kEventClockError = 300ms;

bool is_key_event(const PagingStep& step) {
  return step.action == PagingAction::kTrigger || step.action == PagingAction::kResolve;
}

// An event is dated after those that its peer has seen, so one fast clock affects later events.
bool is_undecided(const PagingAttempt& last, const std::vector<PagingAttempt>& attempts) {
  const auto is_of_key = [&](const PagingAttempt& one) {
    return is_key_event(one.step) && one.step.name == last.step.name;
  };
  return std::ranges::any_of(attempts, [&](const PagingAttempt& other) {
    if (!is_of_key(other) || other.step.action == last.step.action) return false;
    if (other.done >= last.sent) return true;
    if (last.before && other.after && last.before->covers(*other.after)) return false;
    return std::ranges::any_of(attempts, [&](const PagingAttempt& earlier) {
      return is_of_key(earlier) && earlier.sent <= other.done &&
             earlier.clock.high + kEventClockError >= last.clock.low;
    });
  });
}

// Returns the earliest end that the requests about the window allow.
crdt::WallTime earliest_window_end(const std::string& name,
                                   const std::vector<PagingAttempt>& attempts) {
  crdt::WallTime end = crdt::WallTime::max();
  for (const PagingAttempt& attempt : attempts) {
    const PagingStep& step = attempt.step;
    if (step.name != name || step.action < PagingAction::kStart) continue;
    const crdt::WallTime start =
        step.delay > 0us ? kRunBegins + step.at + step.delay : attempt.clock.low;
    end = std::min<crdt::WallTime>(end, start + step.lasts);
  }
  return end - 1s - kEventClockError;  // A window begins at a whole second.
}

}  // namespace

std::map<std::string, std::optional<std::size_t>> expected_firing(
    const std::vector<PagingAttempt>& attempts) {
  std::map<std::string, std::optional<std::size_t>> expected;
  std::map<std::string, const PagingAttempt*> last_events;
  for (const PagingAttempt& attempt : attempts) {
    const PagingStep& step = attempt.step;
    if (!attempt.accepted) continue;
    if (step.action == PagingAction::kFire) {
      expected[step.name] = std::max<std::size_t>(step.zones.size(), 1);
    } else if (is_key_event(step)) {
      const PagingAttempt*& last = last_events[step.name];
      if (last == nullptr || last->sent <= attempt.sent) last = &attempt;
    }
  }
  for (const auto& [key, last] : last_events) {
    std::optional<std::size_t>& count = expected[key];
    if (!is_undecided(*last, attempts)) count = last->step.action == PagingAction::kTrigger ? 1 : 0;
  }
  return expected;
}

std::optional<Failure> check_windows(const std::vector<PagingAttempt>& attempts,
                                     const PagingView& view, Coverage& coverage) {
  for (const PagingAttempt& attempt : attempts) {
    if (!attempt.accepted || attempt.step.action < PagingAction::kStart) continue;
    coverage.ran(Check::kWindowHasItsLength);
    const slack::oncall::Window* window = view.window(attempt.window);
    const bool ends = attempt.step.action == PagingAction::kEnd;
    if (window != nullptr && window->end >= earliest_window_end(attempt.step.name, attempts) &&
        (!ends || window->end <= attempt.clock.high + kEventClockError)) {
      continue;
    }
    return Failure{Check::kWindowHasItsLength, description_of(attempt.step)};
  }
  return std::nullopt;
}

}  // namespace simulation
