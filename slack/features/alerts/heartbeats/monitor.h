// Raises an alert for each heartbeat that is missing, and resolves it after the next beat.
//
// Every peer watches every heartbeat. The peers only take turns to avoid needless writes.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>

#include "slack/features/alerts/front/intake_setup.h"
#include "slack/features/alerts/heartbeats/cut_off_page.h"
#include "slack/features/alerts/heartbeats/heartbeat.h"
#include "slack/runtime/feature/worker.h"
#include "slack/runtime/work/queue.h"

namespace slack::alerts {

class HeartbeatMonitor final : public work::Worker {
 public:
  explicit HeartbeatMonitor(IntakeSetup& setup);

  [[nodiscard]] work::Prefixes follows() const override;
  bool changed(const work::Change& change) override;
  [[nodiscard]] std::optional<crdt::Instant> tick() override;
  // The first tick examines every heartbeat.
  [[nodiscard]] std::optional<std::uint64_t> oldest_row() const override { return std::nullopt; }

  // For a change to an incident, which may have closed the alert of a missing heartbeat.
  void incident_changed() {
    for (const std::string& name : missing_) examine_soon(name);
  }
  [[nodiscard]] std::size_t missing_count() const { return missing_.size(); }
  [[nodiscard]] CutOffPage& cut_off_page() { return cut_off_page_; }

 private:
  // When this peer first saw the present beat and declaration.
  struct Watch {
    crdt::WallTime beat;
    crdt::WallTime declared_at;
    std::optional<crdt::Instant> since{};
    std::optional<crdt::Instant> wrong_since{};  // Since when the alert has been out of date.
    std::string preface{};   // The CutOffPage::text() that this peer has given the alert.
    bool is_raised = false;  // This peer has reported the alert for this beat.
  };

  void examine_soon(const std::string& name) { queue_.wait_until(name, context_.now().steady); }
  void examine(const std::string& name);
  [[nodiscard]] bool shares_page(const std::string& name, const HeartbeatState& state);
  void update_description(const std::string& name, const HeartbeatState& state);
  void add_job_output(const std::string& name, const HeartbeatState& state);
  // Returns whether the event is stored.
  bool report(const AlertConfig& config, const std::string& service, const AlertEvent& event);
  [[nodiscard]] bool is_missing(const std::string& name, const HeartbeatState& state);
  [[nodiscard]] bool is_due_again(const AlertEvent& event, const std::string& service,
                                  const AlertRecord& alert);
  // Returns the end of the latest time in which no peer took beats, if that is known.
  [[nodiscard]] std::optional<crdt::WallTime> came_back_at() const;
  [[nodiscard]] AlertEvent missing_event(const std::string& name,
                                         const HeartbeatState& state) const;
  [[nodiscard]] AlertEvent event_to_raise(const std::string& name, const HeartbeatState& state,
                                          const AlertRecord& alert) const;

  IntakeSetup& setup_;
  FeatureContext& context_;
  work::Queue<std::string, Watch> queue_;
  std::optional<crdt::Instant> started_;
  crdt::WallTime started_at_;
  std::set<std::string> missing_;
  CutOffPage cut_off_page_{context_};
};

}  // namespace slack::alerts
