#include "slack/domain/alert/decide/chain.h"

#include <algorithm>
#include <utility>

#include "slack/domain/alert/decide/resume.h"

namespace slack::alerts {
namespace {

void hand_over(PageNeed& need, const std::string& target, std::uint32_t next_step) {
  need.target = target;
  need.is_handover = true;
  need.next_step = next_step;
}

// Chooses where the page after an answer to this firing begins. `last` may be null.
void obey_answer(const AlertCase& alert, const Answer& given, const PageEntry* last,
                 PageNeed& need) {
  const bool goes_further = given.kind == Answer::Kind::kEscalate;
  const bool was_handed_over = last != nullptr && !last->handed_to.empty();
  const Progress* progress = progress_in(last);
  std::uint32_t next = progress == nullptr ? 0 : progress->steps;
  if (was_handed_over) next = last->next_step;
  const std::optional<oncall::Policy>& policy = alert.around.policy(need.policy);
  const bool has_step = policy && next < policy->steps.size();
  need.is_requested = goes_further || !given.target.empty();
  if (goes_further && progress != nullptr) remember_tried(*progress, need);
  if (!given.target.empty()) {
    hand_over(need, given.target, goes_further && has_step ? next : 0);
  } else if (goes_further && has_step) {
    need.step = next;
  } else if (goes_further && !alert.safeguards().fallback.empty()) {
    hand_over(need, alert.safeguards().fallback, 0);
  } else if (!goes_further && was_handed_over) {
    hand_over(need, last->handed_to, next);
  }
}

}  // namespace

bool Chain::is_running() const { return std::ranges::any_of(pages, escalates); }

Chain chain_of(const AlertCase& alert, const std::string& policy) {
  Chain chain{.pages = {},
              .next = {.target = policy, .policy = policy, .is_quiet = !alert.routing.is_urgent}};
  for (const PageEntry& entry : alert.record.pages) {
    if (!alert.is_covered(entry.version)) continue;
    chain.pages.push_back(&entry);
    chain.has_own_page |= entry.policy == policy && !entry.is_fallback;
  }
  std::erase_if(chain.pages, [&](const PageEntry* entry) {
    return entry->policy != policy &&
           (chain.has_own_page || alert.routing.policies.contains(entry->policy) ||
            entry->is_fallback || !escalates(entry) || entry->progress()->tried.empty());
  });
  for (const PageEntry* entry : chain.pages)
    chain.next.follows = std::max(chain.next.follows, entry->follows);
  chain.next.begins_again = chain.pages.empty() && alert.record.overruled_closure() != nullptr;
  return chain;
}

bool has_followed(const AlertCase& alert, const Chain& chain, const RecordedAnswer& answer) {
  // A fall in severity does not hand a running page back to the acknowledgement before the rise.
  const auto is_beyond = [&](const PageEntry* entry) {
    return escalates(entry) && entry->version.reported > answer.version.reported &&
           !covers_severity(
               answer.version,
               {.severity = entry->version.severity, .is_urgent = !entry->version.is_quiet},
               alert.around.config.settings);
  };
  return chain.next.follows >= answer.given.at ||
         (answer.acknowledges() && std::ranges::any_of(chain.pages, is_beyond));
}

Chain chain_after(const AlertCase& alert, Chain chain, const RecordedAnswer& answer) {
  const bool is_current = alert.record.is_this_firing(answer.version);
  if (!is_current && !answer.given.mutes() && !answer.acknowledges()) return chain;
  const PageEntries earlier = std::exchange(chain.pages, {});
  chain.next.follows = answer.given.at;
  chain.next.begins_again |= is_current || !earlier.empty();
  if (is_current) obey_answer(alert, answer.given, latest_page(earlier, false), chain.next);
  return chain;
}

bool is_requested(const AlertCase& alert, const Chain& chain) {
  const RecordedAnswer* answer = alert.record.latest_answer();
  const std::optional<Omission>& omission = alert.record.omission;
  if (answer == nullptr || (omission && answer->given.at < omission->at)) return false;
  const bool asks = answer->given.kind == Answer::Kind::kEscalate || !answer->given.target.empty();
  return chain.next.is_requested || (asks && chain.is_running());
}

const PageEntry* Round::own_fallback() const {
  const bool is_later = fallback != nullptr && (own == nullptr || own->number < fallback->number);
  return is_later ? fallback : nullptr;
}

Round round_of(const AlertCase& alert, const Chain& chain) {
  Round round{latest_page(chain.pages, false), latest_page(chain.pages, true), chain.next};
  PageNeed& next = round.next;
  // The record keeps one closure, so the pages after it must show which answers it has ended.
  for (const RecordedAnswer& answer : alert.record.answers) {
    if (next.begins_again && answer.acknowledges() &&
        answer.version.reported > alert.record.end.at &&
        !alert.record.is_this_firing(answer.version))
      next.follows = std::max(next.follows, answer.given.at);
  }
  if (round.own == nullptr || round.own->handed_to.empty()) return round;
  const Progress* page = round.own->progress();
  round.is_handed_back = page != nullptr && page->ran_out_at;
  if (!round.is_handed_back) {
    hand_over(next, round.own->handed_to, round.own->next_step);
    return round;
  }
  next.step = std::exchange(round.own, nullptr)->next_step;
  next.is_requested = true;
  if (next.step > 0) remember_tried(*page, next);
  return round;
}

}  // namespace slack::alerts
