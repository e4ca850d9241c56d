// Decides which alerts, and which of their firings, a caller may see.
#pragma once

#include <map>
#include <set>
#include <string>

#include "slack/domain/alert/incident_facts.h"
#include "slack/runtime/feature/caller.h"

namespace slack::alerts {

// Reads each incident once.
class AlertAccess {
 public:
  AlertAccess(FeatureContext& context, Caller caller)
      : context_(context), caller_(std::move(caller)) {}

  // `home` is the name of an incident or of a service's pages.
  [[nodiscard]] bool may_see(const std::string& home);
  [[nodiscard]] bool may_see(const AlertRecord& record);
  // For a firing. The caller must be able to see each incident that has shown it.
  [[nodiscard]] bool may_see(const std::set<std::string>& homes, bool is_hidden);

 private:
  FeatureContext& context_;
  Caller caller_;
  std::map<std::string, bool> visible_;
};

}  // namespace slack::alerts
