// Signs a person in to the console without asking Slack. See docs/design/security.md.
#pragma once

#include <string>
#include <string_view>

#include "slack/domain/oncall/setup.h"
#include "slack/runtime/feature/context.h"
#include "slack/runtime/feature/sign_in.h"

namespace slack::oncall {

// Fails, with a message for the user, while this peer must not make a link for anyone.
[[nodiscard]] crdt::Result<void> may_sign_in(FeatureContext& context);

// Returns the rights of a user, from what Slack and the operators last said. Fails, with a message
// for that user or an operator, if the user is deactivated.
[[nodiscard]] crdt::Result<Caller> admit_user(FeatureContext& context, const std::string& given);
// A session stores its caller as of the sign-in. This adds what `people` says now, so that the
// role of an operator begins and ends with their entry. A page's session never gets that role.
[[nodiscard]] Caller with_present_rights(OnCallSetup& setup, Caller caller);

// Stores a one-time link and returns its address. `next` is the console's path to open, or empty.
// `issued` is the time of an earlier credential that the link replaces. A revocation after that
// time ends the link and its session. The link stays at the address that `host` names, if any.
[[nodiscard]] crdt::Result<std::string> create_sign_in_link(FeatureContext& context,
                                                            const Caller& caller,
                                                            std::string_view next,
                                                            crdt::WallTime issued,
                                                            std::string_view host);
// The same, for a link that someone sends on. A mail scanner that opens it does not use it up.
[[nodiscard]] crdt::Result<std::string> create_link_to_pass_on(FeatureContext& context,
                                                               const Caller& caller);
// The same, for a user whom the identity provider has just confirmed. Use does not extend the
// session, because only the provider knows whether the account is still enabled.
[[nodiscard]] crdt::Result<std::string> create_link_for_sign_on(FeatureContext& context,
                                                                const Caller& caller,
                                                                std::string_view host);

}  // namespace slack::oncall
