#include "slack/domain/alert/decide/decision.h"

#include <algorithm>
#include <utility>
#include <variant>

#include "crdt/base/injected_bugs.h"
#include "slack/domain/alert/decide/resume.h"
#include "slack/domain/alert/decide/waits.h"
#include "slack/domain/incident/model/audience.h"

namespace slack::alerts {
namespace {

constexpr std::chrono::hours kQuietRepeatAfter{24};
// A deserted peer waits this many further pauses between two rounds, up to the limit.
constexpr int kDesertedPauses = 3;
constexpr std::chrono::seconds kDesertedDelayMax = std::chrono::hours(3);

Attention escalating_if(bool reaches_anyone) {
  return reaches_anyone ? Attention::kEscalating : Attention::kUnattended;
}

Ruling decide_in(const NotStarted&, const ChainPart& part, AlertCase& alert) {
  PageNeed need = part.next;
  if (!need.begins_again && !need.is_requested) resume_earlier_firing(alert, need);
  return start_when_due(std::move(need), part, alert);
}

Ruling decide_in(const Missing& at, const ChainPart& part, AlertCase& alert) {
  PageNeed need = part.next;
  need.is_doubtful = true;
  Ruling ruling = start_when_due(std::move(need), part, alert);
  ruling.keeps_moved_pages = at.entry.continues_move;
  return ruling;
}

// Reach reads everyone in the policy, which a page that has tried someone does not need.
Ruling decide_in(const Running& at, const ChainPart& part, AlertCase& alert) {
  return {.attention = escalating_if(!at.page.tried.empty() ||
                                     alert.around.reach(part.next.target).has_anyone()),
          .kept = &at.entry};
}

// The maintenance is over. The policy begins again, with whoever is on call now.
Ruling decide_in(const Held&, const ChainPart& part, AlertCase& alert) {
  return start_when_due(part.next, part, alert);
}

// A quiet page has done its job once it has reached someone who is still here.
Ruling decide_after_telling(const RanOut& at, const ChainPart& part, AlertCase& alert) {
  const crdt::WallTime due = alert.around.past(at.page.started_at) + kQuietRepeatAfter;
  if (std::ranges::all_of(split_names(at.page.reached), alert.around.has_left) ||
      alert.has_passed(due))
    return start_when_due(part.next, part, alert);
  const std::string& service = alert.routing.service;
  return {Attention::kMuted, due,
          Silence{Silence::Reason::kNotUrgent, "",
                  service.empty() ? "settings/severities" : "services/" + service},
          &at.entry};
}

Ruling decide_in(const RanOut& at, const ChainPart& part, AlertCase& alert) {
  if (has_told_anyone(at.entry)) return decide_after_telling(at, part, alert);
  const auto due = part.repeats ? repeat_time(alert, &at.entry) : std::nullopt;
  const bool is_relisted =
      !at.page.is_waiting && at.entry.version.reported < alert.record.pattern().relisted;
  if ((due && alert.has_passed(*due)) || is_relisted) return start_when_due(part.next, part, alert);
  PageNeed need = part.next;
  if (go_to_untried_step(at.page, alert.around, need))
    return start_when_due(std::move(need), part, alert);
  return {.kept = &at.entry};
}

Ruling decide_in(const Interrupted& at, const ChainPart& part, AlertCase& alert) {
  const crdt::WallTime now = alert.around.now;
  PageNeed need = part.next;
  // The peer that has just stopped or moved it may know of something that is still on its way.
  need.is_doubtful = (at.page.has_moved && !at.entry.is_elsewhere) ||
                     (at.page.stopped_at && *at.page.stopped_at + kDoubtWait > now);
  resume_step(at.page, alert.around.reach(need.target), now, need);
  const bool is_moved = need.earlier && need.earlier->sends_step;
  Ruling ruling = start_when_due(std::move(need), part, alert);
  ruling.keeps_moved_pages = is_moved;
  return ruling;
}

}  // namespace

Ruling start_when_due(PageNeed need, const ChainPart& part, AlertCase& alert) {
  if (auto wait = wait_before(alert, need, part.has_own_page))
    return {Attention::kMuted, wait->until, wait};
  const bool reaches_anyone = alert.around.reach(need.target).has_anyone();
  return {.attention = escalating_if(reaches_anyone), .start = std::move(need)};
}

Ruling decide(const Position& position, const ChainPart& part, AlertCase& alert) {
  return std::visit([&](const auto& state) { return decide_in(state, part, alert); }, position);
}

std::optional<crdt::WallTime> repeat_time(const AlertCase& alert, const PageEntry* entry) {
  const Surroundings& around = alert.around;
  const Progress* page = progress_in(entry);
  const std::optional<std::chrono::seconds>& pause = alert.safeguards().repeat_after;
  if (page == nullptr || !page->ran_out_at || !pause ||
      crdt::injected(crdt::Bug::kUnansweredPageIsFinal))
    return std::nullopt;
  // A page whose last wait ended during an outage is marked as run out only afterwards.
  const crdt::WallTime ran_out =
      around.past(page->steps == 0 ? *page->ran_out_at
                                   : std::min(*page->ran_out_at, page->last_step.ends_at()));
  // No answer could reach this peer since a round was delivered. A report can also come by mail.
  const bool is_slowed =
      around.deserted_since && !page->reached.empty() &&
      std::max(*around.deserted_since, alert.record.pattern().arrived) <= ran_out;
  return ran_out + *pause + std::min(*pause * (is_slowed ? kDesertedPauses : 0), kDesertedDelayMax);
}

}  // namespace slack::alerts
