#include "slack/features/api/call.h"

#include "slack/domain/incident/links/links.h"
#include "slack/domain/incident/links/merge.h"

namespace slack::api {

ApiResult<LoadedIncident> load_incident(const ApiRequest& call, ChannelId id) {
  auto found = follow_merged(call.context, id);
  if (found) id = found->first;
  auto notices = call.context.copy_of(id.notice_key());
  const auto version = incident_version(call.context, id);
  if (!found || !notices || !version)
    return error_response(503, "this peer is repairing the incident; try another peer");
  IncidentSummary summary = summarize(id, found->second, *notices, call.settings.statuses);
  return LoadedIncident{std::move(id), std::move(found->second), *std::move(notices),
                        std::move(summary), *version};
}

ApiResult<LoadedIncident> open_incident(const ApiRequest& call, std::string_view name) {
  const RouteResponse missing =
      error_response(404, "there is no such incident, or you may not see it");
  const auto id = incident_named(call.context, name);
  if (!id) return missing;
  auto incident = load_incident(call, *id);
  if (!incident) return incident;
  // A purged incident leaves bookkeeping behind. A withdrawn one can still be restored by `undo`.
  const crdt::Document& document = incident->document;
  if (!document.has_entities() && document.at(FieldId{FieldKind::kDeclared}.path()).empty())
    return missing;
  if (!may_see(call.request.caller, incident->summary, call.context.settings())) return missing;
  return incident;
}

ApiResult<LoadedIncident> open_incident(const ApiRequest& call) {
  const auto& parts = call.request.parts;
  return open_incident(call, std::string(parts.at(0)).append("/").append(parts.at(1)));
}

ApiResult<History> history_for(const ApiRequest& call, const LoadedIncident& incident,
                               crdt::WallTime since) {
  auto history = load_history(call.context, incident.id, incident.document, since);
  if (!history) return error_response(503, "this peer is repairing the timeline; try another peer");
  return *std::move(history);
}

}  // namespace slack::api
