// One request to the on-call API.
#pragma once

#include <cstdint>

#include "slack/domain/alert/own_pages.h"
#include "slack/domain/oncall/setup.h"
#include "slack/features/paging/scope.h"
#include "slack/features/paging/work/alert_notices.h"
#include "slack/features/paging/work/alert_pager.h"
#include "slack/runtime/feature/route.h"

namespace slack::paging {

struct OnCallRequest {
  FeatureContext& context;
  const RouteRequest& request;
  OnCallSetup& setup;
  AlertWatch& watch;
  const AlertPager& pager;
  const AlertNotices& notices;
  const alerts::PageDirectory& directory;
};

using OnCallHandler = HandlerOf<const OnCallRequest&>;

[[nodiscard]] inline OnCallHandler for_members(const OnCallHandler& serve) {
  return [serve](const OnCallRequest& call, const Respond& respond) {
    if (call.request.caller.guest || !call.setup.admits(call.request.caller.actor()))
      return respond(error_response(403, "on-call is only for members of the team"));
    serve(call, respond);
  };
}

}  // namespace slack::paging
