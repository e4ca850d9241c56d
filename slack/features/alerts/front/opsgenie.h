// The routes of Opsgenie's Alert API that are about an existing alert or an earlier request.
#pragma once

#include <string_view>
#include <vector>

#include "slack/features/alerts/formats/event.h"
#include "slack/features/alerts/show/placement.h"
#include "slack/runtime/feature/route.h"

namespace slack::alerts {

// What a route does to the alert whose alias is in its path.
struct OpsgenieAction {
  EventAction action = EventAction::kAmend;
  // For kAmend: the text's key in the body, and its place in the event.
  std::string_view key{};
  std::string AlertEvent::* text = nullptr;

  [[nodiscard]] bool sets_priority() const { return text == &AlertEvent::severity; }
};

[[nodiscard]] crdt::Result<AlertEvent> read_opsgenie_action(const OpsgenieAction& chosen,
                                                            const RouteRequest& request,
                                                            std::string_view charset);

// Reports the stored alert again with the severity of `change`, unless it has ended. Changes
// `intake` as receive_item() does.
[[nodiscard]] crdt::Result<Receipt> receive_opsgenie_priority(Intake& intake,
                                                              const AlertEvent& change);

// Muster has processed a request when it answers it, and gives it the alert's alias as its id.
[[nodiscard]] RouteResponse serve_opsgenie_request_status(const RouteRequest& request);

}  // namespace slack::alerts
