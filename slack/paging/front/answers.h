// Takes acknowledgements from links, Slack's buttons, texts and calls.
#pragma once

#include "slack/feature/outcome.h"
#include "slack/feature/route.h"
#include "slack/paging/work/escalator.h"

namespace slack::paging {

// GET shows a button, and only POST acknowledges, because mail scanners open links.
[[nodiscard]] RouteResponse serve_link(PageStore& store, const RouteRequest& request);
[[nodiscard]] Outcome handle_button(PageStore& store, const ButtonPress& press);
// Serves kTextReplyPath, kKeyPressPath and kDeliveryReportPath.
[[nodiscard]] RouteResponse serve_twilio(PageStore& store, const Escalator& escalator,
                                         const RouteRequest& request);

}  // namespace slack::paging
