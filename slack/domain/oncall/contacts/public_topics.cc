#include "slack/domain/oncall/contacts/public_topics.h"

#include <re2/re2.h>

#include "slack/domain/oncall/contacts/provider.h"

namespace slack::oncall {

bool is_guessable_topic(const AppSettings& settings, const Contact& contact) {
  static const re2::RE2 kPublicServer(R"((?i)https?://([^/@]*@)?(www\.)?ntfy\.sh\.?([:/?].*)?)");
  return contact.provider->name == "ntfy" && !is_personal(contact) &&
         re2::RE2::FullMatch(contact.provider->settings_in(settings).url, kPublicServer);
}

crdt::Result<void> refuse_guessable_topics(const AppSettings& settings,
                                           const std::vector<Contact>& contacts,
                                           const std::vector<Contact>& present) {
  for (const Contact& contact : contacts) {
    if (!is_guessable_topic(settings, contact) || contact_ids(present).contains(contact.id()))
      continue;
    return crdt::Error(
        ".contacts: anyone who guesses a topic on ntfy.sh can read and acknowledge its pages, so "
        "it needs at least 20 characters; make one with `openssl rand -hex 12`");
  }
  return {};
}

}  // namespace slack::oncall
