// Asks the tracker whether the tickets of open tasks are closed, and finishes those tasks.
//
// The peers take turns by their rank. A round that reaches the tracker is recorded in the ledger's
// document, which postpones the turns of the other peers.
#pragma once

#include <chrono>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <tuple>
#include <vector>

#include "slack/features/tickets/client.h"
#include "slack/features/tickets/index.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/worker.h"
#include "slack/runtime/hooks/finding.h"

namespace slack::tickets {

inline constexpr std::chrono::seconds kRoundEvery{60};
inline constexpr std::size_t kTasksPerRound = 10;
inline constexpr std::size_t kMissingListedMax = 10;

// What the rounds so far have found in one tracker.
struct PollStatus {
  std::string tracker;  // See Connection::identity().
  std::uint64_t rounds = 0;
  std::string cursor;                            // The index row of the task that was polled last.
  std::string error;                             // Of the last round.
  std::uint64_t failed_rounds = 0;               // In a row.
  std::map<std::string, std::string> missing{};  // The names of tickets, by index row.

  static auto fields(auto& self) {
    return std::tie(self.tracker, self.rounds, self.cursor, self.error, self.failed_rounds,
                    self.missing);
  }
};

class Poller final : public work::Worker {
 public:
  Poller(FeatureContext& context, TicketIndex& index) : context_(context), index_(index) {}

  // Call it when there may be a ticket to watch.
  void wake();

  [[nodiscard]] work::Prefixes follows() const override { return {documents::kTickets.prefix}; }
  bool changed(const work::Change& change) override;
  [[nodiscard]] std::optional<crdt::Instant> tick() override;
  // The index lists the watched tickets.
  [[nodiscard]] std::optional<std::uint64_t> oldest_row() const override { return std::nullopt; }

  [[nodiscard]] Findings findings(const Connection& connection) const;

 private:
  struct Round {
    Connection connection;
    PollStatus status;
    std::deque<std::string> rows;
    // Of the first row's task: the tickets to read, and the states of those that have been read.
    std::vector<incident::TicketLink> links{};
    std::vector<TicketState> states{};
    std::string marker{};
    bool has_reached = false;
  };

  [[nodiscard]] PollStatus stored_status(const Connection& connection) const;
  [[nodiscard]] std::deque<std::string> next_rows(const PollStatus& status) const;
  void poll_task(Round& round);
  void poll_link(Round& round);
  void on_read(Round& round, const TrackerAnswer& answer);
  [[nodiscard]] TicketState follow_link(Round& round, const nlohmann::json& ticket);
  void stop_round(Round& round, const TrackerAnswer& answer);
  void conclude_task(Round& round);
  void end_round(Round& round, const std::string& error);

  FeatureContext& context_;
  TicketIndex& index_;
  std::optional<Round> round_;
  std::optional<crdt::Instant> idle_since_;  // Absent while there is nothing to watch.
  crdt::Instant check_at_;
  std::uint64_t rounds_seen_ = 0;
};

}  // namespace slack::tickets
