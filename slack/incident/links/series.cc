#include "slack/incident/links/series.h"

#include <algorithm>

#include "slack/incident/model/tasks.h"

namespace slack::incident {

std::vector<ChannelId> series_of(FeatureContext& context, const ChannelId& id) {
  std::vector<ChannelId> series{id.numbered(1)};
  for (const auto& key : context.document_keys(series_key_prefix(id), {}, kSeriesLengthMax)) {
    series.push_back(ChannelId::from_key(key).value());
  }
  std::ranges::sort(series, {}, &ChannelId::number);
  return series;
}

void drop_withdrawn(FeatureContext& context, std::vector<ChannelId>& series) {
  for (; series.size() > 1; series.pop_back()) {
    const auto document = context.document(series.back().incident_key());
    if (!document || read_field(**document, FieldId{FieldKind::kDeclared}.path()).value() != kOff) {
      return;
    }
    if (!std::ranges::all_of(read_tasks(**document).tasks, &Task::removed)) return;
  }
}

}  // namespace slack::incident
