// Turns the deliveries of a group of alerts into firings and resolutions.
#pragma once

#include "slack/features/alerts/show/placement.h"
#include "slack/features/alerts/store/report_writer.h"

namespace slack::alerts {

// Each source and each sender has groups of its own. A firing that another of the sender's groups
// takes over keeps the key from its first.
[[nodiscard]] std::string grouped_record_key(std::string_view actor, std::string_view token,
                                             const Payload& payload, const Alert& alert);

// Takes a delivery of Alertmanager or Grafana, in parts between which the peer can do other work.
// After an error, some of it may be stored. Repeating the delivery completes the rest.
class GroupReceiver {
 public:
  static constexpr std::size_t kAlertsAtOnceMax = 1000;  // As many as share a page.
  // Of a larger delivery. A part must not write more of the log than paging reads in one turn.
  static constexpr std::size_t kAlertsPerPart = 200;

  explicit GroupReceiver(Payload payload) : payload_(std::move(payload)) {}

  // Returns the receipt after the last part. REQUIRES the same sender each time.
  [[nodiscard]] crdt::Result<std::optional<Receipt>> next_part(const Intake& intake);

 private:
  enum class Stage { kCompare, kSort, kStore, kDone };

  [[nodiscard]] crdt::Result<void> compare(const Intake& intake);
  [[nodiscard]] crdt::Result<void> sort(const Intake& intake, ReportWriter& writer);
  [[nodiscard]] crdt::Result<void> sort_alert(const Intake& intake, ReportWriter& writer,
                                              Alert alert);
  [[nodiscard]] crdt::Result<void> store(const Intake& intake, ReportWriter& writer);
  [[nodiscard]] crdt::Result<void> store_in_first_group(const Intake& intake, AlertRecord record,
                                                        const Alert& alert, const Alert& shown);
  [[nodiscard]] crdt::Result<AlertRecord> take_record(const Intake& intake, const Alert& alert);

  Stage stage_ = Stage::kCompare;
  Payload payload_;  // After kCompare, only the alerts for the group's incident, as it shows them.
  std::size_t part_size_ =
      payload_.alerts.size() > kAlertsAtOnceMax ? kAlertsPerPart : kAlertsAtOnceMax;
  std::vector<Alert> reported_;  // Those alerts, as they were sent.
  std::vector<Alert> unsorted_;
  std::size_t next_ = 0;                       // The position within the stage.
  std::map<std::string, AlertRecord> loaded_;  // Those that this part has read, by key.
  ReportFacts facts_;
  Placed placed_;
  Receipt apart_;  // Of what does not go to the group's incident.
};

}  // namespace slack::alerts
