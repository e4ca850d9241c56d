#include "slack/domain/alert/attention.h"

#include <algorithm>
#include <array>
#include <utility>

#include "crdt/base/injected_bugs.h"
#include "slack/domain/alert/runs.h"
#include "slack/domain/oncall/provider.h"

namespace slack::alerts {
namespace {

// An escalation that has paused for longer begins again with its first step.
constexpr std::chrono::minutes kResumeWithin{30};
constexpr std::chrono::hours kQuietRepeatAfter{24};

// A need, and what its page waits for.
struct WantedPage : PageNeed {
  bool is_requested = false;  // A person has asked for it, so it waits for nothing.
};

// Whether a step that found nobody, or only people who have left since, has someone now.
bool has_filled_gap(const Page& page, const Reach& reach, const Surroundings& around) {
  if (!reach.has_anyone() || crdt::injected(crdt::Bug::kGapIsFinal)) return false;
  for (std::size_t i = page.start.first_step; i < page.steps.size(); ++i) {
    if (!reach.staffed[i % reach.staffed.size()]) continue;
    if (page.steps[i].people.empty() || page.steps[i].is_deserted(around.has_left)) return true;
  }
  return page.people().empty();
}

// Returns the step of the alert's own policy that follows the run.
std::uint32_t step_after(const PageRun* run) {
  if (run == nullptr) return 0;
  if (!run->entry->handed_to.empty()) return run->entry->next_step;
  return run->page == nullptr ? 0 : static_cast<std::uint32_t>(run->page->steps.size());
}

// Whether a message of the page has not been tried yet, or is still being retried. A direct message
// does not stand in for another contact, which may be waiting behind requests that hang.
bool has_unsent_message(const Page& page, const Surroundings& around) {
  const auto is_retried = [&](const auto& failed) {
    return !failed.second.final && page.failure_of(failed.first) != nullptr;
  };
  const auto is_untried = [&](const std::string& user) {
    const bool needs_other = around.has_contact_besides_slack(user, page.alerts.is_quiet);
    const std::string direct = crdt::concat(user, " ", oncall::kDirectMessages, " ");
    const auto is_theirs = [&](const auto& outcome) {
      return outcome.first.starts_with(user + ' ') &&
             !(needs_other && outcome.first.starts_with(direct));
    };
    return std::ranges::none_of(page.sent, is_theirs) &&
           std::ranges::none_of(page.failed, is_theirs);
  };
  return std::ranges::any_of(page.failed, is_retried) ||
         std::ranges::any_of(page.people(), is_untried);
}

// Whether a quiet page has reached someone, even if they have left since.
bool has_told_anyone(const Page& page) {
  return page.has_told_someone([](const std::string&) { return false; });
}

bool has_run_out(const PageRun* run) {
  const Page* page = run == nullptr ? nullptr : run->page;
  return page != nullptr && page->exhausted && !page->hold && !has_told_anyone(*page);
}

void hand_over(PageNeed& need, const std::string& target, std::uint32_t next_step) {
  need.target = target;
  need.is_handover = true;
  need.next_step = next_step;
}

// Returns when the alert began to fire, if pauses shorter than `gap` do not count.
crdt::WallTime firing_since(const AlertRecord& record, std::chrono::seconds gap) {
  const Listing& current = record.current();
  crdt::WallTime since = current.began != crdt::WallTime()
                             ? current.began
                             : record.details.value().alert.since.value_or(current.start);
  std::chrono::seconds pause = current.pause;
  for (auto one = record.listings.rbegin(); one != record.listings.rend(); ++one) {
    if (record.has_ended(*one) && std::exchange(pause, one->pause) >= gap) return since;
    since = std::min(since, one->began != crdt::WallTime() ? one->began : one->triggered);
  }
  // The record has forgotten when the flapping began.
  return record.listings.size() >= kListingsKept ? crdt::WallTime() : since;
}

class Assessor {
 public:
  // REQUIRES a firing alert.
  Assessor(const AlertRecord& record, const Routing& routing, const Standing& standing,
           const Surroundings& around)
      : record_(record),
        routing_(routing),
        around_(around),
        safeguards_(around.config.safeguards),
        standing_(standing),
        runs_(record, routing, standing, around),
        awaits_incident_(standing.is_unlisted ||
                         !around.incidents(record.current().incident).is_readable) {}

