#include "slack/domain/alert/decide/escalation.h"

#include <set>
#include <string_view>
#include <utility>

#include "crdt/base/injected_bugs.h"
#include "slack/domain/alert/decide/decision.h"
#include "slack/domain/alert/decide/rerouting.h"
#include "slack/domain/alert/decide/waits.h"
#include "slack/domain/alert/model/self_alerts.h"

namespace slack::alerts {
namespace {

// Their pushes stay on the phones, and their delayed contacts are still owed.
void keep_moved_pages(AlertCase& alert, const Chain& chain) {
  for (const PageEntry* entry : chain.pages) {
    if (is_left_behind(*entry))
      alert.result.kept.push_back(
          {entry->page, entry->incident, KeptPage::Use::kAnswers, {}, entry->live});
  }
}

// `entry` may be null.
void keep_page(AlertCase& alert, const Chain& chain, const PageEntry* entry,
               KeptPage::Use use = KeptPage::Use::kSteps,
               const std::optional<PageHold>& hold = {}) {
  if (entry == nullptr || !goes_on(*entry)) return;
  alert.result.kept.push_back({entry->page, entry->incident, use, hold, entry->live});
  if (entry->continues_move && use == KeptPage::Use::kSteps && !hold)
    keep_moved_pages(alert, chain);
}

// An outage of a provider can outlast a round. The next round must not drop the messages of the
// later steps and the fallback, so each target's last page that has run out stays until they go.
void keep_unsent_messages(AlertCase& alert, const Chain& chain) {
  std::set<std::pair<bool, std::string_view>> targets;
  for (auto one = chain.pages.rbegin(); one != chain.pages.rend(); ++one) {
    if (has_run_out(*one) && targets.emplace((*one)->is_fallback, (*one)->handed_to).second)
      keep_page(alert, chain, *one, KeptPage::Use::kUnsentMessages);
  }
}

// Returns false if the ruling leaves the alert unattended.
bool carry_out(AlertCase& alert, const Chain& chain, Ruling ruling) {
  keep_page(alert, chain, ruling.kept);
  if (ruling.keeps_moved_pages) keep_moved_pages(alert, chain);
  if (ruling.start) alert.result.needs.push_back(*std::move(ruling.start));
  if (ruling.attention == Attention::kUnattended) return false;
  alert.raise(ruling.attention, ruling.until, std::move(ruling.silence));
  return true;
}

bool has_fallback(const AlertCase& alert, const Round& round) {
  const std::string fallback = fallback_for(alert.safeguards(), alert.routing);
  return !fallback.empty() && fallback != round.next.policy &&
         !crdt::injected(crdt::Bug::kUnansweredPageIsFinal);
}

// Maintenance that begins after a round does not undo it.
bool is_finished(const AlertCase& alert, const Round& round) {
  const auto is_over = [](const PageEntry* entry) {
    const Progress* page = progress_in(entry);
    return page != nullptr && page->ran_out_at;
  };
  if (round.own == nullptr) return round.next.target.empty() && is_over(round.fallback);
  return is_over(round.own) && !escalates(round.fallback) &&
         (!has_fallback(alert, round) || has_told_anyone(*round.own) ||
          is_over(round.own_fallback()));
}

void hold_round(AlertCase& alert, const Chain& chain, const Round& round, const PageHold& hold,
                const std::string& by) {
  alert.silence({Silence::Reason::kMaintenance, by, by.empty() ? "maintenance/" + hold.window : "",
                 hold.until});
  for (const PageEntry* entry : {round.own, round.fallback})
    keep_page(alert, chain, entry, KeptPage::Use::kSteps, hold);
  if (round.own == nullptr && !round.next.target.empty())
    alert.result.needs.emplace_back(round.next).hold = hold;
}

// The policy's steps come first, and then the fallback's.
void run_round(AlertCase& alert, const Chain& chain, const Round& round) {
  if (escalates(round.fallback)) keep_page(alert, chain, round.fallback);
  const Position position = position_of(round.own);
  const ChainPart own{round.next, true, chain.has_own_page};
  const bool has_policy = !round.next.target.empty() || round.own != nullptr;
  const bool may_fall_back = has_fallback(alert, round) && !escalates(round.fallback);
  // The next round can be due at once, after a gap or an outage. It must not skip the fallback.
  const bool only_falls_back =
      has_run_out(round.own) &&
      (alert.has_sender_stopped() ||
       (may_fall_back && round.own_fallback() == nullptr && !has_told_anyone(*round.own)));
  if (only_falls_back) {
    keep_page(alert, chain, round.own);
  } else if (has_policy && carry_out(alert, chain, routed_now(position, own, alert))) {
    return;
  }
  alert.raise(Attention::kUnattended, repeat_time(alert, has_policy ? round.own : round.fallback));
  // The policy's page comes first, and records why it fails.
  if (!may_fall_back || (has_policy && round.own == nullptr)) return;
  ChainPart fallback{round.next, !has_policy, chain.has_own_page};
  fallback.next.target = fallback_for(alert.safeguards(), alert.routing);
  fallback.next.is_fallback = true;
  fallback.next.is_handover = false;
  fallback.next.step = 0;
  carry_out(alert, chain, decide(position_of(round.own_fallback()), fallback, alert));
}

}  // namespace

void escalate(AlertCase& alert, const Chain& chain) {
  Round round = round_of(alert, chain);
  if (round.is_handed_back && crdt::injected(crdt::Bug::kHandoverIsFinal)) return;
  if (is_finished(alert, round) && alert.has_sender_stopped()) {
    for (const PageEntry* entry : {round.own, round.fallback}) keep_page(alert, chain, entry);
    return alert.silence({Silence::Reason::kStale});
  }
  MaintenanceState maintenance = maintenance_of(alert, round);
  round.next.ended_windows = std::move(maintenance.ended_windows);
  if (maintenance.hold) return hold_round(alert, chain, round, *maintenance.hold, maintenance.by);
  keep_unsent_messages(alert, chain);
  run_round(alert, chain, round);
}

}  // namespace slack::alerts
