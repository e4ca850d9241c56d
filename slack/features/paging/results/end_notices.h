// Tells people that an alert which woke them has ended. In Slack, the page's own message says so.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "slack/features/paging/pages/alert_watch.h"
#include "slack/features/paging/results/missed_notices.h"
#include "slack/features/paging/send/outboxes.h"
#include "slack/runtime/feature/worker.h"
#include "slack/runtime/work/queue.h"

namespace slack::paging {

class EndNotices final : public work::Ticker {
 public:
  EndNotices(AlertWatch& watch, Outboxes& outboxes)
      : watch_(watch),
        context_(watch.context()),
        outboxes_(outboxes),
        gone_(context_, {.items_per_pass = 32, .rests = true}) {}

  // See AlertPager::on_survey.
  void surveyed(const Home& home, const std::vector<AssessedAlert>& firing);
  [[nodiscard]] std::optional<crdt::Instant> tick() override;

 private:
  struct EndedAlert {
    std::string id;
    std::string title;  // Both are markup.
    std::string line;
  };

  // The alerts that woke one person, and ended in one period of the clock.
  struct Bundle {
    crdt::Instant due;
    std::vector<EndedAlert> named{};
    std::size_t count = 0;
    std::uint64_t paged_together = 0;  // The most alerts that one of their pages had.
    MissedNotice missed{};             // Those that could not wake the person.
  };

  void tell(crdt::WallTime period, const std::string& user, const Bundle& bundle);
  void examine(const std::string& key);

  AlertWatch& watch_;
  FeatureContext& context_;
  Outboxes& outboxes_;
  std::map<Home, std::set<std::string>> paged_;  // Keys of the firing alerts that have pages.
  work::Queue<std::string> gone_;
  std::map<std::pair<crdt::WallTime, std::string>, Bundle> bundles_;  // By period and person.
  bool has_started_ = false;
};

}  // namespace slack::paging