  Assessment run() {
    for (const std::string& policy : routing_.policies) attend(policy);
    if (routing_.policies.empty()) attend("");
    return std::move(result_);
  }

 private:
  // `policy` is "" if the alert has none.
  void attend(const std::string& policy) {
    PageRuns runs = runs_.runs_for(policy);
    const bool has_route = !policy.empty() || around_.config.pages(routing_);
    if (!has_route && std::ranges::none_of(runs, &PageRun::escalates)) return;
    // The first page after a closure also voids the answers from before it.
    WantedPage need{{.target = policy,
                     .policy = policy,
                     .voids_answers = standing_.revived_after && runs.empty(),
                     .is_doubtful = awaits_incident_,
                     .is_quiet = !routing_.is_urgent}};
    if (const auto answer = runs_.latest_answer(runs)) {
      if (still_holds(*answer, policy)) return;
      begin_again(answer->given, latest_run(runs, false), need);
      runs.clear();
    } else if (const auto snooze = runs_.earlier_snooze(policy)) {
      // A peer that did not have the snooze may have started pages for this firing.
      const auto follows_it = [&](const PageRun& run) {
        return run.entry->answered_at >= snooze->given.at;
      };
      need.answered_at = snooze->given.at;
      if (std::ranges::none_of(runs, follows_it)) {
        if (still_holds(*snooze, policy)) return;
        need.voids_answers |= !runs.empty();
        runs.clear();
      }
    }
    if (runs_.current().empty() && !need.is_requested && is_muted_by_closure()) return;
    const PageRun* last = latest_run(runs, false);
    if (last != nullptr && !last->entry->handed_to.empty()) {
      if (last->page == nullptr || !last->page->exhausted) {
        hand_over(need, last->entry->handed_to, last->entry->next_step);
      } else {
        if (crdt::injected(crdt::Bug::kHandoverIsFinal)) return;
        need.step = std::exchange(last, nullptr)->entry->next_step;
        need.is_requested = true;
      }
    }
    const PageRun* fallback = latest_run(runs, true);
    if (is_in_maintenance(last, fallback, need)) return;
    keep_unsent(runs);
    escalate(last, fallback, std::move(need));
  }

  // An outage of a provider can outlast a round. The next round must not drop the messages of the
  // later steps and the fallback, so each target's last page that has run out stays until they go.
  void keep_unsent(const PageRuns& runs) {
    std::set<std::string_view> targets;
    for (auto run = runs.rbegin(); run != runs.rend(); ++run) {
      const Page* page = run->page;
      if (page == nullptr || !page->exhausted || !targets.insert(page->start.target).second)
        continue;
      if (!page->hold && has_unsent_message(*page, around_)) keep(*run);
    }
  }

  void escalate(const PageRun* last, const PageRun* fallback, WantedPage need) {
    if (fallback != nullptr && fallback->escalates()) keep(*fallback);
    if (last != nullptr && last->had_ended()) {
      keep(*last);
      return raise(Attention::kUnattended);
    }
    const bool has_policy = !need.target.empty() || last != nullptr;
    const bool is_this_round =
        fallback != nullptr && (last == nullptr || last->entry->number < fallback->entry->number);
    const bool may_fall_back = !safeguards_.fallback.empty() &&
                               safeguards_.fallback != need.policy &&
                               (fallback == nullptr || !fallback->escalates()) &&
                               !crdt::injected(crdt::Bug::kUnansweredPageIsFinal);
    // The next round can be due at once, after a gap or an outage. It must not skip the fallback.
    if (may_fall_back && !is_this_round && has_run_out(last)) {
      keep(*last);
    } else if (has_policy && follow(last, need, true)) {
      return;
    }
    raise(Attention::kUnattended, {}, repeat_time(has_policy ? last : fallback));
    if (has_policy && last == nullptr) return;  // Its page comes first, and records why it fails.
    if (!may_fall_back) return;
    need.target = safeguards_.fallback;
    need.is_fallback = true;
    need.is_handover = false;
    need.step = 0;
    follow(is_this_round ? fallback : nullptr, need, !has_policy);
  }

