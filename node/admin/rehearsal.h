// Makes the copy of the cluster from which a rehearsal runs. See docs/design/rehearsals.md.
#pragma once

#include <nlohmann/json.hpp>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "node/admin/api.h"
#include "node/admin/apply_plan.h"
#include "slack/domain/rehearsal/copy.h"

namespace node {

// Returns the members of `peer`. Each has the providers of its own file, and those of `shared`.
[[nodiscard]] std::vector<slack::rehearsal::CopiedPeer> copied_peers(
    const slack::PeerView& peer, const std::set<std::string>& shared);

struct RehearsalCopier {
  // `file` is tried on top of the stored settings, unless it is null. What `view` refers to must
  // outlive this object.
  RehearsalCopier(slack::PeerView view, StoredSettings settings, nlohmann::json file, bool prune);
  RehearsalCopier(const RehearsalCopier&) = delete;
  RehearsalCopier& operator=(const RehearsalCopier&) = delete;

  // After the steps. Fails if the file cannot be applied, or a document is corrupt.
  [[nodiscard]] crdt::Result<std::string> text();

  slack::PeerView peer;
  StoredSettings stored;
  nlohmann::json no_file = nlohmann::json::object();
  slack::ApplyPreview unchanged{no_file, {}, &peer, &stored};
  std::optional<ApplyPlanner> planner;
  std::optional<slack::oncall::OnCallSetup> setup;
  slack::rehearsal::Copy copy;  // The caller sets its peers.
  slack::work::Steps steps;
};

// POST /rehearsal-copy replies with the copy. For POST /api/v1/rehearsal, the server then runs it.
void serve_rehearsal_copy(AdminContext& context, const AdminRequest& request);
void serve_rehearsal(AdminContext& context, const AdminRequest& request);

}  // namespace node
