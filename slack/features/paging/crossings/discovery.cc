#include "slack/features/paging/crossings/discovery.h"

#include <chrono>

#include "slack/runtime/feature/packed.h"

namespace slack::paging {

Occasion as_discovered(FeatureContext& context, const std::string& key, Occasion occasion) {
  // Whole steps give the same time on peers that ask within seconds of each other.
  constexpr std::chrono::hours kStep{10};
  const crdt::WallTime now = context.cluster_time();
  const std::string path = "found/" + to_string(occasion.id);
  context.update(key, now, [&](crdt::Edit& edit) {
    if (const crdt::Leaf* stored = edit.document().winner(path)) {
      occasion.at = unpack<crdt::WallTime>(stored->value);
      return;
    }
    occasion.at += (now - occasion.at) / kStep * kStep;
    edit.write(path, pack(occasion.at));
  });
  return occasion;
}

}  // namespace slack::paging
