// The service and the labels in requests to the API.
#pragma once

#include <string>

#include "slack/domain/incident/change/lifecycle.h"
#include "slack/features/api/inputs.h"

namespace slack::api {

// Both take an absent or null value. For a label, null gives an empty value.
[[nodiscard]] std::string service_in(const ApiRequest& call, const ValueReader& value);
[[nodiscard]] LabelValues labels_in(const ApiRequest& call, const ValueReader& value);

// Selects incidents by the parameters `service` and `label`.
class LabelFilter {
 public:
  LabelFilter(const ApiRequest& call, const Inputs& in);

  [[nodiscard]] bool matches(const IncidentSummary& summary) const;

 private:
  std::vector<std::string> service_names_;  // With the former ones. Empty for any service.
  std::string label_;                       // Empty for any label.
  std::string value_;                       // Case-folded. Empty if the label must be absent.
};

[[nodiscard]] RouteResponse post_declaration_preview(const ApiRequest& call);

}  // namespace slack::api
