// On ntfy's public server, whoever guesses a topic can read and acknowledge its pages.
#pragma once

#include <vector>

#include "crdt/base/result.h"
#include "slack/domain/oncall/contacts/contact.h"
#include "slack/runtime/feature/settings.h"

namespace slack::oncall {

[[nodiscard]] bool is_guessable_topic(const AppSettings& settings, const Contact& contact);

// Refuses such a topic in `contacts`, unless it is among `present`. The error starts with
// ".contacts", and quotes no address.
[[nodiscard]] crdt::Result<void> refuse_guessable_topics(const AppSettings& settings,
                                                         const std::vector<Contact>& contacts,
                                                         const std::vector<Contact>& present);

}  // namespace slack::oncall
