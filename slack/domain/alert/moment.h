// The surroundings of alerts at one moment. Each part is read once, when it is first needed.
#pragma once

#include <map>
#include <string>
#include <utility>
#include <vector>

#include "slack/domain/alert/collect.h"
#include "slack/domain/alert/decide/attention.h"
#include "slack/domain/oncall/setup.h"

namespace slack::alerts {

// Stored times that were in the future, with the time at which this peer first saw each.
using FutureTimes = std::map<crdt::WallTime, crdt::WallTime>;

// The arguments must outlive it.
class Moment {
 public:
  Moment(FeatureContext& context, const AlertConfig& config, FutureTimes& future_times);
  Moment(const Moment&) = delete;
  Moment& operator=(const Moment&) = delete;

  [[nodiscard]] const Surroundings& around() const { return around_; }
  [[nodiscard]] const IncidentFacts& incident(const std::string& name) const {
    return incidents_(name);
  }
  [[nodiscard]] const IncidentLookup& incidents() const { return incidents_; }
  [[nodiscard]] oncall::OnCallSetup& setup() { return setup_; }
  Collected collect(AlertRecord& record) const {
    return alerts::collect(record, incidents_, around_.config, around_.now);
  }
  // These REQUIRE the record's details. The first two call collect() on their copy.
  [[nodiscard]] Assessment assess(const AlertRecord& record) const;
  [[nodiscard]] Assessment assess(AlertRecord record, const Routing& routing) const;
  [[nodiscard]] Assessment assess_collected(const AlertRecord& record,
                                            const Routing& routing) const;

 private:
  // When each person last worked on one incident.
  struct Work {
    crdt::WallTime read_from = crdt::WallTime::max();
    std::map<std::string, crdt::WallTime> latest{};
  };

  [[nodiscard]] bool has_unsent_message(const Page& page) const;
  crdt::WallTime worked_at(const std::string& incident, const std::string& user,
                           crdt::WallTime since);
  std::optional<crdt::WallTime> absence_start_of(const std::string& user);
  const std::optional<oncall::Policy>& policy_of(const std::string& target);
  const Reach& reach_of(const std::string& target);
  crdt::WallTime opening_of(const oncall::Hours& hours);

  FeatureContext& context_;
  IncidentLookup incidents_;
  mutable oncall::OnCallSetup setup_;  // Reading fills its caches.
  oncall::Maintenance maintenance_;
  std::map<std::string, std::optional<oncall::Policy>> policies_;
  std::map<std::string, Reach> reaches_;
  std::vector<std::pair<const oncall::Hours*, crdt::WallTime>> openings_;
  std::map<Home, Work> work_;
  Surroundings around_;
};

}  // namespace slack::alerts
