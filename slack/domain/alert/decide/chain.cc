#include "slack/domain/alert/decide/chain.h"

#include <algorithm>
#include <string_view>
#include <tuple>

#include "crdt/base/injected_bugs.h"

namespace slack::alerts {
namespace {

// Two peers can start a page for the same need, and all peers that have both choose the same one.
// A peer that lacks the later page follows the one that it has. Otherwise peers that lag would keep
// replacing each other's pages at the first step.
const PageEntry* latest_page(const std::vector<const PageEntry*>& pages, bool is_fallback) {
  const auto order = [](const PageEntry* one) {
    return std::tuple(one->number, goes_on(*one), std::string_view(one->page));
  };
  const PageEntry* latest = nullptr;
  const PageEntry* known = nullptr;
  for (const PageEntry* entry : pages) {
    if (entry->is_fallback != is_fallback) continue;
    if (latest == nullptr || order(latest) < order(entry)) latest = entry;
    if (entry->progress() == nullptr) continue;
    if (known == nullptr || order(known) < order(entry)) known = entry;
  }
  return escalates(known) ? known : latest;
}

void find_pages(const AlertCase& alert, const Standing& standing, Chain& chain) {
  const AlertRecord& record = alert.record;
  const std::string& policy = chain.round.policy;
  const Closure* closure = record.overruled_closure();
  const PageEntry* first = nullptr;  // That follows the latest spent answer.
  for (const PageEntry& entry : record.pages) {
    const bool is_own = entry.policy == policy;
    if (!is_own && alert.routing.policies.contains(entry.policy)) continue;
    const crdt::WallTime follows = first == nullptr ? crdt::WallTime() : first->follows;
    if (entry.follows > follows && entry.follows <= standing.spent_until) {
      first = &entry;
      chain.pages.clear();
    } else if (entry.follows < follows &&
               (entry.follows != crdt::WallTime() || entry.number == first->number)) {
      continue;  // Its peer did not have that answer.
    }
    const bool takes_place = !entry.is_fallback && escalates(&entry) &&
                             !entry.progress()->tried.empty() && alert.is_covered(entry.version);
    if ((is_own || takes_place) && record.is_this_episode(entry.version) &&
        alert.is_severity_covered(entry.version) &&
        entry.version.is_quiet != alert.routing.is_urgent &&
        (closure == nullptr || entry.version.reported >= closure->version.reported))
      chain.pages.push_back(&entry);
  }
  const auto is_own = [&](const PageEntry* entry) {
    return entry->policy == policy && !entry->is_fallback && alert.is_covered(entry->version);
  };
  if (std::ranges::any_of(chain.pages, is_own))
    std::erase_if(chain.pages, [&](const PageEntry* entry) { return entry->policy != policy; });
  chain.own = latest_page(chain.pages, false);
  chain.of_fallback = latest_page(chain.pages, true);
  const bool falls_back = chain.of_fallback != nullptr &&
                          (chain.own == nullptr || chain.own->number < chain.of_fallback->number);
  chain.last = falls_back ? chain.of_fallback : chain.own;
}

// Returns what rings the step after that of the chain's last page, or after step 1 without one.
PageNeed next_step_of(const AlertCase& alert, const Chain& chain) {
  const Progress* page = progress_in(chain.last);
  if (page == nullptr) return chain.round;
  PageNeed need = chain.part_of(*chain.last);
  need.step = page->steps;
  if (need.is_handover && !has_step(alert, need)) {
    need = chain.round;
    need.step = chain.last->next_step;
  }
  if (!has_step(alert, need))
    need = chain.has_fallback(alert) ? chain.fallback_part() : chain.round;
  remember_tried(*page, need);
  return need;
}

// Rule 4: escalating rings the next step, and passing on puts the named steps before the chain.
PageNeed as_asked(const AlertCase& alert, const Chain& chain, const Answer& given) {
  PageNeed need = given.kind == Answer::Kind::kEscalate ? next_step_of(alert, chain) : chain.round;
  if (!given.target.empty()) {
    const std::optional<oncall::Policy>& policy = alert.around.policy(need.policy);
    if (need.is_fallback) need.step = policy ? static_cast<std::uint32_t>(policy->steps.size()) : 0;
    if (!need.is_handover) need.next_step = need.step;
    need.target = given.target;
    need.step = 0;
    need.is_handover = true;
    need.is_fallback = false;
  }
  need.is_requested = true;
  return need;
}

bool asks_for_page(const Answer& given) {
  return given.kind == Answer::Kind::kEscalate || !given.target.empty();
}

// Whoever has been passed the alert stays before the chain, until their steps have run out or they
// have gone away.
PageNeed first_part_of(const AlertCase& alert, const Chain& chain) {
  const auto latest = std::ranges::find_last_if(alert.record.pages, [&](const PageEntry& entry) {
    return entry.policy == chain.round.policy && alert.record.is_this_episode(entry.version);
  });
  if (latest.empty() || latest.front().handed_to.empty() ||
      !alert.around.has_someone_present(latest.front().handed_to))
    return chain.round;
  PageNeed need = chain.part_of(latest.front());
  need.next_step = 0;
  return need;
}

// An answer that has ended, or that asks for a page, sets the pages so far aside. A late answer to
// an earlier firing or severity does not.
const RecordedAnswer* answer_to_obey(const AlertCase& alert, const Chain& chain,
                                     const Standing& standing) {
  if (standing.deciding != nullptr) return standing.deciding;
  const RecordedAnswer* outdated = standing.unspent();
  const bool is_late =
      outdated != nullptr && chain.last != nullptr &&
      (alert.record.is_this_firing(chain.last->version) || outdated->number < chain.last->number);
  return is_late ? nullptr : outdated;
}

}  // namespace

PageNeed Chain::part_of(const PageEntry& entry) const {
  PageNeed need = entry.is_fallback && !fallback.empty() ? fallback_part() : round;
  if (entry.handed_to.empty()) return need;
  need.target = entry.handed_to;
  need.is_fallback = false;
  need.is_handover = true;
  need.next_step = entry.next_step;
  return need;
}

PageNeed Chain::fallback_part() const {
  PageNeed need = round;
  need.target = fallback;
  need.is_fallback = true;
  return need;
}

Chain chain_of(const AlertCase& alert, const std::string& policy, const Standing& standing) {
  const AlertRecord& record = alert.record;
  Chain chain;
  chain.round = {.target = policy, .policy = policy, .is_quiet = !alert.routing.is_urgent};
  if (alert.routing.fallback != policy && !crdt::injected(crdt::Bug::kUnansweredPageIsFinal))
    chain.fallback = alert.routing.fallback;
  if (policy.empty() && chain.has_fallback(alert)) chain.round = chain.fallback_part();
  find_pages(alert, standing, chain);
  const RecordedAnswer* obeyed = answer_to_obey(alert, chain, standing);
  // An acknowledgement holds again if the members that have joined its key recover.
  const bool spends =
      obeyed != nullptr && (obeyed == standing.deciding || record.pattern().joined.empty());
  chain.round.follows = spends ? standing.latest->given.at : standing.spent_until;
  chain.first = first_part_of(alert, chain);
  chain.first.begins_again = record.overruled_closure() != nullptr;
  if (obeyed == nullptr) {
    const auto began = std::ranges::find(record.answers, standing.spent_until,
                                         [](const RecordedAnswer& one) { return one.given.at; });
    if (began == record.answers.end() || chain.last == nullptr) return chain;
    if (asks_for_page(began->given) && alert.is_covered(began->version))
      chain.asked = &began->given;
    chain.began = &*began;
    return chain;
  }
  if (obeyed == standing.deciding && asks_for_page(obeyed->given)) {
    chain.asked = &obeyed->given;
    chain.first = as_asked(alert, chain, obeyed->given);
  }
  chain.first.begins_again |= obeyed == standing.deciding && record.is_this_firing(obeyed->version);
  chain.first.also = former_holder(alert, *obeyed);
  chain.pages.clear();
  chain.last = chain.own = chain.of_fallback = nullptr;
  return chain;
}

bool has_step(const AlertCase& alert, const PageNeed& need) {
  const std::optional<oncall::Policy>& policy = alert.around.policy(need.target);
  return policy && need.step < policy->steps.size();
}

void remember_tried(const Progress& page, PageNeed& need) {
  if (page.tried_from > 0) return;
  for (Tried& some : need.earlier.emplace(EarlierPages{page.tried}).tried) some.since = {};
}

const Progress* progress_in(const PageEntry* entry) {
  return entry == nullptr ? nullptr : entry->progress();
}

bool escalates(const PageEntry* entry) {
  return entry != nullptr && goes_on(*entry) && entry->progress()->is_running();
}

bool has_run_out(const PageEntry* entry) {
  const Progress* page = progress_in(entry);
  return page != nullptr && page->ran_out_at && !page->hold;
}

bool is_left_behind(const PageEntry& entry) {
  const Progress* page = entry.progress();
  return page != nullptr && page->is_waiting && !page->ran_out_at &&
         (entry.is_elsewhere || page->has_moved);
}

bool goes_on(const PageEntry& entry) {
  return entry.progress() != nullptr && entry.progress()->is_waiting && !is_left_behind(entry);
}

}  // namespace slack::alerts
