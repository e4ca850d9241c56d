// Creates the tickets that people have asked for. See docs/design/tickets.md.
//
// Each request is a message in an outbox. One delivery looks for the ticket, records an attempt,
// waits until the other peers have that, and creates the ticket.
#pragma once

#include <chrono>
#include <list>
#include <memory>
#include <optional>
#include <string_view>

#include "slack/features/tickets/client.h"
#include "slack/features/tickets/task_store.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/worker.h"
#include "slack/runtime/work/outbox.h"

namespace slack::tickets {

inline constexpr std::size_t kTicketsWaitingMax = 1'000;  // Further requests wait in the store.
inline constexpr int kFindPagesMax = 20;
// A tracker is assumed to execute a request within this time, or never.
inline constexpr std::chrono::seconds kAttemptSettles{60};

class Creator final : public work::Worker {
 public:
  explicit Creator(FeatureContext& context);

  // Ignores a request that it has, and all requests while the outbox is full.
  void add(const TaskName& name, const incident::TicketRequest& request);
  [[nodiscard]] work::Outbox& outbox() { return outbox_; }
  [[nodiscard]] std::size_t waiting() const { return outbox_.deliveries().size(); }
  // Whether the outbox has not been empty for this time.
  [[nodiscard]] bool has_waited(std::chrono::seconds time) const {
    return waiting() > 0 && context_.now().steady >= busy_since_ + time;
  }

  [[nodiscard]] work::Prefixes follows() const override { return {documents::kTicketReceipts}; }
  bool changed(const work::Change& change) override {
    outbox_.receipt_stored(change.key);
    return true;
  }
  [[nodiscard]] std::optional<crdt::Instant> tick() override;
  // The index lists the waiting requests, and they are added again after a restart.
  [[nodiscard]] std::optional<std::uint64_t> oldest_row() const override { return std::nullopt; }

 private:
  class Message;
  struct Job;
  struct Run;
  using RunPtr = std::shared_ptr<Run>;

  // A run whose attempt is on its way to the other peers.
  struct Held {
    RunPtr run;
    std::uint64_t row;
    crdt::Instant until;
  };

  [[nodiscard]] work::Attempt start(const std::shared_ptr<Job>& job,
                                    work::Message::OnAnswer on_answer);
  void look(const RunPtr& run, int page);
  void on_listed(const RunPtr& run, int page, const TrackerAnswer& answer);
  void find_project(const RunPtr& run);
  void announce(const RunPtr& run);
  void create(const RunPtr& run);
  void on_created(const RunPtr& run, const TrackerAnswer& answer);

  // Ends the run and returns false, unless the task still needs the ticket, its text may leave, and
  // its attempts are those that the run knows.
  [[nodiscard]] bool may_go_on(const RunPtr& run);
  void close_attempt(const RunPtr& run);
  void finish(const RunPtr& run, const incident::TicketLink& link);
  void refuse(const RunPtr& run, const std::string& reason);
  void fail(const RunPtr& run, const TrackerAnswer& answer);
  void ask(const RunPtr& run, const RequestTemplate& request, OnTrackerAnswer on_answer);

  FeatureContext& context_;
  work::Outbox outbox_;
  std::list<Held> held_;
  crdt::Instant busy_since_;
};

}  // namespace slack::tickets
