// One request to the on-call API.
#pragma once

#include "slack/feature/route.h"
#include "slack/oncall/roster.h"
#include "slack/paging/scope.h"

namespace slack::paging {

struct OnCallRequest {
  FeatureContext& context;
  const RouteRequest& request;
  Roster& roster;
};

}  // namespace slack::paging
