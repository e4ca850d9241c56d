// One request to the on-call API.
#pragma once

#include "slack/domain/oncall/setup.h"
#include "slack/features/paging/scope.h"
#include "slack/features/paging/work/alert_pager.h"
#include "slack/runtime/feature/route.h"

namespace slack::paging {

struct OnCallRequest {
  FeatureContext& context;
  const RouteRequest& request;
  OnCallSetup& setup;
  AlertWatch& watch;
  const AlertPager& pager;
};

}  // namespace slack::paging
