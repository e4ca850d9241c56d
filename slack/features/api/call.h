// One request to the incident API, and the incident that it names.
#pragma once

#include <optional>
#include <string>

#include "slack/domain/incident/model/history.h"
#include "slack/domain/people/people.h"
#include "slack/features/api/index/summary.h"
#include "slack/runtime/feature/route.h"

namespace slack::alerts {
struct PageDirectory;
}

namespace slack::api {

struct ApiRequest {
  FeatureContext& context;
  const RouteRequest& request;
  const Settings& settings;
  const alerts::PageDirectory& pages;
};

// A copy of an incident's documents.
struct LoadedIncident {
  ChannelId id;
  crdt::Document document;
  crdt::Document notices;
  IncidentSummary summary;
  std::uint64_t version = 0;
};

template <class T>
using ApiResult = boost::system::result<T, RouteResponse>;

// Follows merges. Fails with 503 while a document is corrupt.
[[nodiscard]] ApiResult<LoadedIncident> load_incident(const ApiRequest& call, ChannelId id);
// Also fails, with 404, if the incident does not exist or the caller may not see it. `name` is the
// incident's id, or the id of its channel.
[[nodiscard]] ApiResult<LoadedIncident> open_incident(const ApiRequest& call,
                                                      std::string_view name);
// Takes the name from the request's path.
[[nodiscard]] ApiResult<LoadedIncident> open_incident(const ApiRequest& call);

// Fails with 503 while a timeline record is corrupt.
[[nodiscard]] ApiResult<History> history_for(const ApiRequest& call, const LoadedIncident& incident,
                                             crdt::WallTime since = {});

[[nodiscard]] inline std::string version_text(std::uint64_t version) {
  return crdt::to_hex(crdt::big_endian(version));
}

}  // namespace slack::api
