// Stores what a request or the mailbox has delivered, whether or not it could be read.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "slack/features/alerts/front/intake_setup.h"

namespace slack::alerts {

[[nodiscard]] std::string actor_of(const SentItem& item);

// Returns the services that the recipients of an e-mail message name, or else `otherwise`.
[[nodiscard]] std::set<std::string> services_addressed(const AlertConfig& config,
                                                       const SentBody& sent,
                                                       const std::string& otherwise);

// One sender can mail the same subject to several services, and each gets an alert of its own.
[[nodiscard]] SentItem item_for_service(SentItem item, const Intake& intake);

// Sets the actor of `intake`, and its token to the name under which the alerts are stored.
[[nodiscard]] crdt::Result<void> set_sender(Intake& intake, const SentItem& item);
// Calls that, and stores the whole item.
[[nodiscard]] crdt::Result<Receipt> receive_item(Intake& intake, const SentItem& item);

// Raises an alert in place of `sent.unread`, and returns its id. The alert shows no `secrets`.
[[nodiscard]] crdt::Result<std::string> receive_unreadable(IntakeSetup& setup, Intake intake,
                                                           const SentBody& sent,
                                                           const std::vector<std::string>& secrets);

}  // namespace slack::alerts
