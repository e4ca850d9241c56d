// Keeps a removed contact out of the lists that were written concurrently with its removal, whether
// those are the person's own or an operator's. See docs/design/security.md.
//
// It uses these paths of the document paging/person/<user>:
//
//   removed/<id>  a vote against a contact. Only a list that has seen the vote withdraws it.
//   listed        a hash of the operator's list, if that was written together with its votes
#pragma once

#include <set>
#include <string>

#include "crdt/document/edit.h"

namespace slack::users {

using ContactIds = std::set<std::string>;

inline constexpr std::size_t kEarlierContactVotesKept = 100;

// Votes against the contacts that only `before` has, and withdraws the votes against `after`.
void vote_on_contacts(crdt::Edit& edit, const ContactIds& before, const ContactIds& after);
// The same, if `after` is the operator's list.
void vote_on_listed_contacts(crdt::Edit& edit, const ContactIds& before, const ContactIds& after);
void erase_contact_votes(crdt::Edit& edit);

[[nodiscard]] bool is_removed_contact(const crdt::Document& person, const std::string& id);
[[nodiscard]] bool is_removed_after(const crdt::Document& person, const std::string& id,
                                    crdt::LwwTimestamp time);
// Whether the votes apply to the operator's list. One that was not stored together with its votes,
// such as that of a preview, may have added a contact again, so it counts as it is.
[[nodiscard]] bool heeds_contact_votes(const crdt::Document& person, const ContactIds& listed);

}  // namespace slack::users