  // The timeout is that of the policy that was answered, or else that of the alert's own.
  [[nodiscard]] std::optional<std::chrono::seconds> timeout_of(const Page* answered,
                                                               const std::string& policy) const {
    if (answered != nullptr) {
      const std::optional<oncall::Policy>& present = around_.policy(answered->start.target);
      const std::optional<oncall::Policy>& known = present ? present : answered->policy;
      if (known && known->ack_timeout) return known->ack_timeout;
    }
    const std::optional<oncall::Policy>& own = around_.policy(policy);
    return own ? own->ack_timeout : std::nullopt;
  }

  bool still_holds(const AlertAnswer& answer, const std::string& policy) {
    const Answer& given = answer.given;
    if (!given.mutes() && given.kind != Answer::Kind::kAcknowledge) return false;
    const auto length = given.mutes() ? given.duration : timeout_of(answer.page, policy);
    std::optional<crdt::WallTime> until;
    if (length) until = around_.past(given.at) + *length;
    if (given.mutes() && crdt::injected(crdt::Bug::kSnoozeNeverEnds)) until.reset();
    if (until && has_passed(*until)) return false;
    result_.answer = given;
    raise(given.mutes() ? Attention::kMuted : Attention::kAcknowledged, given.by, until);
    return true;
  }

  // Sets the page that follows an answer which has ended, or which asks for one.
  void begin_again(const Answer& given, const PageRun* last, WantedPage& need) const {
    need.voids_answers = true;
    need.answered_at = given.at;
    const bool escalates = given.kind == Answer::Kind::kEscalate;
    need.is_requested = escalates || !given.target.empty();
    const std::optional<oncall::Policy>& policy = around_.policy(need.policy);
    const std::uint32_t next = step_after(last);
    const bool has_step = policy && next < policy->steps.size();
    if (!given.target.empty()) {
      hand_over(need, given.target, escalates && has_step ? next : 0);
    } else if (escalates && has_step) {
      need.step = next;
    } else if (escalates && !safeguards_.fallback.empty()) {
      hand_over(need, safeguards_.fallback, 0);
    } else if (!escalates && last != nullptr && !last->entry->handed_to.empty()) {
      hand_over(need, last->entry->handed_to, next);
    }
  }

  bool is_muted_by_closure() {
    const auto until = muted_by_closure(record_, standing_, routing_.severity, around_.config);
    if (!until || !standing_.revived_after) return false;
    if (*until == crdt::WallTime::max()) {
      raise(Attention::kUnattended);
      return true;
    }
    if (has_passed(*until)) return false;
    raise(Attention::kMuted, standing_.revived_after->by, until);
    return true;
  }

  // Windows are not evaluated at a time before the page's start or its hold. Otherwise two peers
  // with different clocks would hold and release the alert in turns.
  bool is_in_maintenance(const PageRun* last, const PageRun* fallback, PageNeed& need) {
    const oncall::Maintenance& maintenance = around_.maintenance;
    crdt::WallTime time = around_.now;
    std::optional<PageHold> held;
    for (const PageRun* run : {last, fallback}) {
      if (run == nullptr || run->page == nullptr) continue;
      const Page& page = *run->page;
      time = std::max({time, page.start.at, page.hold ? page.hold->at : time});
      need.ended_windows.insert(page.ended_windows.begin(), page.ended_windows.end());
      if (page.hold && run->goes_on()) held = page.hold;
    }
    const bool has_begun = last != nullptr && last->page != nullptr && !last->page->steps.empty();
    if (has_begun && crdt::injected(crdt::Bug::kMaintenanceHoldsFirstStepOnly)) return false;
    if (const auto next = maintenance.next_change(time)) changes_at(*next);
    const oncall::Window* window = maintenance.covering(record_.details.value().window_labels(),
                                                        routing_.service, time, need.ended_windows);
    if (window != nullptr) {
      held = {time, window->end, window->id};
    } else if (!held) {
      return false;
    } else if (const oncall::Window* known = maintenance.find(held->window)) {
      // The next page can reach another peer before the window's early end does.
      if (known->end < held->until && known->end <= time) need.ended_windows.insert(known->id);
      if (!crdt::injected(crdt::Bug::kHeldPageNeverReleased)) return false;
    } else if (has_passed(held->until)) {  // A page can reach this peer before its window does.
      return false;
    }
    raise(Attention::kMuted, window != nullptr ? window->by : "", held->until);
    for (const PageRun* run : {last, fallback}) {
      if (run != nullptr && run->goes_on()) keep(*run, held);
    }
    if (last == nullptr && !need.target.empty()) result_.needs.emplace_back(need).hold = held;
    return true;
  }

