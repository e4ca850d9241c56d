#include "slack/domain/incident/links/series.h"

#include <algorithm>

#include "slack/domain/incident/model/tasks.h"

namespace slack::incident {

std::vector<ChannelId> series_of(FeatureContext& context, const ChannelId& id) {
  std::vector<ChannelId> series{id.numbered(1)};
  for (const auto& key : context.document_keys(series_key_prefix(id), {}, kSeriesLengthMax)) {
    series.push_back(ChannelId::from_key(key).value());
  }
  std::ranges::sort(series, {}, &ChannelId::number);
  return series;
}

bool is_superseded(FeatureContext& context, const ChannelId& id) {
  const std::string key = id.numbered(id.number() + 1).incident_key();
  if (!context.is_stored(key)) return false;
  const auto next = context.copy_of(key);
  return next && read_field(*next, FieldId{FieldKind::kDeclared}.path()).value() == kOn;
}

std::size_t current_position(FeatureContext& context, const std::vector<ChannelId>& series) {
  for (std::size_t position = series.size() - 1; position > 0; --position) {
    const auto document = context.document(series[position].incident_key());
    const bool withdrawn =
        document && read_field(**document, FieldId{FieldKind::kDeclared}.path()).value() == kOff;
    if (!withdrawn || !std::ranges::all_of(read_tasks(**document).tasks, &Task::removed))
      return position;
  }
  return 0;
}

}  // namespace slack::incident
