// Puts an alert of a service on an incident that a person has chosen or declared.
#pragma once

#include <string>
#include <string_view>

#include "slack/base/ids/slack_id.h"
#include "slack/domain/alert/decide/attention.h"
#include "slack/domain/incident/change/draft.h"

namespace slack::alerts {

inline constexpr std::string_view kAlertNotStored =
    "This peer could not store the change. Please try again.";

// One person's request about alerts. The references must outlive it.
struct AlertRequest {
  FeatureContext& context;
  const Settings& settings;  // With the permissions that apply to the actor.
  std::string actor;
  crdt::RequestId id;
  Tenant tenant{};  // Of a person. The channel of a new incident is created there.

  [[nodiscard]] RequestOrigin origin() const;
};

// All of these REQUIRE a firing alert with its details. Errors are in markup.

// Returns the new incident. Two people who declare one from the same firing get the same one.
[[nodiscard]] crdt::Result<ChannelId> declare_for_alert(const AlertRequest& request,
                                                        const AlertRecord& record,
                                                        const Routing& routing);
[[nodiscard]] crdt::Result<void> attach_alert(const AlertRequest& request,
                                              const AlertRecord& record, const ChannelId& incident);

// Notes the start or the end of an attached firing on its incident's timeline, once. Returns false
// if the store failed.
[[nodiscard]] bool note_attached(FeatureContext& context, const Settings& settings,
                                 const AlertDetails& details, const Listing& listing,
                                 EventType type);

}  // namespace slack::alerts
