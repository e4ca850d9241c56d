// The incidents that follow one another in one channel.
//
// The next incident's name depends only on that of the resolved one, so people who declare it on
// both sides of a partition write to the same document. Nothing else records the series.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "slack/domain/incident/vocabulary/channel_key.h"
#include "slack/runtime/feature/context.h"

namespace slack::incident {

inline constexpr std::size_t kSeriesLengthMax = 100'000;

// The keys of all incidents after the first start with this.
[[nodiscard]] inline std::string series_key_prefix(const ChannelId& id) {
  return id.numbered(1).incident_key() + kNumberMark;
}

// Returns the first incident of the series that `id` belongs to, and then the later ones that this
// peer has, in order.
[[nodiscard]] std::vector<ChannelId> series_of(FeatureContext& context, const ChannelId& id);

// Whether the next incident has been declared.
[[nodiscard]] bool is_superseded(FeatureContext& context, const ChannelId& id);

// Returns the position of the channel's current incident: the last that has not been withdrawn, or
// that has tasks.
[[nodiscard]] std::size_t current_position(FeatureContext& context,
                                           const std::vector<ChannelId>& series);

}  // namespace slack::incident
