// The feature that maintains the read models and serves their admin routes.
#pragma once

#include "slack/domain/incident/settings/store.h"
#include "slack/features/models/hooks.h"
#include "slack/features/models/read_models.h"
#include "slack/features/models/routes.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/feature.h"

namespace slack::models {

class ModelFeature final : public Feature {
 public:
  [[nodiscard]] ReadModels& models() { return models_; }

  // The replayer reads changes to incidents from the log itself, when it needs them.
  [[nodiscard]] Manifest manifest() const override {
    return {.name = "models",
            .key_prefixes = {kModelDocumentPrefix, documents::kReplay.prefix, kSettingsDocument},
            .initial_rows = 0,
            .hooks = model_hooks()};
  }

  void start(FeatureContext& context) override { models_.start(context); }

  [[nodiscard]] std::vector<Route> routes() override { return model_routes(models_); }

  bool changed(FeatureContext&, std::string_view, std::uint64_t) override {
    models_.catalog_changed();
    return true;
  }

  std::optional<crdt::Instant> tick(FeatureContext&) override { return models_.tick(); }

 private:
  ReadModels models_;
};

}  // namespace slack::models
