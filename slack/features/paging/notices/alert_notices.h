// Tells people, rooms and the announcements channel about alerts that ring nobody: those whose
// acknowledgement is half over, stale ones and unattended ones.
//
// Time is divided into periods. A recipient gets at most one notice of each kind in a period, which
// bundles all that is new. That bounds the messages of a storm without any agreement between peers.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "slack/features/paging/escalate/alert_pager.h"
#include "slack/features/paging/notices/digest_sorter.h"
#include "slack/runtime/feature/worker.h"

namespace slack::paging {

class AlertNotices final : public work::Ticker {
 public:
  AlertNotices(AlertWatch& watch, Outboxes& outboxes, const Turns& turns);

  // For AlertPager::on_survey.
  void surveyed(const Home& home, const std::vector<AssessedAlert>& firing);
  [[nodiscard]] std::optional<crdt::Instant> tick() override;

  [[nodiscard]] std::size_t stale_count() const;

 private:
  struct Surveyed {
    std::set<DigestTopic> topics;
    UnattendedSince unattended;
    std::size_t stale_count = 0;
  };

  void examine(const DigestTopic& topic);
  [[nodiscard]] std::optional<NoticeContent> compose(const DigestTopic& topic,
                                                     const WasTold& was_told) const;

  FeatureContext& context_;
  AlertWatch& watch_;
  Outboxes& outboxes_;
  const Turns& turns_;
  std::map<Home, Surveyed> homes_;
  std::map<DigestTopic, Digest> digests_;  // None is empty.
  work::Queue<DigestTopic> queue_;
};

}  // namespace slack::paging
