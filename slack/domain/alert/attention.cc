#include "slack/domain/alert/attention.h"

#include <algorithm>
#include <array>
#include <utility>

#include "crdt/base/injected_bugs.h"

namespace slack::alerts {
namespace {

// An escalation that has paused for longer begins again with its first step.
constexpr std::chrono::minutes kResumeWithin{30};

// One page of the alert.
struct PageRun {
  const PageEntry* entry = nullptr;
  const Page* page = nullptr;  // Null if this peer does not have it.
  bool is_elsewhere = false;   // It is not in the incident that shows the alert now.

  [[nodiscard]] bool goes_on() const { return page != nullptr && page->waiting() && !is_elsewhere; }
  [[nodiscard]] bool escalates() const { return goes_on() && page->escalating(); }
  // Release 0.3.0 has ended it for good. A peer of that release would also stop the next one.
  [[nodiscard]] bool had_ended() const {
    return entry->had_ended || (page != nullptr && page->is_stopped_for_good && !is_elsewhere);
  }
};

using PageRuns = std::vector<PageRun>;

struct AlertAnswer {
  Acknowledgement given;
  const Page* page = nullptr;  // Null if it came from the sender.
};

// Two peers can start a page for the same need. All peers then choose the same one.
const PageRun* latest_run(const PageRuns& runs, bool fallback) {
  const auto order = [](const PageRun& run) {
    return std::tuple(run.entry->number, run.goes_on(), std::string_view(run.entry->page));
  };
  const PageRun* latest = nullptr;
  for (const PageRun& run : runs) {
    if (run.entry->is_fallback != fallback) continue;
    if (latest == nullptr || order(*latest) < order(run)) latest = &run;
  }
  return latest;
}

// Whether the page found nobody for a step that has someone now.
bool has_filled_gap(const Page& page, const Reach& reach) {
  if (!reach.has_anyone() || crdt::injected(crdt::Bug::kGapIsFinal)) return false;
  for (std::size_t i = page.start.first_step; i < page.steps.size(); ++i) {
    if (page.steps[i].people.empty() && reach.staffed[i % reach.staffed.size()]) return true;
  }
  return page.people().empty();
}

class Assessor {
 public:
  Assessor(const AlertRecord& record, const Routing& routing, const Surroundings& around)
      : record_(record),
        routing_(routing),
        around_(around),
        safeguards_(around.config.safeguards),
        standing_(standing_of(record, around.incidents)) {}

  Assessment run() {
    result_.state = standing_.state;
    if (standing_.state != AlertState::kFiring || routing_.is_ignored) return result_;
    sort_pages();
    for (const std::string& policy : routing_.policies) attend(policy);
    if (routing_.policies.empty()) attend("");
    return std::move(result_);
  }

 private:
  [[nodiscard]] bool is_current(const AlertVersion& version) const {
    const bool was_closed = standing_.revived_after && record_.revival &&
                            version.reported < record_.revival->version.reported;
    return !was_closed && covers(version, record_, routing_.severity, around_.config.settings);
  }

  void sort_pages() {
    const IncidentFacts& home = around_.incidents(record_.current().incident);
    for (const PageEntry& entry : record_.pages) {
      const IncidentFacts& incident = around_.incidents(entry.incident);
      const PageRun run{&entry, incident.find_page(entry.page), incident.id != home.id};
      (is_current(entry.version) ? runs_ : earlier_runs_).push_back(run);
    }
    awaits_incident_ = standing_.is_unlisted || !home.is_readable;
  }

  // After a change of the rules, the pages of a former policy stand in for a policy that has none.
  // An answer to them counts, and one that is paging people goes on to its end.
  [[nodiscard]] PageRuns runs_for(const std::string& policy) const {
    const bool has_own = std::ranges::any_of(runs_, [&](const PageRun& run) {
      return run.entry->policy == policy && !run.entry->is_fallback;
    });
    PageRuns runs = runs_;
    std::erase_if(runs, [&](const PageRun& run) {
      if (run.entry->policy == policy) return false;
      if (has_own || run.page == nullptr || routing_.policies.contains(run.entry->policy))
        return true;
      const bool pages = run.escalates() && !run.entry->is_fallback && !run.page->people().empty();
      return !pages && run.page->acknowledgements.empty();
    });
    return runs;
  }

  [[nodiscard]] std::optional<AlertAnswer> latest_answer(const PageRuns& runs) const {
    std::uint32_t first = 0;
    for (const PageRun& run : runs) {
      if (run.entry->voids_answers) first = run.entry->number;
    }
    std::optional<AlertAnswer> latest;
    if (const auto& own = record_.answer; own && own->number >= first && is_current(own->version))
      latest = AlertAnswer{{own->at, own->by}};
    const auto add_answers = [&](const Page& page) {
      for (const Acknowledgement& one : page.acknowledgements) {
        if (!one.is_indirect && (!latest || latest->given < one)) latest = {one, &page};
      }
    };
    for (const PageRun& run : runs) {
      if (run.page != nullptr && run.entry->number >= first) add_answers(*run.page);
    }
    if (crdt::injected(crdt::Bug::kAnswerCoversLaterAlerts))
      std::ranges::for_each(around_.incidents(record_.current().incident).pages, add_answers);
    return latest;
  }

