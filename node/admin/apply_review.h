// Decides whether a caller may make a valid change, given its effects, and describes the change.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "node/admin/apply_plan.h"
#include "node/admin/caller.h"
#include "slack/domain/changes/impact.h"

namespace node {

[[nodiscard]] inline bool is_from_console(const AdminRequest& request) {
  return request.token.name.empty();
}

// The other callers, operators and planners, are not limited to what their teams own.
[[nodiscard]] inline bool is_from_manager(const AdminRequest& request) {
  return request.caller.role == slack::Role::kResponder;
}

// Adds to the plan's warnings and news, or returns why the change is refused.
[[nodiscard]] std::optional<AccessRefusal> review_effects(const AdminRequest& request,
                                                          const StoredSettings& stored,
                                                          const slack::changes::ImpactScan& scan,
                                                          ApplyPlan& plan);

// Returns the body of the reply.
[[nodiscard]] nlohmann::json describe_plan(const AdminRequest& request, const ApplyPlan& plan,
                                           const slack::changes::ImpactScan& scan);

// Returns a sentence for each result that nobody should get by accident. `plan` is a result of
// describe_plan().
[[nodiscard]] std::vector<std::string> risks_of(const nlohmann::json& plan);

// The status of a change that is made only if it is confirmed.
inline constexpr int kNeedsConfirmation = 428;

// Replies with that status. The body lists the sentences under "risks".
void ask_to_confirm(AdminContext& context, const AdminRequest& request,
                    const std::vector<std::string>& risks);

}  // namespace node
