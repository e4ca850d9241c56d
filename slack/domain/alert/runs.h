// The pages that have been started for one alert, and the answers that count for it.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "slack/domain/alert/attention.h"

namespace slack::alerts {

// One page of the alert.
struct PageRun {
  const PageEntry* entry = nullptr;
  const Page* page = nullptr;  // Null if this peer does not have it.
  bool is_elsewhere = false;   // It is not in the incident that shows the alert now.

  // Further steps belong in the incident that shows the alert. A page that has run out has none,
  // and stays where it is, because it may still have messages to send.
  [[nodiscard]] bool goes_on() const {
    return page != nullptr && page->waiting() && (!is_elsewhere || page->exhausted);
  }
  [[nodiscard]] bool escalates() const { return goes_on() && page->escalating(); }
  // Release 0.3.0 has ended it for good. A peer of that release would also stop the next one.
  [[nodiscard]] bool had_ended() const {
    return entry->had_ended || (page != nullptr && page->is_stopped_for_good && !is_elsewhere);
  }
};

using PageRuns = std::vector<PageRun>;

struct AlertAnswer {
  Answer given;
  const Page* page = nullptr;  // Null if it is in the alert's record.
};

// Two peers can start a page for the same need. All peers that have both choose the same one. A
// peer that lacks the later page follows the one that it has, unless an answer lies between them.
// Returns nullptr if there is none.
[[nodiscard]] const PageRun* latest_run(const PageRuns& runs, bool fallback);

// Returns the time of the latest answer that `record` holds or that one of its pages has made void.
// A new answer counts only if it is dated later, even on a peer with a slow clock.
[[nodiscard]] crdt::WallTime last_answered_at(const AlertRecord& record);

// The arguments must outlive it. REQUIRES a firing alert.
class AlertRuns {
 public:
  AlertRuns(const AlertRecord& record, const Routing& routing, const Standing& standing,
            const Surroundings& around);

  // Those that cover the alert as it is now, by number.
  [[nodiscard]] const PageRuns& current() const { return runs_; }
  // After a change of the rules, the pages of a former policy stand in for a policy that has none.
  // An answer to them counts, and one that is paging people goes on to its end.
  [[nodiscard]] PageRuns runs_for(const std::string& policy) const;

  // Looks at the pages and the alert's record, and skips what a later page has made void.
  [[nodiscard]] std::optional<AlertAnswer> latest_answer(const PageRuns& runs) const;
  // Returns the latest answer to an earlier firing, if it is a snooze.
  [[nodiscard]] std::optional<AlertAnswer> earlier_snooze(const std::string& policy) const;
  // Returns the page of the previous firing if nobody answered it, or nullptr.
  [[nodiscard]] const Page* unanswered_firing(const std::string& policy) const;

 private:
  [[nodiscard]] bool is_current(const AlertVersion& version) const;

  const AlertRecord& record_;
  const Routing& routing_;
  const Standing& standing_;
  const Surroundings& around_;
  PageRuns runs_;
  PageRuns earlier_runs_;
};

}  // namespace slack::alerts
