#include "slack/runtime/feature/context.h"

#include "crdt/document/version_hash.h"

namespace slack {

bool FeatureContext::is_stored(const std::string& key) {
  static const std::uint64_t kEmpty = crdt::version_hash({});
  const auto hash = version(key);
  return !hash || *hash != kEmpty;
}

// In an organization-wide app, a user's consent and events can still name a single workspace.
std::string FeatureContext::installation_of(const Tenant& tenant) {
  const bool organization =
      !tenant.enterprise.empty() && (tenant.organization_wide || is_installed(tenant.enterprise));
  return organization ? tenant.enterprise : tenant.team;
}

bool FeatureContext::update(const std::string& key, crdt::WallTime time,
                            const std::function<void(crdt::Edit&)>& write) {
  auto started = edit(key, {unique_id(), {}, time});
  if (!started) return false;
  write(*started);
  return commit_edit(key, *started);
}

// GCC 16 mishandles a braced list in a conditional operand if an exception passes through it.
bool FeatureContext::commit_edit(const std::string& key, crdt::Edit& edit) {
  if (edit.empty()) return true;
  return commit({{{key, edit.finish()}}, {}});
}

}  // namespace slack
