// Works out the on-call report: each person's hours, pages and time in incidents.
#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "slack/domain/alert/access.h"
#include "slack/domain/oncall/setup.h"
#include "slack/domain/oncall/workload.h"
#include "slack/runtime/work/steps.h"

namespace slack::alerts {

struct WorkloadRow {
  using Duration = crdt::WallClock::duration;

  std::string person;
  oncall::WorkloadLabel label;
  std::set<std::string> schedules;
  Duration on_call{};
  Duration at_night{};
  Duration on_weekends{};
  Duration at_night_or_on_weekends{};
  std::size_t pages = 0;
  std::size_t pages_at_night = 0;
  Duration in_incidents{};
};

class WorkloadTable {
 public:
  // It counts the pages and incidents that the caller may see. With the name of a schedule, it has
  // only the people and the hours of that one. `setup` must outlive it.
  WorkloadTable(FeatureContext& context, oncall::OnCallSetup& setup, const Caller& caller,
                oncall::Interval range, std::string schedule = "");
  WorkloadTable(const WorkloadTable&) = delete;
  WorkloadTable& operator=(const WorkloadTable&) = delete;

  void add_steps(work::Steps& steps);

  std::vector<WorkloadRow> rows;  // In the order of the people's ids.
  bool lacks_schedule = false;

 private:
  struct Facts {
    std::optional<oncall::WorkloadLabel> label{};
    std::string zone_of_schedule{};
    std::set<std::string> schedules{};
    std::vector<oncall::Interval> shifts{};
    std::vector<oncall::Interval> stints{};
    std::vector<crdt::WallTime> pages{};
  };

  struct LocalTimes {
    std::vector<oncall::Interval> nights;
    std::vector<oncall::Interval> weekends;
    std::vector<oncall::Interval> either;
  };

  [[nodiscard]] std::set<std::string> schedule_names();
  void add_shifts(const std::string& name);
  void add_record(const std::string& key, bool has_label);
  void add_row(const std::string& person);
  [[nodiscard]] const LocalTimes& times_in(const std::string& zone);

  FeatureContext& context_;
  oncall::OnCallSetup& setup_;
  AlertAccess access_;
  oncall::Interval range_;
  std::string schedule_;
  std::map<std::string, Facts> people_;
  std::map<std::string, LocalTimes> zones_;
};

}  // namespace slack::alerts