  // Keeps the latest page, or asks for the next. Returns whether anyone is or will be notified.
  bool follow(const PageRun* last, WantedPage need, bool repeats) {
    const Page* page = last == nullptr ? nullptr : last->page;
    const Reach& reach = around_.reach(need.target);
    if (page == nullptr) {
      need.is_doubtful |= last != nullptr;
      if (last == nullptr && !need.voids_answers && !need.is_requested && !need.is_fallback)
        resume(runs_.unanswered_firing(need.policy), reach, need);
    } else if (page->hold) {
      // After maintenance, the policy begins again, with whoever is on call then.
    } else if (page->exhausted) {
      if (!is_due_again(*last, reach, repeats)) {
        keep(*last);
        return page->has_told_someone(around_.has_left);
      }
    } else if (last->goes_on()) {
      keep(*last);
      return escalates_if(!page->people().empty() || reach.has_anyone());
    } else {
      // The peer that has just stopped it may know of a resolution that is still on its way.
      need.is_doubtful |= page->stopped_at && *page->stopped_at + kDoubtWait > around_.now;
      resume(page, reach, need);
    }
    if (const crdt::WallTime start = earliest_start(need, reach); !has_passed(start)) {
      raise(Attention::kMuted, {}, start);
      return true;
    }
    result_.needs.push_back(need);
    return escalates_if(reach.has_anyone());
  }

  bool escalates_if(bool reaches_anyone) {
    if (reaches_anyone) raise(Attention::kEscalating);
    return reaches_anyone;
  }

  // Whether a page that has run out is to be followed by the next now.
  bool is_due_again(const PageRun& run, const Reach& reach, bool repeats) {
    const Page& page = *run.page;
    if (page.has_told_someone(around_.has_left)) {
      const crdt::WallTime due = around_.past(page.start.at) + kQuietRepeatAfter;
      if (!has_passed(due)) raise(Attention::kMuted, {}, due);
      return has_passed(due);
    }
    if (has_told_anyone(page)) return true;  // They have left.
    const auto due = repeats ? repeat_time(&run) : std::nullopt;
    if (reach.next_handoff) changes_at(*reach.next_handoff);
    return (due && has_passed(*due)) || has_filled_gap(page, reach, around_);
  }

  // A first page waits for its policy's delay, and a quiet one for the service's hours.
  [[nodiscard]] crdt::WallTime earliest_start(const WantedPage& need, const Reach& reach) const {
    crdt::WallTime start;
    if (need.is_requested || need.is_handover) return start;
    const bool is_first = !need.is_fallback && !need.voids_answers &&
                          std::ranges::none_of(runs_.current(), [&](const PageRun& run) {
                            return run.entry->policy == need.policy;
                          });
    if (is_first && reach.policy && reach.policy->delay.count() > 0)
      start = around_.past(firing_since(record_, reach.policy->delay)) + reach.policy->delay;
    if (crdt::injected(crdt::Bug::kQuietPageIgnoresHours)) return start;
    const oncall::Service* service = around_.config.service(routing_.service);
    if (service != nullptr && service->holds(!need.is_quiet))
      start = std::max(start, around_.next_opening(service->hours.value()));
    return start;
  }

