#include "slack/domain/alert/decide/escalation.h"

#include <algorithm>
#include <set>
#include <tuple>
#include <utility>

#include "crdt/base/injected_bugs.h"
#include "slack/domain/alert/decide/resume.h"
#include "slack/domain/alert/model/self_alerts.h"
#include "slack/domain/incident/model/audience.h"

namespace slack::alerts {
namespace {

constexpr std::chrono::hours kQuietRepeatAfter{24};
// A deserted peer waits this many further pauses between two rounds, up to the limit.
constexpr int kDesertedPauses = 3;
constexpr std::chrono::seconds kDesertedDelayMax = std::chrono::hours(3);

const Progress* progress_in(const PageEntry* entry) {
  return entry == nullptr ? nullptr : entry->progress();
}

// Further steps belong in the incident that shows the alert.
bool is_left_behind(const PageEntry& entry) {
  const Progress* progress = entry.progress();
  return progress != nullptr && progress->is_waiting && !progress->ran_out_at &&
         (entry.is_elsewhere || progress->has_moved);
}

bool goes_on(const PageEntry& entry) {
  return entry.progress() != nullptr && entry.progress()->is_waiting && !is_left_behind(entry);
}

bool escalates(const PageEntry* entry) {
  return entry != nullptr && goes_on(*entry) && entry->progress()->is_running();
}

bool has_run_out(const PageEntry* entry) {
  const Progress* progress = progress_in(entry);
  return progress != nullptr && progress->ran_out_at && !progress->hold;
}

// A quiet page has done its job once it has reached someone, even if they have left since.
bool has_told_anyone(const PageEntry& entry) {
  return entry.version.is_quiet && entry.progress() != nullptr &&
         !entry.progress()->reached.empty();
}

// Two peers can start a page for the same need, and all peers that have both choose the same one.
// A peer that lacks the later page follows the one that it has, unless an answer lies between them.
// Otherwise peers that lag would keep replacing each other's pages at the first step.
const PageEntry* latest_page(const std::vector<const PageEntry*>& pages, bool is_fallback) {
  const auto order = [](const PageEntry* one) {
    return std::tuple(one->number, goes_on(*one), std::string_view(one->page));
  };
  const PageEntry* latest = nullptr;
  const PageEntry* known = nullptr;
  for (const PageEntry* entry : pages) {
    if (entry->is_fallback != is_fallback) continue;
    if (latest == nullptr || order(latest) < order(entry)) latest = entry;
    if (entry->progress() == nullptr && !entry->begins_again) continue;
    if (known == nullptr || order(known) < order(entry)) known = entry;
  }
  return known != nullptr && goes_on(*known) && !known->progress()->hold ? known : latest;
}

// Returns nullptr if the fallback's page is from an earlier round than `last`.
const PageEntry* of_this_round(const PageEntry* fallback, const PageEntry* last) {
  return fallback != nullptr && (last == nullptr || last->number < fallback->number) ? fallback
                                                                                     : nullptr;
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

}  // namespace

Escalation::Escalation(AlertCase& alert, const std::string& policy)
    : alert_(alert),
      around_(alert.around),
      need_{.target = policy, .policy = policy, .is_quiet = !alert.routing.is_urgent} {
  for (const PageEntry& entry : alert.record.pages) {
    if (!alert.is_covered(entry.version)) continue;
    pages_.push_back(&entry);
    has_own_page_ |= entry.policy == policy && !entry.is_fallback;
  }
  std::erase_if(pages_, [&](const PageEntry* entry) {
    return entry->policy != policy &&
           (has_own_page_ || alert.routing.policies.contains(entry->policy) || entry->is_fallback ||
            !escalates(entry) || entry->progress()->tried.empty());
  });
  for (const PageEntry* entry : pages_) need_.follows = std::max(need_.follows, entry->follows);
  need_.begins_again = pages_.empty() && alert.record.overruled_closure() != nullptr;
}

bool Escalation::is_running() const { return std::ranges::any_of(pages_, escalates); }

bool Escalation::is_requested() const {
  const RecordedAnswer* answer = alert_.record.latest_answer();
  const std::optional<Omission>& omission = alert_.record.omission;
  if (answer == nullptr || (omission && answer->given.at < omission->at)) return false;
  const bool asks = answer->given.kind == Answer::Kind::kEscalate || !answer->given.target.empty();
  return need_.is_requested || (asks && is_running());
}

bool Escalation::follows(const RecordedAnswer& answer) const {
  // A fall in severity does not hand a running page back to the acknowledgement before the rise.
  const auto is_beyond = [&](const PageEntry* entry) {
    return escalates(entry) && entry->version.reported > answer.version.reported &&
           !covers_severity(
               answer.version,
               {.severity = entry->version.severity, .is_urgent = !entry->version.is_quiet},
               around_.config.settings);
  };
  return need_.follows >= answer.given.at ||
         (answer.acknowledges() && std::ranges::any_of(pages_, is_beyond));
}

void Escalation::begin_after(const RecordedAnswer& answer) {
  const Answer& given = answer.given;
  const bool is_current = alert_.record.is_this_firing(answer.version);
  if (!is_current && !given.mutes() && !answer.acknowledges()) return;
  const PageEntry* last = latest_page(pages_, false);
  need_.follows = given.at;
  need_.begins_again |= is_current || !pages_.empty();
  pages_.clear();
  if (!is_current) return;
  const bool goes_further = given.kind == Answer::Kind::kEscalate;
  const bool was_handed_over = last != nullptr && !last->handed_to.empty();
  const Progress* progress = progress_in(last);
  std::uint32_t next = progress == nullptr ? 0 : progress->steps;
  if (was_handed_over) next = last->next_step;
  const std::optional<oncall::Policy>& policy = around_.policy(need_.policy);
  const bool has_step = policy && next < policy->steps.size();
  need_.is_requested = goes_further || !given.target.empty();
  if (goes_further && progress != nullptr) remember_tried(*progress, need_);
  if (!given.target.empty()) {
    hand_over(need_, given.target, goes_further && has_step ? next : 0);
  } else if (goes_further && has_step) {
    need_.step = next;
  } else if (goes_further && !alert_.safeguards().fallback.empty()) {
    hand_over(need_, alert_.safeguards().fallback, 0);
  } else if (!goes_further && was_handed_over) {
    hand_over(need_, last->handed_to, next);
  }
}

void Escalation::run() {
  // The record keeps one closure, so the pages after it must show which answers it has ended.
  for (const RecordedAnswer& answer : alert_.record.answers) {
    if (need_.begins_again && answer.acknowledges() &&
        answer.version.reported > alert_.record.end.at &&
        !alert_.record.is_this_firing(answer.version))
      need_.follows = std::max(need_.follows, answer.given.at);
  }
  const PageEntry* last = latest_page(pages_, false);
  if (last != nullptr && !last->handed_to.empty()) {
    if (last->progress() == nullptr || !last->progress()->ran_out_at) {
      hand_over(need_, last->handed_to, last->next_step);
    } else {
      if (crdt::injected(crdt::Bug::kHandoverIsFinal)) return;
      if (last->next_step > 0) remember_tried(*last->progress(), need_);
      need_.step = std::exchange(last, nullptr)->next_step;
      need_.is_requested = true;
    }
  }
  const PageEntry* fallback = latest_page(pages_, true);
  if (has_finished_round(last, fallback) && alert_.has_sender_stopped()) {
    for (const PageEntry* entry : {last, fallback}) {
      if (entry != nullptr) keep(*entry);
    }
    return alert_.silence({Silence::Reason::kStale});
  }
  if (hold_for_maintenance(last, fallback)) return;
  keep_unsent_messages();
  escalate(last, fallback);
}

// Windows are not evaluated at a time before the page's start or its hold. Otherwise two peers
// with different clocks would hold and release the alert in turns.
bool Escalation::hold_for_maintenance(const PageEntry* last, const PageEntry* fallback) {
  const oncall::Maintenance& maintenance = around_.maintenance;
  crdt::WallTime time = around_.now;
  std::optional<PageHold> held;
  for (const PageEntry* entry : {last, fallback}) {
    const Progress* page = progress_in(entry);
    if (page == nullptr) continue;
    time = std::max({time, page->started_at, page->hold ? page->hold->at : time});
    need_.ended_windows.merge(split_names(page->ended_windows));
    if (page->hold && goes_on(*entry)) held = page->hold;
  }
  const bool has_begun = progress_in(last) != nullptr && last->progress()->steps > 0;
  if (has_begun && crdt::injected(crdt::Bug::kMaintenanceHoldsFirstStepOnly)) return false;
  if (const auto next = maintenance.next_change(time)) alert_.changes_at(*next);
  const oncall::Window* window =
      maintenance.covering(alert_.record.details.value().window_labels(), alert_.routing.service,
                           time, need_.ended_windows);
  if (window != nullptr) {
    held = {time, window->end, window->id};
  } else if (!held) {
    return false;
  } else if (const oncall::Window* known = maintenance.find(held->window)) {
    // The next page can reach another peer before the window's early end does.
    if (known->end < held->until && known->end <= time) need_.ended_windows.insert(known->id);
    if (!crdt::injected(crdt::Bug::kHeldPageNeverReleased)) return false;
  } else if (alert_.has_passed(
                 held->until)) {  // A page can reach this peer before its window does.
    return false;
  }
  const std::string by = window != nullptr ? window->by : "";
  alert_.silence({Silence::Reason::kMaintenance, by,
                  by.empty() ? "maintenance/" + held->window : "", held->until});
  for (const PageEntry* entry : {last, fallback}) {
    if (entry != nullptr) keep(*entry, KeptPage::Use::kSteps, held);
  }
  if (last == nullptr && !need_.target.empty()) alert_.result.needs.emplace_back(need_).hold = held;
  return true;
}

// An outage of a provider can outlast a round. The next round must not drop the messages of the
// later steps and the fallback, so each target's last page that has run out stays until they go.
void Escalation::keep_unsent_messages() {
  std::set<std::pair<bool, std::string_view>> targets;
  for (auto one = pages_.rbegin(); one != pages_.rend(); ++one) {
    const PageEntry& entry = **one;
    if (has_run_out(&entry) && targets.emplace(entry.is_fallback, entry.handed_to).second)
      keep(entry, KeptPage::Use::kUnsentMessages);
  }
}

void Escalation::escalate(const PageEntry* last, const PageEntry* fallback) {
  if (escalates(fallback)) keep(*fallback);
  // Release 0.3.0 has ended it for good. A peer of that release would also stop the next one.
  if (last != nullptr &&
      (last->had_ended || (last->progress() != nullptr && last->progress()->is_stopped_for_good &&
                           !last->is_elsewhere))) {
    keep(*last);
    return alert_.raise(Attention::kUnattended);
  }
  const bool has_policy = !need_.target.empty() || last != nullptr;
  // The next round can be due at once, after a gap or an outage. It must not skip the fallback.
  const bool may_fall_back = has_fallback() && !escalates(fallback);
  const PageEntry* own_fallback = of_this_round(fallback, last);
  const bool is_finishing = has_run_out(last) && alert_.has_sender_stopped();
  if (is_finishing ||
      (may_fall_back && own_fallback == nullptr && has_run_out(last) && !has_told_anyone(*last))) {
    keep(*last);
  } else if (has_policy && follow(last, need_, true)) {
    return;
  }
  alert_.raise(Attention::kUnattended, repeat_time(has_policy ? last : fallback));
  if (has_policy && last == nullptr) return;  // Its page comes first, and records why it fails.
  if (!may_fall_back) return;
  need_.target = fallback_for(around_.config, alert_.routing);
  need_.is_fallback = true;
  need_.is_handover = false;
  need_.step = 0;
  follow(own_fallback, need_, !has_policy);
}

bool Escalation::follow(const PageEntry* last, PageNeed need, bool repeats) {
  const Progress* page = progress_in(last);
  // It reads everyone in the policy, which a running page seldom needs.
  const auto reach = [&, target = need.target]() -> const Reach& { return around_.reach(target); };
  const auto escalates_if = [&](bool reaches_anyone) {
    if (reaches_anyone) alert_.raise(Attention::kEscalating);
    return reaches_anyone;
  };
  if (page == nullptr) {
    need.is_doubtful = last != nullptr;
    if (last != nullptr && last->continues_move) keep_moved_pages();
    if (last == nullptr && !need.begins_again && !need.is_requested) resume_earlier_firing(need);
  } else if (page->hold) {
    // After maintenance, the policy begins again, with whoever is on call then.
  } else if (page->ran_out_at) {
    if (!is_due_again(*last, need, repeats)) {
      keep(*last);
      return has_told_someone(*last);
    }
  } else if (goes_on(*last)) {
    keep(*last);
    return escalates_if(!page->tried.empty() || reach().has_anyone());
  } else {
    // The peer that has just stopped or moved it may know of something that is still on its way.
    need.is_doubtful = (page->has_moved && !last->is_elsewhere) ||
                       (page->stopped_at && *page->stopped_at + kDoubtWait > around_.now);
    resume_step(*page, reach(), around_.now, need);
    if (need.earlier && need.earlier->sends_step) keep_moved_pages();
  }
  if (const auto wait = wait_before(need)) {
    alert_.silence(*wait);
    return true;
  }
  alert_.result.needs.push_back(std::move(need));
  return escalates_if(reach().has_anyone());
}

bool Escalation::is_due_again(const PageEntry& last, PageNeed& need, bool repeats) {
  const Progress& page = *last.progress();
  if (has_told_someone(last)) {
    const crdt::WallTime due = around_.past(page.started_at) + kQuietRepeatAfter;
    if (alert_.has_passed(due)) return true;
    const std::string& service = alert_.routing.service;
    alert_.raise(Attention::kMuted, due,
                 Silence{Silence::Reason::kNotUrgent, "",
                         service.empty() ? "settings/severities" : "services/" + service});
    return false;
  }
  if (has_told_anyone(last)) return true;  // They have left.
  const ReportPattern& pattern = alert_.record.pattern();
  const auto due = repeats ? repeat_time(&last) : std::nullopt;
  if ((due && alert_.has_passed(*due)) ||
      (!page.is_waiting && last.version.reported < pattern.relisted))
    return true;
  const Reach& reach = around_.reach(need.target);
  // An upgrade must not wake those who came on call before it.
  return (pattern.is_from_start || page.has_empty_step || page.people.empty() ||
          std::ranges::any_of(page.people, around_.has_left)) &&
         go_to_untried_step(page, reach, need);
}

void Escalation::resume_earlier_firing(PageNeed& need) const {
  std::vector<const PageEntry*> earlier;
  for (const PageEntry& entry : alert_.record.pages) {
    if (entry.policy == need.policy && !alert_.is_covered(entry.version)) earlier.push_back(&entry);
  }
  const PageEntry* last = latest_page(earlier, need.is_fallback);
  if (progress_in(last) == nullptr || alert_.record.is_this_firing(last->version)) return;
  Progress page = *last->progress();
  // When a member recovers, an earlier answer for the others stops its page.
  if (!alert_.record.pattern().joined.empty() && alert_.record.last_answered_at() < page.started_at)
    page.is_answered = false;
  if (page.is_answered || page.hold || !last->handed_to.empty() || last->version.is_quiet ||
      need.is_quiet)
    return;
  page.is_waiting = false;
  // Those who slept through something else are asked again.
  if (!alert_.is_severity_covered(last->version) ||
      last->version.reported < alert_.record.pattern().widened)
    page.tried.clear();
  resume_step(page, around_.reach(need.target), around_.now, need);
}

// A first page waits for its policy's delay and its group's turn, and a quiet one for the service's
// hours.
std::optional<Silence> Escalation::wait_before(const PageNeed& need) {
  if (need.is_requested || need.is_handover || (need.earlier && need.earlier->sends_step))
    return std::nullopt;
  Silence wait{Silence::Reason::kDelay, "", "policies/" + need.target};
  const std::optional<oncall::Policy>& policy = around_.policy(need.target);
  const bool is_first = !need.is_fallback && !need.begins_again && !has_own_page_;
  if (is_first && policy && policy->delay.count() > 0)
    wait.until = around_.past(firing_since(alert_.record, policy->delay)) + policy->delay;
  const oncall::Service* service = around_.config.service(alert_.routing.service);
  const std::optional<GroupTurn>& turn = alert_.record.turn;
  if (is_first && service != nullptr && service->group_by && turn && turn->waits) {
    const std::chrono::seconds interval = service->group_interval;
    if (const crdt::WallTime due = around_.past(turn->at - interval) + interval; due > wait.until)
      wait = {Silence::Reason::kDelay, "", "services/" + alert_.routing.service, due};
  }
  if (service != nullptr && service->holds(!need.is_quiet) &&
      !crdt::injected(crdt::Bug::kQuietPageIgnoresHours)) {
    if (const crdt::WallTime opens = around_.next_opening(service->hours.value());
        opens > wait.until)
      wait = {Silence::Reason::kHours, "", "services/" + alert_.routing.service, opens};
  }
  return wait.until && !alert_.has_passed(*wait.until) ? std::optional(wait) : std::nullopt;
}

std::optional<crdt::WallTime> Escalation::repeat_time(const PageEntry* entry) const {
  const Progress* page = progress_in(entry);
  const std::optional<std::chrono::seconds>& pause = alert_.safeguards().repeat_after;
  if (page == nullptr || !page->ran_out_at || !pause ||
      crdt::injected(crdt::Bug::kUnansweredPageIsFinal))
    return std::nullopt;
  const crdt::WallTime ran_out = around_.past(*page->ran_out_at);
  // No answer could reach this peer since a round was delivered. A report can also come by mail.
  const bool is_slowed =
      around_.deserted_since && !page->reached.empty() &&
      std::max(*around_.deserted_since, alert_.record.pattern().arrived) <= ran_out;
  return ran_out + *pause + std::min(*pause * (is_slowed ? kDesertedPauses : 0), kDesertedDelayMax);
}

bool Escalation::has_fallback() const {
  const std::string fallback = fallback_for(around_.config, alert_.routing);
  return !fallback.empty() && fallback != need_.policy &&
         !crdt::injected(crdt::Bug::kUnansweredPageIsFinal);
}

bool Escalation::has_finished_round(const PageEntry* last, const PageEntry* fallback) const {
  if (last == nullptr) return need_.target.empty() && has_run_out(fallback);
  return has_run_out(last) && !escalates(fallback) &&
         (!has_fallback() || has_told_anyone(*last) || has_run_out(of_this_round(fallback, last)));
}

bool Escalation::has_told_someone(const PageEntry& entry) const {
  return has_told_anyone(entry) &&
         !std::ranges::all_of(split_names(entry.progress()->reached), around_.has_left);
}

void Escalation::keep(const PageEntry& entry, KeptPage::Use use,
                      const std::optional<PageHold>& hold) {
  if (!goes_on(entry)) return;
  alert_.result.kept.push_back({entry.page, entry.incident, use, hold, entry.live});
  if (entry.continues_move && use == KeptPage::Use::kSteps && !hold) keep_moved_pages();
}

// Their pushes stay on the phones, and their delayed contacts are still owed.
void Escalation::keep_moved_pages() {
  for (const PageEntry* entry : pages_) {
    if (is_left_behind(*entry))
      alert_.result.kept.push_back(
          {entry->page, entry->incident, KeptPage::Use::kAnswers, {}, entry->live});
  }
}

}  // namespace slack::alerts
