// What people should know about changes to an incident that were made without seeing each other.
//
// The report derives from the incident's document, so all peers have the same. It is empty if the
// changes fit together.
#pragma once

#include <chrono>
#include <set>
#include <string>
#include <vector>

#include "slack/domain/incident/change/draft.h"
#include "slack/runtime/feature/context.h"

namespace slack::incident {

// An older merge or conflict is no news. The board still lists such a conflict.
inline constexpr std::chrono::days kMergeNewsLast{7};

struct MergeItem {
  enum class Kind { kMerged, kEnded, kNote, kConflict };

  Kind kind = Kind::kMerged;
  crdt::RequestId id;  // Equal on all peers. It changes when there is more to tell.
  crdt::WallTime time;
  std::string text;                // Markup.
  std::set<std::string> people{};  // Those whose work has lost its effect.
  std::vector<Offer> offers{};     // None is a Dismiss.
};

// Returns the items in the order of their kinds. Writes nothing.
[[nodiscard]] std::vector<MergeItem> merge_report(FeatureContext& context, const ChannelId& id,
                                                  const crdt::Document& document,
                                                  const Settings& settings);

}  // namespace slack::incident
