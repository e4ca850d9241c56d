// Finds a Slack user in the stored data. Each search reads the whole directory.
#pragma once

#include <string>

#include "slack/runtime/feature/context.h"

namespace slack::sign_on {

// Both fail unless exactly one user matches.

// Compares the addresses in Slack's profiles, or else those that operators have listed in `people`.
// Contacts that users have set themselves do not count, because nobody has verified them.
[[nodiscard]] crdt::Result<std::string> find_user_by_mail(FeatureContext& context,
                                                          const std::string& address);

// `typed` is an id, an e-mail address, or the whole or a part of a name.
[[nodiscard]] crdt::Result<std::string> find_known_user(FeatureContext& context,
                                                        const std::string& typed);

}  // namespace slack::sign_on
