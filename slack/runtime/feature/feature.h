// The interface between the replica and one feature. See docs/design/features.md.
//
// A feature performs no I/O and holds only state that it can rebuild from the store: the replica
// discards it after a failed commit. All methods run on the replica's thread.
#pragma once

#include <memory>
#include <optional>
#include <vector>

#include "slack/runtime/feature/backlog.h"
#include "slack/runtime/feature/context.h"
#include "slack/runtime/feature/manifest.h"
#include "slack/runtime/feature/route.h"
#include "slack/runtime/feature/worker.h"

namespace slack {

class Feature {
 public:
  virtual ~Feature() = default;

  [[nodiscard]] virtual Manifest manifest() const = 0;

  // Called first. The feature may keep the context, but must not use it yet.
  virtual void start(FeatureContext&) {}

  // May be called before start(). The handlers run only after it.
  [[nodiscard]] virtual std::vector<Route> routes() { return {}; }

  // Called once, after start(). The workers are suspended while the peer is joining, catching up
  // or read-only.
  [[nodiscard]] virtual work::Workers workers() { return {}; }

  // Runs in their place on a read-only peer that has had no sign of a writable one for some
  // minutes, so that probably no peer takes alerts. Returns the next deadline.
  [[nodiscard]] virtual std::optional<crdt::Instant> tick_stranded() { return std::nullopt; }

  [[nodiscard]] virtual Backlog backlog() const { return {}; }
};

using Features = std::vector<std::unique_ptr<Feature>>;

}  // namespace slack
