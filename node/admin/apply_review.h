// Decides whether a caller may make a valid change, given its effects, and describes the change.
#pragma once

#include <optional>
#include <vector>

#include "node/admin/apply_plan.h"
#include "node/admin/caller.h"
#include "slack/domain/changes/impact.h"

namespace node {

[[nodiscard]] inline bool is_from_console(const AdminRequest& request) {
  return request.token.name.empty();
}

// Adds to the plan's warnings and news, or returns why the change is refused.
[[nodiscard]] std::optional<AccessRefusal> review_effects(const AdminRequest& request,
                                                          const StoredSettings& stored,
                                                          const slack::changes::ImpactScan& scan,
                                                          ApplyPlan& plan);

// Returns the body of the reply.
[[nodiscard]] nlohmann::json describe_plan(const AdminRequest& request, const ApplyPlan& plan,
                                           const slack::changes::ImpactScan& scan);

}  // namespace node
