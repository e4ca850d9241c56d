// Schedules the replayer's work between requests, and answers queries.
//
// Commands pay nothing for read models: changes are folded in rounds, now and then and before each
// query.
#pragma once

#include <optional>

#include "slack/domain/incident/fold/stats_source.h"
#include "slack/features/models/queries.h"

namespace slack::models {

class ReadModels final : public StatsSource {
 public:
  // The context must outlive this object.
  void start(FeatureContext& context) { context_ = &context; }
  [[nodiscard]] FeatureContext& context() const { return *context_; }
  void catalog_changed() { catalog_stale_ = true; }

  // Returns the current definitions. Fails while they are corrupt or the store is read-only.
  [[nodiscard]] crdt::Result<CatalogPtr> catalog();
  // Of the model as a whole, without waiting for recent changes. REQUIRES a successful catalog().
  [[nodiscard]] Freshness freshness_of(std::string_view model) const;

  // Calls the query's functions later. Fails if too many queries are waiting.
  // REQUIRES that catalog() has just succeeded.
  [[nodiscard]] crdt::Result<void> ask(Query query);
  void ask_stats(const StatsRequest& request, std::function<void(StatsAnswer)> done) override;

  [[nodiscard]] std::optional<crdt::Instant> tick();

 private:
  struct Waiting {
    Query query;
    std::uint64_t generation = 0;
    std::uint64_t row = 0;  // The end of the log when it was asked.
    crdt::Instant until;
    std::optional<Freshness> freshness{};  // Set when it begins to read.
    crdt::Bytes read{};                    // The key of the last share.
  };

  [[nodiscard]] crdt::Result<void> refresh_catalog();
  [[nodiscard]] Freshness freshness_of(const Waiting& waiting) const;
  void run_replayer(Work budget);
  // Returns whether the query is answered.
  [[nodiscard]] bool advance(Waiting& waiting, Budget& budget);

  FeatureContext* context_ = nullptr;
  std::optional<Replayer> replayer_;
  bool catalog_stale_ = true;
  std::optional<std::uint64_t> wanted_row_;  // A query waits for the replayer to get there.
  std::optional<crdt::Instant> next_slice_;
  crdt::Instant paused_until_ = crdt::Instant::min();  // The replayer waits for a repair.
  std::optional<crdt::Instant> next_round_;
  Work recent_work_ = 0;  // Since the last scheduled round began.
};

}  // namespace slack::models
