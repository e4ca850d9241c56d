// The mailbox that Muster reads. It is set like a provider, so that the cluster can share it and
// its secrets are sealed. See docs/guides/email.md.
#pragma once

#include "slack/domain/oncall/contacts/provider.h"

namespace slack::alerts {

[[nodiscard]] const ConfigSection* mailbox_section();

// These REQUIRE that section's settings.
[[nodiscard]] std::chrono::seconds poll_interval(const oncall::ProviderSettings& mailbox);
// Whether mail from this address may wake someone. Without the setting `senders`, any may.
[[nodiscard]] bool is_listed_sender(const oncall::ProviderSettings& mailbox,
                                    const std::string& address);
// Returns the request for an access token, or nothing if the mailbox has a password.
[[nodiscard]] std::optional<HttpCall> token_request(const oncall::ProviderSettings& mailbox);
[[nodiscard]] MailboxLogin login_of(const oncall::ProviderSettings& mailbox,
                                    const std::string& access_token);

}  // namespace slack::alerts
