#include "slack/domain/status/component_starts.h"

#include <algorithm>

#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/packed.h"

namespace slack::status_page {

crdt::Result<ComponentStarts> load_component_starts(FeatureContext& context) {
  return context.inspect(documents::kComponentStarts.key(), [](const crdt::Document& document) {
    ComponentStarts starts;
    for (const crdt::Leaf& leaf : document.leaves()) {
      const auto time = unpack<crdt::WallTime>(leaf.value);
      crdt::WallTime& start = starts.try_emplace(leaf.path, time).first->second;
      start = std::min(start, time);
    }
    return starts;
  });
}

bool record_component_starts(FeatureContext& context, const PageSettings& settings,
                             crdt::WallTime declared_at) {
  return context.update(documents::kComponentStarts.key(), context.cluster_time(),
                        [&](crdt::Edit& edit) {
                          for (const Component& one : settings.components) {
                            if (edit.document().at(one.id).empty())
                              edit.write(one.id, pack(declared_at));
                          }
                        });
}

}  // namespace slack::status_page
