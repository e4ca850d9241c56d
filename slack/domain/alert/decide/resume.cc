#include "slack/domain/alert/decide/resume.h"

#include <algorithm>

#include "crdt/base/injected_bugs.h"
#include "slack/domain/alert/decide/position.h"
#include "slack/domain/incident/model/audience.h"

namespace slack::alerts {
namespace {

// An escalation that has paused for longer begins again with its first step.
constexpr std::chrono::minutes kResumeWithin{30};
constexpr std::size_t kNewcomersMax = 50;  // They must fit into one value with those tried.

}  // namespace

void remember_tried(const Progress& page, PageNeed& need) {
  if (page.tried_from > 0) return;
  for (Tried& some : need.earlier.emplace(EarlierPages{page.tried}).tried) some.since = {};
}

// A pause uses up at most half of the step's wait. An alert that keeps flapping then reaches the
// next contact and the next step, and a second blip does not.
void resume_step(const Progress& page, const Reach& reach, crdt::WallTime now, PageNeed& need) {
  using Duration = crdt::WallClock::duration;
  const crdt::WallTime stopped = std::min(page.stopped_at.value_or(now), now);
  if (page.steps == 0 || !reach.policy || reach.policy->steps.empty() ||
      stopped + kResumeWithin < now)
    return;
  const std::size_t step = std::min<std::size_t>(page.steps, reach.policy->total_steps()) - 1;
  const Duration wait = reach.policy->step(step).wait;
  const Duration uncounted = std::max<Duration>(now - stopped - wait / 2, {});
  if (!page.ran_out_at) need.step = static_cast<std::uint32_t>(step);
  // A quiet page sends its step again, and needs the whole wait to learn whether that arrives.
  if (!page.ran_out_at && !need.is_quiet) {
    const auto left = std::clamp<Duration>(page.last_step.ends_at() + uncounted - now, {}, wait);
    // A move must not shorten the wait. Rounding up at every flap could extend it for ever.
    need.wait_left = page.is_waiting ? std::chrono::ceil<std::chrono::seconds>(left)
                                     : std::chrono::floor<std::chrono::seconds>(left);
  }
  if (crdt::injected(crdt::Bug::kEscalationForgetsPeople)) return;
  EarlierPages earlier{page.tried, stopped + uncounted,
                       page.ran_out_at ? "" : page.last_step.people};
  earlier.sends_step = page.is_waiting && !need.is_quiet && !earlier.step_people.empty() &&
                       !crdt::injected(crdt::Bug::kMoveRingsAgain);
  for (Tried& some : earlier.tried) {
    const bool is_owed = !earlier.sends_step && some.since != crdt::WallTime();
    some.since = is_owed ? some.since + uncounted : crdt::WallTime();
  }
  need.earlier = std::move(earlier);
}

void resume_earlier_firing(const AlertCase& alert, PageNeed& need) {
  PageEntries earlier;
  for (const PageEntry& entry : alert.record.pages) {
    if (entry.policy == need.policy && !alert.is_covered(entry.version)) earlier.push_back(&entry);
  }
  const PageEntry* last = latest_page(earlier, need.is_fallback);
  if (progress_in(last) == nullptr || alert.record.is_this_firing(last->version)) return;
  Progress page = *last->progress();
  // When a member recovers, an earlier answer for the others stops its page.
  if (!alert.record.pattern().joined.empty() && alert.record.last_answered_at() < page.started_at)
    page.is_answered = false;
  if (page.is_answered || page.hold || !last->handed_to.empty() || last->version.is_quiet ||
      need.is_quiet)
    return;
  page.is_waiting = false;
  // Those who slept through something else are asked again.
  if (!alert.is_severity_covered(last->version) ||
      last->version.reported < alert.record.pattern().widened)
    page.tried.clear();
  resume_step(page, alert.around.reach(need.target), alert.around.now, need);
}

bool go_to_untried_step(const Progress& page, const Surroundings& around, PageNeed& need) {
  const Reach& reach = around.reach(need.target);
  if (!reach.policy || crdt::injected(crdt::Bug::kGapIsFinal)) return false;
  if (page.tried.empty()) return reach.has_anyone();
  if (crdt::injected(crdt::Bug::kEscalationForgetsPeople)) return false;
  const auto is_tried = [&](const std::string& user) {
    return has_tried(page.tried, user) || has_tried(page.tried, around.former_id(user));
  };
  for (std::uint32_t step = page.tried_from; step < reach.people.size(); ++step) {
    const std::set<std::string>& people = reach.people[step];
    if (std::ranges::all_of(people, is_tried) ||
        (reach.policy->steps[step].takes_turns && std::ranges::any_of(people, is_tried)))
      continue;
    need.step = step;
    remember_tried(page, need);
    std::set<std::string> newcomers = people;
    std::erase_if(newcomers, is_tried);
    if (need.earlier && newcomers != people && newcomers.size() <= kNewcomersMax)
      need.earlier->step_people = join_names(newcomers);
    return true;
  }
  return false;
}

}  // namespace slack::alerts
