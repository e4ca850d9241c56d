// The requests to each provider, and what its answers mean. Slack is not among the providers.
#pragma once

#include <optional>
#include <string>

#include "crdt/base/instant.h"
#include "slack/paging/providers/notification.h"

namespace slack::paging {

// How long Pushover repeats a page.
inline constexpr std::chrono::minutes kPushoverRepeatsFor{30};

// Errors hold no address and no text of the provider's, which could quote one.
struct SendResult {
  std::string error{};        // Empty if the provider has accepted the message.
  bool permanent = false;     // The provider objects to this message or its recipient.
  std::string external_id{};  // For withdrawal_call() and receipt_call().
};

// REQUIRES that the contact's provider is configured.
[[nodiscard]] HttpCall notification_call(const PagingSettings& settings,
                                         const Notification& notification, crdt::WallTime now);
[[nodiscard]] SendResult read_send_result(const Notification& notification,
                                          const HttpResult& result);

// Returns the request that takes a push off the phone or resolves an event, if the channel has one.
[[nodiscard]] std::optional<HttpCall> withdrawal_call(const PagingSettings& settings,
                                                      const Contact& contact,
                                                      const std::string& page,
                                                      const std::string& external_id);

// Asks whether a push has been acknowledged in Pushover's app.
[[nodiscard]] HttpCall receipt_call(const PagingSettings& settings, const std::string& external_id);
[[nodiscard]] bool receipt_is_acknowledged(const HttpResult& result);

}  // namespace slack::paging
