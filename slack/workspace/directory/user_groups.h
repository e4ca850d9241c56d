// Keeps the members of a Slack user group, such as @oncall, equal to the people who are on call in
// the schedules that name it. Only the owner calls Slack.
#pragma once

#include <map>
#include <optional>
#include <string>

#include "slack/domain/oncall/names.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/worker.h"
#include "slack/runtime/work/queue.h"
#include "slack/workspace/feature/slack_services.h"

namespace slack::directory {

class UserGroups final : public work::Worker {
 public:
  explicit UserGroups(FeatureContext& context);

  // A schedule, or its overrides and its latest handoff.
  [[nodiscard]] work::Prefixes follows() const override {
    return {oncall::kScheduleEntries, documents::kSchedule.prefix};
  }
  bool changed(const work::Change& change) override;
  [[nodiscard]] std::optional<crdt::Instant> tick() override;
  // It scans the schedules after a restart.
  [[nodiscard]] std::optional<std::uint64_t> oldest_row() const override { return std::nullopt; }

 private:
  struct Update {
    std::string group;    // An id or a handle.
    std::string members;  // Separated by commas.
    std::string installation;
    std::string team{};  // Set if the installation is that of an organization.
  };

  void examine(const std::string& group);
  void find_id(const Update& update);
  void set_members(const Update& update, const std::string& id);
  void finish(const Update& update, const ApiOutcome& outcome);

  FeatureContext& context_;
  work::KeyScan scan_{oncall::kScheduleEntries};
  work::Queue<std::string, work::Attempts> queue_;  // By group.
  std::map<std::string, std::string> groups_;       // By schedule.
};

}  // namespace slack::directory
