// Merges incidents that turn out to belong to one channel.
//
// Fields are copied with their timestamps and authors. Different values become a conflict. The
// source keeps its data, so repeating the merge picks up what an older or partitioned peer writes
// to it later.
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

// Copies what `target` lacks. Writes nothing if it lacks nothing. Returns false if that failed.
bool absorb(FeatureContext& context, const ChannelId& source, const ChannelId& target);

// Merges all incidents into the first, and marks the others as merged.
void merge_incidents(FeatureContext& context, const std::vector<ChannelId>& incidents);

}  // namespace slack::incident
