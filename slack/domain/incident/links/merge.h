// Merges incidents that turn out to belong to one channel.
//
// Fields are copied with their timestamps and authors, and the later value of each wins. The source
// keeps its data, so repeating the merge picks up what an older or partitioned peer writes to it.
#pragma once

#include <optional>
#include <utility>
#include <vector>

#include "slack/domain/incident/vocabulary/channel_key.h"
#include "slack/runtime/feature/context.h"

namespace slack::incident {

// Returns the incident that has taken over `id`, or `id` itself. It stops at a corrupt document.
[[nodiscard]] ChannelId after_merges(FeatureContext& context, ChannelId id);

// The same, with a copy of its document. Fails if that is corrupt.
[[nodiscard]] crdt::Result<std::pair<ChannelId, crdt::Document>> follow_merged(
    FeatureContext& context, ChannelId id);

// What the first merge of two incidents does if people have set a field differently in each.
enum class Differences { kLaterWins, kBecomeConflicts };

// Copies what `target` lacks. Writes nothing if it lacks nothing. Returns false if that failed.
bool absorb(FeatureContext& context, const ChannelId& source, const ChannelId& target,
            Differences differences = Differences::kLaterWins);

// Merges all incidents into the first, and marks the others as merged.
void merge_incidents(FeatureContext& context, const std::vector<ChannelId>& incidents,
                     Differences differences = Differences::kLaterWins);

}  // namespace slack::incident
