// One request about on-call, from the API or from Slack.
#pragma once

#include <cstdint>

#include "slack/domain/alert/own_pages.h"
#include "slack/domain/oncall/setup.h"
#include "slack/features/paging/escalate/alert_pager.h"
#include "slack/features/paging/notices/alert_notices.h"
#include "slack/features/paging/scope.h"
#include "slack/runtime/feature/route.h"

namespace slack::paging {

struct OnCallScope {
  FeatureContext& context;
  const Caller& caller;
  const Audit& audit;
  OnCallSetup& setup;
  AlertWatch& watch;
  const AlertPager& pager;
  const AlertNotices& notices;
  const alerts::PageDirectory& directory;
};

struct OnCallRequest : OnCallScope {
  const RouteRequest& request;
};

// Why a request is refused. Slack shows only the message, which is plain text.
struct Denial {
  Denial() = default;
  Denial(int code, std::string why) : status(code), message(std::move(why)) {}
  operator RouteResponse() const { return error_response(status, message); }

  int status = 0;
  std::string message;
};

template <class T>
using OrDenial = boost::system::result<T, Denial>;

[[nodiscard]] inline OrDenial<void> admit_member(const OnCallScope& call) {
  if (!call.caller.guest && call.setup.admits(call.caller.actor())) return {};
  return Denial(403, "on-call is only for members of the team");
}

}  // namespace slack::paging
