// Tells people when their shift begins and ends, and when someone with turns in their schedule has
// left.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "slack/domain/oncall/setup.h"
#include "slack/features/paging/pages/alert_watch.h"
#include "slack/features/paging/send/outboxes.h"
#include "slack/runtime/feature/worker.h"
#include "slack/runtime/work/queue.h"

namespace slack::paging {

// The latest change of the people on call that a peer has noticed.
struct Handoff {
  std::uint64_t number = 0;  // The first is only the start of the record, and is not announced.
  crdt::WallTime at{};
  std::string from{};  // Both are results of join_names().
  std::string to{};

  static auto fields(auto& self) { return std::tie(self.number, self.at, self.from, self.to); }
};

class Handoffs final : public work::Worker {
 public:
  Handoffs(AlertWatch& watch, Outboxes& outboxes);

  [[nodiscard]] work::Prefixes follows() const override;
  bool changed(const work::Change& change) override;
  [[nodiscard]] std::optional<crdt::Instant> tick() override;
  // After a start, it reads all schedules.
  [[nodiscard]] std::optional<std::uint64_t> oldest_row() const override { return std::nullopt; }

 private:
  void schedule_changed(const std::string& name) { queue_.wait_until(name, context_.now().steady); }
  // For a change that may have deactivated or reactivated the user.
  void person_changed(const std::string& user);
  void examine(const std::string& name);
  // Tells those for whom the handoff still holds, now that `on_call` are on call.
  void announce_handoff(OnCallSetup& setup, const std::string& name, const Schedule& schedule,
                        const Handoff& handoff, const std::set<std::string>& on_call);

  // `stored` is the document at schedule_key().
  void announce_leavers(OnCallSetup& setup, const std::string& name, const Schedule& schedule,
                        const crdt::Document& stored);

  FeatureContext& context_;
  AlertWatch& watch_;
  Outboxes& outboxes_;
  work::KeyScan scan_;
  work::Queue<std::string> queue_;
  std::map<std::string, std::set<std::string>> schedules_;  // That name or have named each user.
  // The number of the latest handoff, by schedule and user. It replaces their unsent messages.
  std::map<std::pair<std::string, std::string>, std::uint64_t> announced_;
};

}  // namespace slack::paging
