// Reads the settings and the rules that apply to alerts.
#pragma once

#include "slack/domain/alert/rules.h"
#include "slack/domain/incident/settings/store.h"

namespace slack::alerts {

class IntakeSetup {
 public:
  explicit IntakeSetup(FeatureContext& context) : context_(context) {}

  [[nodiscard]] FeatureContext& context() const { return context_; }
  [[nodiscard]] Settings settings();
  // Fails while the document is corrupt.
  [[nodiscard]] crdt::Result<Rules> rules();

 private:
  FeatureContext& context_;
  SettingsCache settings_;
};

}  // namespace slack::alerts
