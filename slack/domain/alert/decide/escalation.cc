#include "slack/domain/alert/decide/escalation.h"

#include <algorithm>
#include <ranges>
#include <set>
#include <string_view>
#include <utility>

#include "crdt/base/injected_bugs.h"
#include "slack/domain/alert/decide/rerouting.h"
#include "slack/domain/alert/decide/waits.h"
#include "slack/domain/incident/model/audience.h"

namespace slack::alerts {
namespace {

constexpr std::chrono::hours kQuietRepeatAfter{24};
// A round that will not be repeated is not completed later than this, whatever is edited.
constexpr std::chrono::hours kLastRoundOpenFor{2};
// A deserted peer waits this many further pauses between two rounds, up to the limit.
constexpr int kDesertedPauses = 3;
constexpr std::chrono::seconds kDesertedDelayMax = std::chrono::hours(3);

class Escalation {
 public:
  Escalation(AlertCase& alert, const Chain& chain)
      : alert_(alert), around_(alert.around), chain_(chain), last_(progress_in(chain.last)) {}

  void run() {
    const bool is_current = last_ != nullptr && is_this_firing(chain_.last);
    if (is_current && last_->ran_out_at && is_last_round() && !completes_last_round()) {
      keep_round(KeptPage::Use::kAnswers);
      return alert_.silence({Silence::Reason::kStale});
    }
    if (has_run_out(chain_.last) && !chain_.last->handed_to.empty() &&
        crdt::injected(crdt::Bug::kHandoverIsFinal))
      return;
    MaintenanceState maintenance = maintenance_of(alert_, chain_);
    ended_windows_ = std::move(maintenance.ended_windows);
    if (maintenance.hold) return hold(*maintenance.hold, maintenance.by);
    keep_unsent_messages();
    std::optional<PageNeed> need = next_page();
    if (!route_by_hour(alert_, chain_, need)) return;
    if (need && !need->target.empty()) return start(*std::move(need));
    keep_round(KeptPage::Use::kSteps);
    if (is_current && has_told()) return mute_until_tomorrow();
    ring(escalates(chain_.last) && !chain_.last->is_fallback &&
         (!last_->tried.empty() || reaches_anyone(chain_.part_of(*chain_.last))));
  }

 private:
  [[nodiscard]] bool is_this_firing(const PageEntry* entry) const {
    return entry != nullptr && alert_.record.is_this_firing(entry->version);
  }

  // Returns whoever has begun the chain by escalating or with a request, or "".
  [[nodiscard]] std::string author() const {
    const bool has_escalated = chain_.asked != nullptr &&
                               chain_.asked->kind == Answer::Kind::kEscalate &&
                               !crdt::injected(crdt::Bug::kEscalationRingsItsAuthor);
    return has_escalated ? chain_.asked->by : alert_.routing.sender;
  }

  [[nodiscard]] bool reaches_anyone(const PageNeed& need, const std::string& but = {}) const {
    return around_.reach(need.target).has_anyone_but(but);
  }

  // Whether the last page is quiet, has run out, and has reached someone.
  [[nodiscard]] bool has_told() const {
    return has_run_out(chain_.last) && chain_.last->version.is_quiet && !last_->reached.empty();
  }

  // The fallback goes on to its end, even if the policy has begun again.
  [[nodiscard]] bool falls_back_still() const {
    return is_this_firing(chain_.of_fallback) && escalates(chain_.of_fallback);
  }

  bool is_last_round() { return alert_.routing.is_request || alert_.has_sender_stopped(); }

  // A person's page also waits that long for someone to come on call.
  bool completes_last_round() {
    return (next_part() || (alert_.routing.is_request && last_->tried.empty())) &&
           !alert_.has_passed(around_.past(last_->ran_out_at.value()) + kLastRoundOpenFor);
  }

  // Returns nothing if the last page goes on, or if the next one is not due.
  std::optional<PageNeed> next_page() {
    if (chain_.last == nullptr) return chain_.first;
    if (!is_this_firing(chain_.last)) return page_for_return();
    PageNeed need = chain_.part_of(*chain_.last);
    // The record can name a page that has not reached this peer.
    need.is_doubtful = last_ == nullptr;
    if (last_ == nullptr) return need;
    if (last_->hold) return chain_.own == nullptr ? chain_.round : chain_.part_of(*chain_.own);
    for (const PageEntry* entry : {chain_.own, chain_.last}) {
      const bool was_empty = has_run_out(entry) && entry->handed_to.empty() &&
                             entry->progress()->tried.empty() &&
                             !crdt::injected(crdt::Bug::kGapIsFinal);
      if (was_empty && reaches_anyone(chain_.part_of(*entry), author()))
        return chain_.part_of(*entry);
    }
    if (!last_->ran_out_at && !goes_on(*chain_.last)) return resumed(std::move(need));
    const bool is_over = last_->ran_out_at || (last_->tried.empty() && !reaches_anyone(need));
    if (auto next = is_over ? next_part() : std::nullopt) return next;
    return is_next_round_due() ? std::optional(chain_.round) : std::nullopt;
  }

