// Tells people whose decisions have crossed what each of them did, and what holds now.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "slack/features/paging/crossings/crossing.h"
#include "slack/features/paging/pages/alert_watch.h"
#include "slack/runtime/feature/worker.h"
#include "slack/runtime/work/queue.h"

namespace slack::paging {

class CrossingNotices final : public work::Worker {
 public:
  CrossingNotices(AlertWatch& watch, Outboxes& outboxes)
      : context_(watch.context()),
        watch_(watch),
        outboxes_(outboxes),
        queue_(context_, {.items_per_pass = 8, .rests = true}) {}

  [[nodiscard]] work::Prefixes follows() const override;
  bool changed(const work::Change& change) override;
  [[nodiscard]] std::optional<crdt::Instant> tick() override;
  [[nodiscard]] std::optional<std::uint64_t> oldest_row() const override {
    return queue_.oldest_row();
  }

 private:
  void examine(const std::string& key);
  [[nodiscard]] std::vector<Crossing> settle(const std::string& key);
  void tell(const std::string& key, const Crossing& crossing);

  FeatureContext& context_;
  AlertWatch& watch_;
  Outboxes& outboxes_;
  work::Queue<std::string> queue_;
};

}  // namespace slack::paging
