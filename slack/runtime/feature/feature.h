// The interface between the replica and one feature. See docs/design/features.md.
//
// A feature performs no I/O and holds only state that it can rebuild from the store: the replica
// discards it after a failed commit. All methods run on the replica's thread.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string_view>
#include <vector>

#include "slack/runtime/feature/backlog.h"
#include "slack/runtime/feature/context.h"
#include "slack/runtime/feature/manifest.h"
#include "slack/runtime/feature/route.h"

namespace slack {

class Feature {
 public:
  virtual ~Feature() = default;

  [[nodiscard]] virtual Manifest manifest() const = 0;

  // Called first. The feature may keep the context, but must not use it yet.
  virtual void start(FeatureContext&) {}

  // May be called before start(). The handlers run only after it.
  [[nodiscard]] virtual std::vector<Route> routes() { return {}; }

  // --- Background work. Suspended while the peer is joining, catching up or read-only. ---

  // Reports that a local or remote change touched `key` in log row `row`. The newest change to each
  // key is reported at least once. Return false to have the row reported again later.
  virtual bool changed(FeatureContext&, std::string_view /*key*/, std::uint64_t /*row*/) {
    return true;
  }

  // Returns the oldest reported row whose work is unfinished. A restart reports it again.
  [[nodiscard]] virtual std::optional<std::uint64_t> oldest_pending_row() const { return {}; }

  // Runs at the end of every batch, so it must be cheap when idle. Returns the next deadline.
  virtual std::optional<crdt::Instant> tick(FeatureContext&) { return {}; }

  [[nodiscard]] virtual Backlog backlog() const { return {}; }
};

using Features = std::vector<std::unique_ptr<Feature>>;

}  // namespace slack
