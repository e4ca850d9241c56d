// The feature that maintains the read models and serves their admin routes.
#pragma once

#include "slack/domain/incident/settings/store.h"
#include "slack/features/models/hooks.h"
#include "slack/features/models/read_models.h"
#include "slack/features/models/routes.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/feature.h"

namespace slack::models {

class ModelFeature final : public Feature, private work::Worker {
 public:
  [[nodiscard]] ReadModels& models() { return models_; }

  [[nodiscard]] Manifest manifest() const override {
    return {.name = "models", .initial_rows = 0, .hooks = model_hooks()};
  }

  void start(FeatureContext& context) override { models_.start(context); }

  [[nodiscard]] std::vector<Route> routes() override { return model_routes(models_); }

  [[nodiscard]] work::Workers workers() override { return {this}; }

 private:
  // The replayer reads changes to incidents from the log itself, when it needs them.
  [[nodiscard]] work::Prefixes follows() const override {
    return {kModelDocumentPrefix, documents::kReplay.prefix, kSettingsDocument};
  }

  bool changed(const work::Change&) override {
    models_.catalog_changed();
    return true;
  }

  std::optional<crdt::Instant> tick() override { return models_.tick(); }

  // The catalog is read again after a restart.
  [[nodiscard]] std::optional<std::uint64_t> oldest_row() const override { return std::nullopt; }

  ReadModels models_;
};

}  // namespace slack::models
