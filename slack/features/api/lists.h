// Keeps the index current, and answers requests for lists from it.
#pragma once

#include <memory>
#include <nlohmann/json.hpp>
#include <optional>

#include "slack/domain/incident/settings/store.h"
#include "slack/features/api/call.h"
#include "slack/features/api/index/index.h"
#include "slack/runtime/feature/long_work.h"

namespace slack::api {

inline constexpr LongKind kIncidentLists{"too many lists are being read; try again"};

class LiveIndex {
 public:
  explicit LiveIndex(FeatureContext& context) : context_(context) {}

  // Waits briefly for the index. Then calls `scan->read()` until that returns true, and responds
  // with `scan->answer()`.
  template <class Scan>
  void answer(std::shared_ptr<Scan> scan, const Respond& respond) {
    auto part = [this, scan, row = context_.log_head(), asked_at = context_.now().steady,
                 partial = false](Budget& budget) mutable -> std::optional<RouteResponse> {
      if (must_wait(row, asked_at, budget)) return std::nullopt;
      const bool complete = scan->read(index_, budget);
      partial = partial || !index_.covers(row);
      if (!complete) return std::nullopt;
      budget.spend(Budget::kTurn / 4);  // For rendering a page.
      nlohmann::json body = scan->answer(settings_of(context_));
      body["partial"] = partial;
      return json_response(body);
    };
    in_parts(context_, kIncidentLists, respond, std::move(part));
  }

  // With `urgent`, changes are indexed at once instead of now and then.
  [[nodiscard]] std::optional<crdt::Instant> update(bool urgent);
  [[nodiscard]] std::uint64_t version() { return index_.version(); }

 private:
  // Advances the index towards the log row `row`.
  [[nodiscard]] bool must_wait(std::uint64_t row, crdt::Instant asked_at, Budget& budget);

  FeatureContext& context_;
  IncidentIndex index_{context_};
  std::optional<crdt::Instant> next_slice_;  // Set while the index is behind the log.
  std::optional<std::uint64_t> round_end_;   // The end of the log when the current round began.
  crdt::Instant paused_until_ = crdt::Instant::min();  // The index waits for a repair.
  bool has_run_ = false;
};

// Each takes its parameters from the query.
void list_incidents(LiveIndex& index, const ApiRequest& call, const Respond& respond);
void list_tasks(LiveIndex& index, const ApiRequest& call, const Respond& respond);
void compute_insights(LiveIndex& index, const ApiRequest& call, const Respond& respond);

}  // namespace slack::api
