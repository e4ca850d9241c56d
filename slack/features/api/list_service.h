// Keeps the index current, and answers requests for lists from it.
#pragma once

#include <deque>
#include <optional>

#include "slack/features/api/index_read.h"

namespace slack::api {

class ListService {
 public:
  static constexpr std::size_t kListingsMax = 64;

  // The arguments must outlive the service.
  ListService(FeatureContext& context, SettingsCache& settings)
      : context_(context), settings_(settings) {}

  void serve(IndexReadResult read, const Respond& respond);

  // With `watched`, changes are indexed at once instead of now and then.
  [[nodiscard]] std::optional<crdt::Instant> tick(bool watched);
  [[nodiscard]] std::uint64_t version() { return index_.version(); }

 private:
  struct Waiting {
    std::unique_ptr<IndexRead> read;
    Respond respond;
    std::uint64_t row = 0;  // The end of the log when it was asked.
    crdt::Instant until;    // When it stops waiting for the index to get there.
    bool partial = false;
  };

  [[nodiscard]] std::optional<crdt::Instant> update_index(bool urgent);
  // Returns whether it has answered.
  bool read_slice(Waiting& waiting);

  FeatureContext& context_;
  SettingsCache& settings_;
  IncidentIndex index_{context_};
  std::deque<Waiting> waiting_;
  std::optional<crdt::Instant> next_slice_;  // Set while the index is behind the log.
  std::optional<std::uint64_t> round_end_;   // The end of the log when the current round began.
  crdt::Instant paused_until_ = crdt::Instant::min();  // The index waits for a repair.
  bool has_run_ = false;
};

}  // namespace slack::api