  // `policy` is "" if the alert has none.
  void attend(const std::string& policy) {
    PageRuns runs = runs_for(policy);
    const bool has_route = !policy.empty() || around_.config.pages(routing_);
    if (!has_route && std::ranges::none_of(runs, &PageRun::escalates)) return;
    // The first page after a closure also voids the answers from before it.
    PageNeed need{.target = policy,
                  .policy = policy,
                  .voids_answers = standing_.revived_after && runs.empty(),
                  .is_doubtful = awaits_incident_};
    if (const auto answer = latest_answer(runs)) {
      if (is_acknowledged(*answer, policy)) return;
      need.voids_answers = true;
      runs.clear();
    }
    const PageRun* last = latest_run(runs, false);
    const PageRun* fallback = latest_run(runs, true);
    if (runs_.empty() && is_muted_by_closure()) return;
    if (is_in_maintenance(last, fallback, need)) return;
    if (fallback != nullptr && fallback->escalates()) keep(*fallback);
    if (last != nullptr && last->had_ended()) {
      keep(*last);
      return raise(Attention::kUnattended);
    }
    const bool has_policy = !policy.empty() || last != nullptr;
    if (has_policy && follow(last, need, true)) return raise(Attention::kEscalating);
    raise(Attention::kUnattended, {}, repeat_time(has_policy ? last : fallback));
    if (has_policy && last == nullptr) return;  // Its page comes first, and records why it fails.
    if (crdt::injected(crdt::Bug::kUnansweredPageIsFinal)) return;
    if (safeguards_.fallback.empty() || safeguards_.fallback == policy) return;
    if (fallback != nullptr && fallback->escalates()) return;
    const bool is_this_round =
        fallback != nullptr && (last == nullptr || last->entry->number < fallback->entry->number);
    need.target = safeguards_.fallback;
    need.is_fallback = true;
    follow(is_this_round ? fallback : nullptr, need, !has_policy);
  }

  // The timeout is that of the policy that was answered, or else that of the alert's own.
  bool is_acknowledged(const AlertAnswer& answer, const std::string& policy) {
    const auto timeout_of = [](const std::optional<oncall::Policy>& known) {
      return known ? known->ack_timeout : std::nullopt;
    };
    std::optional<std::chrono::seconds> timeout;
    if (answer.page != nullptr) {
      const std::optional<oncall::Policy>& present =
          around_.reach(answer.page->start.target).policy;
      timeout = timeout_of(present ? present : answer.page->policy);
    }
    if (!timeout) timeout = timeout_of(around_.reach(policy).policy);
    std::optional<crdt::WallTime> until;
    if (timeout) until = around_.past(answer.given.at) + *timeout;
    if (until && has_passed(*until)) return false;
    result_.answer = answer.given;
    raise(Attention::kAcknowledged, answer.given.by, until);
    return true;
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
    const oncall::Window* window =
        maintenance.covering(record_.details.value().window_labels(), time, need.ended_windows);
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
  bool follow(const PageRun* last, PageNeed need, bool repeats) {
    const Page* page = last == nullptr ? nullptr : last->page;
    const Reach& reach = around_.reach(need.target);
    if (page == nullptr) {
      need.is_doubtful |= last != nullptr;
      if (last == nullptr && !need.voids_answers) resume(unanswered_firing(need), reach, need);
    } else if (page->hold) {
      // After maintenance, the policy begins again, with whoever is on call then.
    } else if (page->exhausted) {
      const auto due = repeats ? repeat_time(last) : std::nullopt;
      if (reach.next_handoff) changes_at(*reach.next_handoff);
      if (!(due && has_passed(*due)) && !has_filled_gap(*page, reach)) {
        keep(*last);
        return false;
      }
    } else if (last->goes_on()) {
      keep(*last);
      return !page->people().empty() || reach.has_anyone();
    } else {
      // The peer that has just stopped it may know of a resolution that is still on its way.
      need.is_doubtful |= page->stopped_at && *page->stopped_at + kDoubtWait > around_.now;
      resume(page, reach, need);
    }
    result_.needs.push_back(std::move(need));
    return reach.has_anyone();
  }

  // Returns the page of the previous firing, if nobody answered it.
  [[nodiscard]] const Page* unanswered_firing(const PageNeed& need) const {
    PageRuns runs = earlier_runs_;
    std::erase_if(runs, [&](const PageRun& run) { return run.entry->policy != need.policy; });
    const PageRun* last = need.is_fallback ? nullptr : latest_run(runs, false);
    if (last == nullptr || last->page == nullptr || last->entry->version.reported > record_.end.at)
      return nullptr;
    const Page& page = *last->page;
    return page.acknowledgements.empty() && !page.exhausted && !page.hold ? &page : nullptr;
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
  const Safeguards& safeguards_;
  Standing standing_;
  PageRuns runs_;  // Those that cover the alert as it is now, by number.
  PageRuns earlier_runs_;
  bool awaits_incident_ = false;
  Assessment result_;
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
  Routing routing = config.route(details.alert.labels);
  for (const Labels& labels : details.other_labels)
    routing.policies.merge(config.route(labels).policies);
  return routing;
}

Assessment assess(const AlertRecord& record, const Routing& routing, const Surroundings& around) {
  return Assessor(record, routing, around).run();
}

}  // namespace slack::alerts