  // Returns the part after that of the last page. REQUIRES its progress.
  [[nodiscard]] std::optional<PageNeed> next_part() const {
    const PageEntry& last = *chain_.last;
    PageNeed need = chain_.round;
    need.step = last.next_step;
    if (!last.handed_to.empty() && (need.step == 0 || has_step(alert_, need))) {
      need.is_requested = true;
      if (need.step > 0) remember_tried(*last_, need);
      return need;
    }
    if (last.is_fallback || has_told() || falls_back_still() || !chain_.has_fallback(alert_))
      return std::nullopt;
    need = chain_.fallback_part();
    // A policy that has nobody does not keep the former holder from being rung.
    if (last_->tried.empty() && chain_.pages.size() == 1 && chain_.began != nullptr)
      need.also = former_holder(alert_, *chain_.began);
    return need;
  }

  bool is_next_round_due() {
    if (is_last_round()) return false;
    // A quiet page has done its job once it has reached someone who is still here.
    if (has_told()) {
      return std::ranges::all_of(split_names(last_->reached), around_.has_left) ||
             alert_.has_passed(around_.past(last_->started_at) + kQuietRepeatAfter);
    }
    const std::optional<crdt::WallTime> due = repeat_time();
    return (due && alert_.has_passed(*due)) ||
           (!last_->is_waiting && chain_.last->version.reported < alert_.record.pattern().relisted);
  }

  // It counts from the end of the policy's steps, or from that of the fallback's without a policy.
  [[nodiscard]] std::optional<crdt::WallTime> repeat_time() const {
    const Progress* page = has_run_out(chain_.own) ? chain_.own->progress() : last_;
    const bool has_escalated =
        page != nullptr && chain_.own == nullptr && !chain_.round.is_fallback;
    const std::optional<std::chrono::seconds>& pause = around_.config.safeguards.repeat_after;
    if (page == nullptr || !(page->ran_out_at || has_escalated) || !pause ||
        crdt::injected(crdt::Bug::kUnansweredPageIsFinal))
      return std::nullopt;
    crdt::WallTime ran_out = has_escalated ? page->started_at : page->ran_out_at.value();
    // A page whose last wait ended during an outage is marked as run out only afterwards.
    if (page->steps > 0) ran_out = std::min(ran_out, page->last_step.ends_at());
    ran_out = around_.past(ran_out);
    // No answer could reach this peer since a round was delivered. A report can also come by mail.
    const bool is_slowed =
        around_.deserted_since && !page->reached.empty() &&
        std::max(*around_.deserted_since, alert_.record.pattern().arrived) <= ran_out;
    return ran_out + *pause +
           std::min(*pause * (is_slowed ? kDesertedPauses : 0), kDesertedDelayMax);
  }

  // Continues the last page's step. Its wait and its contacts' delays end when they would have.
  [[nodiscard]] std::optional<PageNeed> resumed(PageNeed need) const {
    const crdt::WallTime stopped = std::min(last_->stopped_at.value_or(around_.now), around_.now);
    // The peer that has just stopped or moved it may know of something that is still on its way.
    need.is_doubtful =
        is_this_firing(chain_.last) && ((last_->has_moved && !chain_.last->is_elsewhere) ||
                                        (last_->stopped_at && stopped + kDoubtWait > around_.now));
    const std::optional<oncall::Policy>& policy = around_.policy(need.target);
    if (last_->steps == 0 || !policy || policy->steps.empty() ||
        stopped + kReturnWithin < around_.now)
      return need;
    need.step = std::min(last_->steps, static_cast<std::uint32_t>(policy->total_steps())) - 1;
    EarlierPages& earlier =
        need.earlier.emplace(EarlierPages{last_->tried, stopped, last_->last_step.people});
    // A quiet page sends its step again, and needs the whole wait to learn whether that arrives.
    if (need.is_quiet) return need;
    // A move must not shorten the wait. Rounding up at every return could extend it for ever.
    const auto left = std::max(last_->last_step.ends_at(), around_.now) - around_.now;
    need.wait_left = last_->is_waiting ? std::chrono::ceil<std::chrono::seconds>(left)
                                       : std::chrono::floor<std::chrono::seconds>(left);
    earlier.sends_step = is_this_firing(chain_.last) && last_->is_waiting &&
                         !earlier.step_people.empty() &&
                         !crdt::injected(crdt::Bug::kMoveRingsAgain);
    for (Tried& some : earlier.tried) {
      if (earlier.sends_step) some.since = {};
    }
    return need;
  }

