// Writes the entries that one chain needs as a file for `muster apply`.
#pragma once

#include <chrono>
#include <map>
#include <nlohmann/json.hpp>
#include <set>
#include <string>
#include <utility>

#include "slack/domain/oncall/setup.h"
#include "slack/domain/rehearsal/copy.h"

namespace slack::rehearsal {

class ChainFile {
 public:
  // It fills in the chain's `file`, `names` and `zone`. Both must outlive it.
  ChainFile(oncall::OnCallSetup& setup, oncall::Interval range, Chain& chain)
      : setup_(setup), range_(std::move(range)), chain_(chain) {}

  // `policy` is the result of OnCallSetup::policy_for(name).
  void add_policy(const std::string& name, const oncall::Policy& policy);
  // Returns the handle of a person or a PagerDuty service, or "" for "".
  std::string add_person(const std::string& id);
  // Writes the people. Returns the longest delay of their contacts.
  std::chrono::seconds finish();

  // The times at which someone in the file may begin or cease to be in a step.
  [[nodiscard]] const std::set<crdt::WallTime>& changes() const { return changes_; }

 private:
  [[nodiscard]] nlohmann::json targets_of(const oncall::PolicyStep& step);
  // Returns its present name.
  std::string add_schedule(const std::string& name);
  [[nodiscard]] nlohmann::json overrides_of(oncall::Schedule schedule);
  void rename_participants(nlohmann::json& value, bool names_people);
  [[nodiscard]] bool has_known_address(const oncall::Contact& contact);
  [[nodiscard]] nlohmann::json absences_of(const std::string& id);

  oncall::OnCallSetup& setup_;
  oncall::Interval range_;
  Chain& chain_;
  std::map<std::string, std::string> handles_;         // By id.
  std::map<std::string, oncall::Schedule> schedules_;  // By name.
  std::set<crdt::WallTime> changes_;
};

}  // namespace slack::rehearsal
