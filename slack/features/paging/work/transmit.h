// Composes one message, and makes one attempt to send it.
#pragma once

#include <string>
#include <vector>

#include "slack/domain/oncall/provider.h"
#include "slack/features/paging/work/page_store.h"

namespace slack::paging {

// Sends a message about the pages, or a test page if there are none. `on_result` runs later.
// With `signs_in`, the message's link also signs the recipient in.
// REQUIRES can_send(), and that each FoundPage has its page.
void transmit(FeatureContext& context, const std::string& id, const Recipient& recipient,
              const std::vector<FoundPage>& pages, bool signs_in, OnSendResult on_result);

// REQUIRES can_send(), and a contact that is_personal().
void send_sign_in_link(FeatureContext& context, const Recipient& recipient, OnSendResult on_result);

}  // namespace slack::paging