  // Rule 6: the return rings step 1, and the next step stays due.
  [[nodiscard]] std::optional<PageNeed> page_for_return() const {
    if (last_ == nullptr || last_->ran_out_at || last_->hold || chain_.round.is_quiet ||
        crdt::injected(crdt::Bug::kReturnBeginsAgain))
      return chain_.first;
    PageNeed need = resumed(chain_.part_of(*chain_.last)).value();
    if (!need.earlier) return chain_.first;
    if (!crdt::injected(crdt::Bug::kReturnSkipsFirstStep))
      need.returns_to = need.is_handover ? need.target : chain_.round.target;
    return need;
  }

  // The page starts even if it can reach nobody, because it records why.
  void start(PageNeed need) {
    if (const auto wait = wait_before(alert_, chain_, need)) return alert_.silence(*wait);
    need.ended_windows = ended_windows_;
    const auto has_rung = [](const PageEntry* one) {
      return !one->live || !one->live->people.empty();
    };
    if (std::ranges::none_of(chain_.pages, has_rung)) need.skips = author();
    if (need.is_fallback) keep(chain_.own);
    if (!need.is_fallback && falls_back_still()) keep(chain_.of_fallback);
    if (need.earlier ? need.earlier->sends_step : need.is_doubtful) keep_moved_pages();
    ring(!need.is_fallback && reaches_anyone(need));
    alert_.result.needs.push_back(std::move(need));
  }

  void ring(bool is_attended) {
    if (is_attended) return alert_.raise(Attention::kEscalating);
    alert_.raise(Attention::kUnattended, repeat_time());
  }

  void hold(const PageHold& window, const std::string& by) {
    alert_.silence({Silence::Reason::kMaintenance, by,
                    by.empty() ? "maintenance/" + window.window : "", window.until});
    keep_round(KeptPage::Use::kSteps, window);
    if (is_this_firing(chain_.last) || chain_.first.target.empty()) return;
    PageNeed& need = alert_.result.needs.emplace_back(chain_.first);
    need.hold = window;
    need.ended_windows = ended_windows_;
  }

  void mute_until_tomorrow() {
    const std::string& service = alert_.routing.service;
    alert_.silence({Silence::Reason::kNotUrgent, "",
                    service.empty() ? "settings/severities" : "services/" + service,
                    around_.past(last_->started_at) + kQuietRepeatAfter});
  }

  // `entry` may be null.
  void keep(const PageEntry* entry, KeptPage::Use use = KeptPage::Use::kSteps,
            const std::optional<PageHold>& window = {}) {
    if (!is_this_firing(entry) || !goes_on(*entry)) return;
    alert_.result.kept.push_back(
        {entry->page, entry->incident, use, window, entry->live, chain_.round.policy});
    if (entry->continues_move && use == KeptPage::Use::kSteps && !window) keep_moved_pages();
  }

  void keep_round(KeptPage::Use use, const std::optional<PageHold>& window = {}) {
    keep(chain_.own, use, window);
    if (chain_.last == chain_.of_fallback || falls_back_still())
      keep(chain_.of_fallback, use, window);
  }

  // Their pushes stay on the phones, and their delayed contacts are still owed.
  void keep_moved_pages() {
    for (const PageEntry* entry : chain_.pages) {
      if (is_this_firing(entry) && is_left_behind(*entry))
        alert_.result.kept.push_back(
            {entry->page, entry->incident, KeptPage::Use::kAnswers, {}, entry->live});
    }
  }

  // An outage of a provider can outlast a round. The next round must not drop the messages of the
  // later steps and the fallback, so each part's last page that has run out stays until they go.
  void keep_unsent_messages() {
    std::set<std::pair<bool, std::string_view>> parts;
    for (const PageEntry* entry : std::views::reverse(chain_.pages)) {
      if (has_run_out(entry) && parts.emplace(entry->is_fallback, entry->handed_to).second)
        keep(entry, KeptPage::Use::kUnsentMessages);
    }
  }

  AlertCase& alert_;
  const Surroundings& around_;
  const Chain& chain_;
  const Progress* last_;  // Of the chain's last page. Null without one, or if this peer lacks it.
  std::set<std::string> ended_windows_;
};

}  // namespace

void escalate(AlertCase& alert, const Chain& chain) { Escalation(alert, chain).run(); }

}  // namespace slack::alerts
