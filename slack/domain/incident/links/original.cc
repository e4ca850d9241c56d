#include "slack/domain/incident/links/original.h"

#include "slack/base/ids/slack_id.h"
#include "slack/domain/incident/grammar/command.h"
#include "slack/domain/incident/links/links.h"
#include "slack/domain/incident/links/series.h"
#include "slack/domain/incident/model/incident.h"

namespace slack::incident {

std::optional<Original> find_original(FeatureContext& context, const std::string& name,
                                      const ChannelId& duplicate, const Tenant& tenant,
                                      const std::function<bool(const ChannelId&)>& may_see) {
  std::vector<ChannelId> candidates;  // The last that is declared is meant.
  if (name == kPreviousWord) {
    if (duplicate.number() > 1) candidates = {duplicate.numbered(duplicate.number() - 1)};
  } else if (is_slack_id(name)) {
    candidates = series_of(context, find_incident(context, tenant, name));
    if (candidates.size() > 1) std::erase(candidates, duplicate);
  } else if (const auto id = incident_named(context, name)) {
    candidates = {*id};
  }
  constexpr int kFollowedMax = 8;  // Two sides of a partition can make a cycle.
  for (int followed = 0; !candidates.empty();) {
    const ChannelId id = candidates.back();
    candidates.pop_back();
    const auto document = context.copy_of(id.incident_key());
    if (!document) return std::nullopt;
    const Incident incident = read_incident(*document, id);
    if (!incident.declared) continue;
    if (!incident.merged_into && !may_see(id)) return std::nullopt;
    const auto next =
        incident.merged_into ? incident.merged_into : ChannelId::from_name(incident.mark.original);
    if (!next || id == duplicate || ++followed > kFollowedMax)
      return Original{id, incident.channel ? incident.channel->channel : ""};
    candidates = {*next};
  }
  return std::nullopt;
}

}  // namespace slack::incident
