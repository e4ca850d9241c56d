// The chain of one policy of an alert that nobody holds: its pages so far, and where it begins.
//
// A chain has up to three parts, and one page runs each: the steps of whoever the alert was passed
// on to, the policy's steps, and the fallback's.
#pragma once

#include <string>
#include <vector>

#include "slack/domain/alert/decide/hold.h"

namespace slack::alerts {

// `entry` may be null in these three.
[[nodiscard]] const Progress* progress_in(const PageEntry* entry);
// Whether it has further steps in the incident that shows the alert.
[[nodiscard]] bool escalates(const PageEntry* entry);
[[nodiscard]] bool has_run_out(const PageEntry* entry);
// Whether it can still be answered, but its further steps belong in another incident.
[[nodiscard]] bool is_left_behind(const PageEntry& entry);
// Whether it can still be answered, and is not left behind.
[[nodiscard]] bool goes_on(const PageEntry& entry);

struct Chain {
  // Since the latest answer, by number. The first ones can be from before a short pause.
  std::vector<const PageEntry*> pages{};
  // The latest of them: of all, of the fallback's, and of the others. Each may be null.
  const PageEntry* last = nullptr;
  const PageEntry* of_fallback = nullptr;
  const PageEntry* own = nullptr;
  PageNeed round{};        // Begins a round at step 1.
  PageNeed first{};        // Begins the chain, as the latest answer asks.
  std::string fallback{};  // See has_fallback().
  // The answer that has begun it, and the same if that escalates or passes it on. Each may be null.
  const RecordedAnswer* began = nullptr;
  const Answer* asked = nullptr;

  [[nodiscard]] bool is_running() const { return escalates(own) || escalates(of_fallback); }
  [[nodiscard]] bool has_fallback(const AlertCase& alert) const {
    return alert.around.falls_back(round.policy, fallback);
  }
  // Each returns what begins that part.
  [[nodiscard]] PageNeed part_of(const PageEntry& entry) const;
  [[nodiscard]] PageNeed fallback_part() const;
};

// `policy` is "" if the alert has none. After a change of the rules, a page of a former policy that
// is paging people goes on to its end, in place of this policy's first.
[[nodiscard]] Chain chain_of(const AlertCase& alert, const std::string& policy,
                             const Standing& standing);

// Whether one round of the target has the step.
[[nodiscard]] bool has_step(const AlertCase& alert, const PageNeed& need);

// The next page does not go back to these people.
void remember_tried(const Progress& page, PageNeed& need);

}  // namespace slack::alerts
