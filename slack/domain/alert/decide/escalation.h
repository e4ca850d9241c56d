// Decides which pages one policy of an unanswered alert needs: its rounds, and the fallback.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "slack/domain/alert/decide/alert_case.h"

namespace slack::alerts {

class Escalation {
 public:
  // `policy` is "" if the alert has none. After a change of the rules, a page of a former policy
  // that is paging people goes on to its end, in place of this policy's first.
  Escalation(AlertCase& alert, const std::string& policy);

  [[nodiscard]] bool has_own_page() const { return has_own_page_; }
  [[nodiscard]] bool is_running() const;
  // Whether a person has asked for the page that is due or running.
  [[nodiscard]] bool is_requested() const;
  // Whether a page has been started since the answer ended.
  [[nodiscard]] bool follows(const RecordedAnswer& answer) const;

  // Sets the pages so far aside, for an answer that has ended or that asks for a page.
  void begin_after(const RecordedAnswer& answer);
  // Adds the alert's attention, and the pages to keep and to start. Call it once.
  void run();

 private:
  [[nodiscard]] bool hold_for_maintenance(const PageEntry* last, const PageEntry* fallback);
  void keep_unsent_messages();
  void escalate(const PageEntry* last, const PageEntry* fallback);
  // Keeps the latest page, or asks for the next. Returns false if that leaves the alert unattended.
  bool follow(const PageEntry* last, PageNeed need, bool repeats);
  // Whether a page that has run out is to be followed by `need` now.
  [[nodiscard]] bool is_due_again(const PageEntry& last, PageNeed& need, bool repeats);
  void resume_earlier_firing(PageNeed& need) const;
  [[nodiscard]] std::optional<Silence> wait_before(const PageNeed& need);
  [[nodiscard]] std::optional<crdt::WallTime> repeat_time(const PageEntry* entry) const;
  [[nodiscard]] bool has_fallback() const;
  [[nodiscard]] bool has_finished_round(const PageEntry* last, const PageEntry* fallback) const;
  [[nodiscard]] bool has_told_someone(const PageEntry& entry) const;
  void keep(const PageEntry& entry, KeptPage::Use use = KeptPage::Use::kSteps,
            const std::optional<PageHold>& hold = {});
  void keep_moved_pages();

  AlertCase& alert_;
  const Surroundings& around_;
  std::vector<const PageEntry*> pages_;  // That cover the alert as it is now, by number.
  bool has_own_page_ = false;
  PageNeed need_;
};

}  // namespace slack::alerts
