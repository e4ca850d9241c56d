// Notices that a person's duties have changed, whatever the cause, and that one has no cover.
//
// It compares the duties with what the person was last told (see duty_record.h), and stores the
// difference as news. Each peer waits longer than the one before it, and so normally finds nothing.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>

#include "slack/domain/oncall/references.h"
#include "slack/features/paging/notices/duty_record.h"
#include "slack/features/paging/notices/schedule_ends.h"
#include "slack/features/paging/send/outboxes.h"
#include "slack/runtime/feature/worker.h"
#include "slack/runtime/work/queue.h"

namespace slack::paging {

class DutyWatch final : public work::Worker {
 public:
  DutyWatch(FeatureContext& context, Outboxes& outboxes);

  [[nodiscard]] work::Prefixes follows() const override;
  bool changed(const work::Change& change) override;
  [[nodiscard]] std::optional<crdt::Instant> tick() override;
  // After a start, it reads all schedules, policies and records.
  [[nodiscard]] std::optional<std::uint64_t> oldest_row() const override { return std::nullopt; }

 private:
  // What a schedule or a policy had when it was last read.
  struct Entry {
    std::map<std::string, std::uint32_t> steps{};  // By person. Zero in a schedule.
    std::set<EntryId> uses{};  // A policy's teams, and the schedules whose backup it notifies.
  };

  // What the people who are examined at about the same time share.
  struct Batch {
    explicit Batch(FeatureContext& context) : setup(context) {}

    OnCallSetup setup;
    crdt::WallTime now = std::chrono::floor<std::chrono::seconds>(setup.peer().now);
    std::map<EntryId, Duties> duties;
  };

  void entry_changed(const EntryId& id);
  void person_changed(const std::string& name);
  void examine_later(const std::string& user, crdt::WallClock::duration delay);
  void read_entry(const EntryId& id, bool has_changed);
  [[nodiscard]] Duties duties_in_batch(Batch& batch, const std::string& user);
  void examine(Batch& batch, const std::string& user);
  void send(const std::string& user);

  FeatureContext& context_;
  Outboxes& outboxes_;
  work::KeyScan schedule_scan_;
  work::KeyScan policy_scan_;
  work::KeyScan record_scan_;
  work::Queue<EntryId, bool> unread_;  // The state says whether it has changed since the start.
  work::Queue<std::string> people_;
  work::Queue<std::string> unsent_;
  ScheduleEnds ends_;
  std::map<EntryId, Entry> entries_;
  std::map<std::string, std::set<EntryId>> entries_of_;  // By person.
  // Whom a change has concerned since the first record was stored. Anyone else without a record has
  // had their duties since the cluster's first setup, or since before an upgrade.
  std::set<std::string> concerned_;
  bool has_records_ = false;
  std::optional<Batch> batch_;
};

}  // namespace slack::paging
