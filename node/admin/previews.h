// Plans and previews a change in parts, so that pages do not wait for it.
//
// A request whose preview takes more than one part is set aside. When the preview is complete, the
// request is served again from the start, with the rights of that moment, and gets that preview. If
// a setting or a schedule's override changes meanwhile, the preview starts over.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <nlohmann/json.hpp>
#include <optional>

#include "node/admin/api.h"
#include "node/admin/apply_plan.h"
#include "slack/domain/changes/impact.h"

namespace node {

struct PreviewOptions {
  bool prune = false;
  bool has_effects = true;  // Whether to work out what happens to alerts and to people.
};

struct Preview {
  Preview(AdminContext& context, const AdminRequest& request, nlohmann::json file,
          PreviewOptions options);

  // Returns whether it is complete. Each step spends `cost` times its weight.
  bool advance(slack::Budget& budget, std::size_t cost);
  [[nodiscard]] bool is_current(AdminContext& context) const;

  slack::PeerView peer;
  std::uint64_t generation;  // Of the settings and the overrides.
  int attempt;               // From 1.
  bool is_by_operator;
  ApplyPlanner planner;
  std::optional<slack::changes::ImpactScan> scan;  // Set if the plan is usable and has effects.
  slack::work::Steps steps;
};

// Returns the complete preview, or nullptr if the request has been set aside. Fails if too many
// requests are waiting. REQUIRES slack::stored_settings().
[[nodiscard]] crdt::Result<std::shared_ptr<Preview>> preview_change(AdminContext& context,
                                                                    const AdminRequest& request,
                                                                    nlohmann::json file,
                                                                    PreviewOptions options);

}  // namespace node