  // A pause uses up at most half of the step's wait. An alert that keeps flapping then reaches the
  // next step, and a second blip does not.
  void resume(const Page* page, const Reach& reach, PageNeed& need) const {
    if (page == nullptr || page->steps.empty() || !reach.policy) return;
    const crdt::WallTime stopped = std::min(page->stopped_at.value_or(around_.now), around_.now);
    const std::size_t step = page->steps.size() - 1;
    if (stopped + kResumeWithin < around_.now || step >= reach.policy->total_steps()) return;
    using Duration = crdt::WallClock::duration;
    const Duration wait = reach.policy->step(step).wait;
    const Duration left =
        page->steps.back().ends_at() - stopped - std::min(around_.now - stopped, wait / 2);
    need.step = static_cast<std::uint32_t>(step);
    need.wait_left = std::chrono::floor<std::chrono::seconds>(std::clamp(left, {}, wait));
  }

  [[nodiscard]] std::optional<crdt::WallTime> repeat_time(const PageRun* run) const {
    if (run == nullptr || run->page == nullptr || !run->page->exhausted ||
        !safeguards_.repeat_after || crdt::injected(crdt::Bug::kUnansweredPageIsFinal)) {
      return std::nullopt;
    }
    return around_.past(*run->page->exhausted) + *safeguards_.repeat_after;
  }

  void keep(const PageRun& run, const std::optional<PageHold>& hold = {}) {
    if (run.goes_on()) result_.kept.push_back({run.entry->page, hold});
  }

  void raise(Attention attention, const std::string& by = {},
             std::optional<crdt::WallTime> until = {}) {
    if (attention <= result_.attention) return;
    result_.attention = attention;
    result_.by = by;
    result_.until = until;
  }

  // If the time is still to come, the result changes then.
  bool has_passed(crdt::WallTime time) {
    if (time > around_.now) changes_at(time);
    return time <= around_.now;
  }

  void changes_at(crdt::WallTime time) {
    result_.changes_at = std::min(result_.changes_at.value_or(time), time);
  }

  const AlertRecord& record_;
  const Routing& routing_;
  const Surroundings& around_;
  const oncall::Safeguards& safeguards_;
  const Standing& standing_;
  AlertRuns runs_;
  bool awaits_incident_;
  Assessment result_{AlertState::kFiring};
};

}  // namespace

std::string_view name_of(Attention attention) {
  constexpr std::array<std::string_view, 5> kNames{"", "acknowledged", "muted", "escalating",
                                                   "unattended"};
  return kNames.at(static_cast<std::size_t>(attention));
}

bool Reach::has_anyone() const { return std::ranges::count(staffed, true) > 0; }

Routing routing_of(const AlertDetails& details, const AlertConfig& config) {
  const std::vector<std::string>& fixed = details.fixed_policies;
  if (!fixed.empty()) return {details.severity, {fixed.begin(), fixed.end()}};
  Routing routing = config.route(details.alert.labels, details.token_service);
  if (routing.policies.empty() && routing.service.empty() && !details.last_service.empty())
    routing = config.route(details.alert.labels, details.last_service);
  for (const Labels& labels : details.other_labels) {
    Routing other = config.route(labels, details.token_service);
    routing.is_urgent |= other.is_urgent && !other.policies.empty();
    routing.policies.merge(other.policies);
  }
  return routing;
}

Assessment assess(const AlertRecord& record, const Routing& routing, const Surroundings& around) {
  const Standing standing = standing_of(record, around.incidents);
  if (standing.state != AlertState::kFiring || routing.is_ignored) return {standing.state};
  return Assessor(record, routing, standing, around).run();
}

std::set<std::string> people_paged(const AlertRecord& record, const Assessment& assessment,
                                   const Surroundings& around) {
  std::set<std::string> people;
  for (const KeptPage& kept : assessment.kept) {
    const Page* page = around.incidents(record.current().incident).find_page(kept.id);
    if (page == nullptr || kept.hold) continue;
    for (std::string& user : page->people()) people.insert(std::move(user));
  }
  return people;
}

}  // namespace slack::alerts
