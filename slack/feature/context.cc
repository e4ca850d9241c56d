#include "slack/feature/context.h"

namespace slack {

bool FeatureContext::update(const std::string& key, crdt::WallTime time,
                            const std::function<void(crdt::Edit&)>& write) {
  auto started = edit(key, {unique_id(), {}, time});
  if (!started) return false;
  write(*started);
  return started->empty() || commit({{{key, started->finish()}}, {}});
}

}  // namespace slack
