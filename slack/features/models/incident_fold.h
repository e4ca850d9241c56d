// Folds one incident into its share of every read model, a few records at a time.
//
// A share is a function of the incident's replicated data alone, and replaces the previous one.
// Folding again is therefore always safe, and no event can be counted twice.
#pragma once

#include <cstddef>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include "slack/domain/incident/fold/stats.h"
#include "slack/domain/incident/model/activity_order.h"
#include "slack/features/models/catalog.h"
#include "slack/features/models/rows.h"

namespace slack::models {

// Work is measured in records read, or in other steps that take about as long.
using Work = std::int64_t;

class IncidentFold {
 public:
  IncidentFold(CatalogPtr catalog, ChannelId id)
      : catalog_(std::move(catalog)), id_(std::move(id)) {}
  IncidentFold(const IncidentFold&) = delete;
  IncidentFold& operator=(const IncidentFold&) = delete;

  [[nodiscard]] const ChannelId& id() const { return id_; }
  [[nodiscard]] bool done() const { return facts_ && next_reader() == readers_.end(); }

  // Does a bounded amount of work, and returns how much. After an error the fold is useless.
  [[nodiscard]] crdt::Result<Work> step(FeatureContext& context);

  // Stores the shares, and queues the incidents that a merge has made stale. Returns false if a
  // corrupt row hides which those are. REQUIRES done().
  [[nodiscard]] bool store(const crdt::LocalRows& rows, const ReplayState& state);

 private:
  // One document's records.
  struct Reader {
    ChannelId id;
    crdt::Bytes next_key{};
    crdt::WallTime position{};  // All records of earlier seconds have been read.
    crdt::WallTime oldest{};
    bool done = false;
  };

  [[nodiscard]] crdt::Result<Work> open(FeatureContext& context);
  [[nodiscard]] crdt::Result<Work> read(FeatureContext& context, Reader& reader);
  // The unfinished reader that is furthest behind.
  [[nodiscard]] std::vector<Reader>::const_iterator next_reader() const;
  void add(const Fact& fact);

  CatalogPtr catalog_;
  ChannelId id_;
  crdt::Document document_;
  ShareAccess access_;
  ChannelId counted_in_;
  std::vector<Reader> readers_;  // This incident and those merged into it. Empty if it is merged.
  // Those that are listed as merged into this one but counted in another, and that other one.
  std::vector<std::pair<ChannelId, ChannelId>> former_sources_;
  ActivityOrder order_;
  std::optional<FactFold> facts_;  // Set by open().
  StatsFold stats_;
  std::vector<Totals> totals_;  // In the order of the catalog.
};

}  // namespace slack::models
