// Runs the pages of all incidents: begins their steps, and queues the messages that they owe.
//
// Every peer does this for every page, and all that it needs is in the incident's document. A step
// that two peers begin is the same step, so the peers only take turns to avoid needless writes.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <ranges>
#include <string>
#include <vector>

#include "slack/domain/oncall/setup.h"
#include "slack/features/paging/escalate/rechecks.h"
#include "slack/features/paging/escalate/request_pager.h"
#include "slack/features/paging/escalate/turns.h"
#include "slack/features/paging/pages/alert_watch.h"
#include "slack/features/paging/send/dispatcher.h"
#include "slack/features/paging/send/pushes.h"
#include "slack/runtime/feature/worker.h"
#include "slack/runtime/work/queue.h"

namespace slack::paging {

class Escalator final : public work::Worker {
 public:
  Escalator(PageStore& store, AlertWatch& watch, Dispatcher& dispatcher, const Turns& turns);

  [[nodiscard]] work::Prefixes follows() const override;
  bool changed(const work::Change& change) override;
  [[nodiscard]] std::optional<crdt::Instant> tick() override;
  [[nodiscard]] std::optional<std::uint64_t> oldest_row() const override {
    return queue_.oldest_row();
  }

  // Those that may have a page that is waiting.
  [[nodiscard]] auto incidents() const { return std::views::keys(queue_.items()); }

  // Called in each examination of an incident or a service.
  std::function<void(const Home&, const std::vector<Page>&, OnCallSetup&)> on_pages;

 private:
  // When this peer first saw a page at its present step.
  struct Sighting {
    std::size_t steps = 0;
    crdt::Instant at;
    std::optional<crdt::Instant> due_since{};
  };
  using Sightings = std::map<std::string, Sighting>;  // By page.

  struct Memory {
    Sightings sightings;
    KeysRead keys_read;
    std::optional<crdt::Instant> has_request_due_since;
  };

  struct ExaminedPage {
    const Home& incident;
    const Page& page;
    OnCallSetup& setup;
    Sighting& seen;
  };

  void home_changed(const Home& incident, std::uint64_t row);
  void examine(const Home& id);
  void follow_requests(const Home& id, std::optional<crdt::WallTime> closed_at);
  // No step is dated before `resumed_at`, so that a pause makes up for none.
  void advance(const ExaminedPage& one, crdt::WallTime resumed_at);
  void queue_messages(const ExaminedPage& one);
  void report_missing_provider(const ExaminedPage& one, const Recipient& recipient,
                               std::uint32_t steps);
  // Whether it is this peer's turn for a change that is due. The caller must then make it.
  [[nodiscard]] bool has_turn(const Home& id, std::optional<crdt::Instant>& due_since,
                              crdt::Instant not_before);

  PageStore& store_;
  FeatureContext& context_;
  Dispatcher& dispatcher_;
  const Turns& turns_;
  Pushes pushes_;
  AlertWatch& watch_;
  RequestPager requests_;
  work::Queue<Home, Memory> queue_;
  Rechecks rechecks_{context_};
};

}  // namespace slack::paging
