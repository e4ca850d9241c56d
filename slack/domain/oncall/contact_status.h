// What has become of the messages to each contact.
//
// The document paging/contact/<user> has a ContactStatus for each of the user's contacts, below a
// hash of its address. It is apart from the person's document, whose changes affect who is paged.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <tuple>

#include "slack/domain/oncall/contacts/contact.h"
#include "slack/domain/oncall/contacts/page_answers.h"
#include "slack/domain/oncall/setup.h"

namespace slack::oncall {

[[nodiscard]] std::string_view name_of(DeliveryState state);

struct ContactStatus {
  crdt::WallTime sent_at;  // Of the message, in whole seconds.
  DeliveryState state = DeliveryState::kAccepted;
  std::string error{};

  static auto fields(auto& self) { return std::tie(self.sent_at, self.state, self.error); }

  [[nodiscard]] bool replaces(const ContactStatus& other) const {
    return std::tie(sent_at, state) > std::tie(other.sent_at, other.state);
  }
};

// Returns nothing for a contact that has had no message.
[[nodiscard]] std::optional<ContactStatus> read_contact_status(const PeerView& peer,
                                                               const std::string& user,
                                                               const Contact& contact);
// Does nothing unless it replaces the stored one.
void store_contact_status(FeatureContext& context, const std::string& user, const Contact& contact,
                          const ContactStatus& status);

}  // namespace slack::oncall
