// One request to the on-call API.
#pragma once

#include "slack/feature/route.h"
#include "slack/oncall/setup.h"
#include "slack/paging/scope.h"

namespace slack::paging {

struct OnCallRequest {
  FeatureContext& context;
  const RouteRequest& request;
  OnCallSetup& setup;
};

}  // namespace slack::paging
