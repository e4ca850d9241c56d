// Composes one message, and makes one attempt to send it.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "slack/paging/providers/requests.h"
#include "slack/paging/work/page_store.h"

namespace slack::paging {

inline constexpr std::string_view kAcknowledgeAction = "paging:ack";

using OnSendResult = std::function<void(const SendResult&)>;

// Whether this peer has the settings for the channel.
[[nodiscard]] bool can_send(const FeatureContext& context, Channel channel);
[[nodiscard]] bool can_send(const FeatureContext& context, const Contact& contact);

// Sends a message about the pages, or a test page if there are none. `on_result` runs later.
// With `signs_in`, the message's link also signs the recipient in.
// REQUIRES can_send(), and that each FoundPage has its page.
void transmit(FeatureContext& context, const std::string& id, const Recipient& recipient,
              const std::vector<FoundPage>& pages, bool signs_in, OnSendResult on_result);

// REQUIRES can_send(), and a contact that is_personal().
void send_sign_in_link(FeatureContext& context, const Recipient& recipient, OnSendResult on_result);

// The call that sends the user a DM, preferably in the workspace of the incident's channel.
[[nodiscard]] CallTarget direct_message_target(FeatureContext& context, const std::string& user,
                                               const std::optional<ChannelId>& channel = {});
[[nodiscard]] SendResult read_slack_result(const ApiOutcome& outcome);

}  // namespace slack::paging
