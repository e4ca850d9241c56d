// Composes one message, and makes one attempt to send it.
#pragma once

#include <string>
#include <vector>

#include "slack/domain/oncall/contacts/provider.h"
#include "slack/features/paging/pages/page_store.h"
#include "slack/features/paging/send/notices.h"

namespace slack::paging {

// Each FoundPage has its page.
struct MessageContent {
  std::vector<FoundPage> pages{};       // None for a test page.
  std::vector<FoundPage> unanswered{};  // Earlier pages. The message names and answers them too.
  std::vector<std::string> endings{};   // See Notification::endings.
  std::vector<PageOutcome> attempts{};  // For each of `pages`, the result of attempt_owed().

  [[nodiscard]] bool has(const PageRef& ref) const;
  // Returns the Slack channel of the first page's incident, or an empty id.
  [[nodiscard]] ChannelId channel() const;
};

// The inverse of Notification::attempts.
[[nodiscard]] std::vector<PageOutcome> read_attempts(std::string_view text);

// `on_result` runs later. With `signs_in`, the message's link also signs the recipient in.
// REQUIRES can_send().
void transmit(FeatureContext& context, const std::string& id, const Recipient& recipient,
              const MessageContent& content, bool signs_in, OnSendResult on_result);

// Replaces a message that was sent. See Provider::revise, which it REQUIRES, like can_send().
[[nodiscard]] bool retransmit(FeatureContext& context, const std::string& external_id,
                              const Recipient& recipient, const MessageContent& content,
                              OnSendResult on_result);

// `kind` is that of the Notice. REQUIRES can_send().
void transmit_notice(FeatureContext& context, const std::string& id, const Recipient& recipient,
                     std::string_view kind, const NoticeContent& content, OnSendResult on_result);

// It is an invitation if `inviter` is not empty. REQUIRES can_send(), and a contact that
// is_personal(). Returns the token.
std::string send_sign_in_link(FeatureContext& context, const Recipient& recipient,
                              const std::string& inviter, OnSendResult on_result);

}  // namespace slack::paging
