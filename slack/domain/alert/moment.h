// The surroundings of alerts at one moment. Each part is read once, when it is first needed.
#pragma once

#include <map>
#include <string>
#include <utility>
#include <vector>

#include "slack/domain/alert/attention.h"
#include "slack/domain/oncall/setup.h"

namespace slack::alerts {

// Stored times that were in the future, with the time at which this peer first saw each.
using FutureTimes = std::map<crdt::WallTime, crdt::WallTime>;

// Leaves document pointers valid. The arguments must outlive it.
class Moment {
 public:
  Moment(FeatureContext& context, const AlertConfig& config, FutureTimes& future_times);
  Moment(const Moment&) = delete;
  Moment& operator=(const Moment&) = delete;

  [[nodiscard]] const Surroundings& around() const { return around_; }
  [[nodiscard]] const IncidentFacts& incident(const std::string& name) const {
    return around_.incidents(name);
  }
  [[nodiscard]] oncall::OnCallSetup& setup() { return setup_; }
  // REQUIRES the record's details.
  [[nodiscard]] Assessment assess(const AlertRecord& record) const;

 private:
  const std::optional<oncall::Policy>& policy_of(const std::string& target);
  const Reach& reach_of(const std::string& target);
  crdt::WallTime opening_of(const oncall::Hours& hours);

  oncall::OnCallSetup setup_;
  oncall::Maintenance maintenance_;
  std::map<std::string, std::optional<oncall::Policy>> policies_;
  std::map<std::string, Reach> reaches_;
  std::vector<std::pair<const oncall::Hours*, crdt::WallTime>> openings_;
  Surroundings around_;
};

}  // namespace slack::alerts
