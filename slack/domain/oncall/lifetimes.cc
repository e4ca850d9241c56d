#include "slack/domain/oncall/lifetimes.h"

#include "crdt/types/remove_wins_set.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/sha256.h"
#include "slack/domain/oncall/contacts/own_contacts.h"
#include "slack/domain/oncall/overrides.h"
#include "slack/domain/oncall/past.h"
#include "slack/domain/oncall/swaps.h"
#include "slack/domain/oncall/workload.h"
#include "slack/domain/people/notice_choices.h"
#include "slack/domain/people/removed_contacts.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/shared_entry.h"
#include "slack/runtime/feature/sign_in.h"
#include "slack/runtime/feature/token_service.h"

namespace slack::oncall {
namespace {

// In the document at person_key(): the address_mark() of whoever last had the handle.
constexpr std::string_view kLastHolderPath = "last";

// It is too short to confirm a guess of the address.
std::string address_mark(const std::string& email) {
  return email.empty() ? "" : sha256_hex(to_lower(email)).substr(0, 4);
}

// Returns the `deactivated` of the user's entry.
std::optional<crdt::WallTime> listed_departure(users::PeopleList& people, const std::string& user) {
  const auto person =
      parse_stored(people.reader().value(kPeopleKeys, people.entry_of(user)), read_pageable);
  return person ? person->deactivated : std::nullopt;
}

// Returns the write to the document at person_key() for a change of the operator's list, or null.
std::function<void(crdt::Edit&)> votes_for_entry(OnCallSetup& before, OnCallSetup& after,
                                                 const std::string& user) {
  const auto listed_in = [&](OnCallSetup& setup) {
    return contacts_in_entry(setup.reader().value(kPeopleKeys, setup.people().entry_of(user)));
  };
  const std::vector<Contact> listed = listed_in(after);
  if (listed == listed_in(before)) return nullptr;
  const users::ContactIds had = contact_ids(before.person(user).contacts);
  if (had.empty() && !before.lists(user)) return nullptr;
  return [=](crdt::Edit& edit) { users::vote_on_listed_contacts(edit, had, contact_ids(listed)); };
}

bool had_entry(users::PeopleList& people, std::string_view handle) {
  return has_had_value(people.reader().document(users::config_key_of(kPeopleKeys, handle)));
}

// Returns the id of the person who has granted the token, or "".
std::string read_grantor(users::PeopleList& people, const crdt::Document& grants,
                         const std::string& name, const crdt::Leaf& token) {
  if (const crdt::Leaf* grantor = grants.winner(token_grantor_path(name)))
    return people.id_of(grantor->value);
  // Release 0.4.0 stored only the name of someone in the console.
  const std::size_t end = token.origin.author.rfind(" (");
  return end == std::string::npos ? "" : people.id_named(token.origin.author.substr(0, end));
}

// Returns whom the token is named after, and who has granted it.
std::set<std::string> token_holders(OnCallSetup& setup, const crdt::Document& grants,
                                    const std::string& name, const crdt::Leaf& token) {
  std::set<std::string> holders{read_grantor(setup.people(), grants, name, token)};
  if (const std::string handle = to_lower(sender_of(name));
      is_handle(handle) && had_entry(setup.people(), handle))
    holders.insert(setup.people().id_of(handle));
  holders.erase("");
  return holders;
}

}  // namespace

crdt::Result<std::uint32_t> lifetime_of(const PeerView& peer, const std::string& user) {
  if (!PersonId(user).is_person()) return 0;
  const auto document = peer.document(sign_in_key_of(user));
  if (!document) return document.error();
  return lifetime_in(*document);
}

// It compares ids and not entries, because a Slack user who gets a handle stays the same person.
DocumentWrites writes_for_people(OnCallSetup& before, OnCallSetup& after,
                                 const std::vector<std::string>& entries) {
  std::set<std::string> ids;
  for (const std::string& entry : entries) {
    for (OnCallSetup* setup : {&before, &after}) ids.merge(setup->people().ids_of(entry));
  }
  DocumentWrites writes;
  std::vector<std::string> reused;
  for (const std::string& id : ids) {
    const PersonId who(id);
    if (!who.is_person() || (who.is_local() && !had_entry(before.people(), who.name()))) continue;
    // Reusing a handle counts too, because a stored deletion need not have erased anything.
    const bool erases = before.lists(id) != after.lists(id) && (who.is_local() || !after.lists(id));
    const std::string& email = before.people().profile(id).email;
    if (erases || before.is_deactivated(id) != after.is_deactivated(id)) {
      writes[sign_in_key_of(id)] = end_lifetime;
    } else if (!email.empty() && !equal_ignoring_case(email, after.people().profile(id).email)) {
      writes[sign_in_key_of(id)] = spend_invitations;
    }
    const auto departure = listed_departure((after.lists(id) ? after : before).people(), id);
    const bool has_account = who.is_slack_user() && (before.lists(id) || after.lists(id));
    const bool is_deleted = erases && !after.lists(id);
    if (erases && is_reused_handle(before, after, std::string(who.name()))) reused.push_back(id);
    if (is_deleted) {
      writes[users::notice_choices_key(id)] = [](crdt::Edit& edit) {
        for (const crdt::Leaf& leaf : edit.document().leaves()) edit.remove(leaf.path);
      };
    }
    const auto vote = erases ? nullptr : votes_for_entry(before, after, id);
    writes[person_key(id)] = [=](crdt::Edit& edit) {
      if (vote) vote(edit);
      if (erases) {
        erase_own_contacts(edit);
        erase_absences(edit);
        users::erase_home_zone(edit);
      }
      if (is_deleted) edit.write(kLastHolderPath, address_mark(email));
      if (has_account) write_departure(edit, departure);
    };
  }
  if (reused.empty()) return writes;
  // The report of a month that has ended stays as it is, under the former person's name.
  const Month month = month_at(before.peer().now);
  for (const std::string& id : reused) writes[workload_key(month, id)] = erase_workload;
  for (const std::string& key : before.peer().document_keys(documents::kSchedule.prefix)) {
    writes[key] = [reused, month](crdt::Edit& edit) {
      for (const std::string& id : reused) {
        erase_overrides_of(edit, id);
        erase_swaps_of(edit, id);
        erase_past_of(edit, id, times_of(month).first);
      }
    };
  }
  return writes;
}

bool is_reused_handle(OnCallSetup& before, OnCallSetup& after, const std::string& handle) {
  const std::string id = PersonId::of_handle(handle);
  if (!is_handle(handle) || before.lists(id) || !after.lists(id) ||
      !had_entry(before.people(), handle))
    return false;
  const crdt::Document person = before.reader().document(person_key(id));
  const crdt::Leaf* last = person.winner(kLastHolderPath);
  return last == nullptr || last->value.empty() ||
         last->value != address_mark(after.people().profile(id).email);
}

Findings review_tokens_of_leavers(OnCallSetup& setup) {
  Findings findings;
  const crdt::Document grants = setup.people().reader().document(documents::kGrants.key());
  for (const std::string& name :
       crdt::RemoveWinsSet(std::string(kGrantedNamesPath)).elements(grants)) {
    const crdt::Leaf* token = grants.winner(crdt::child_path(kTokensPath, name));
    if (token == nullptr) continue;
    // A manager needs no entry, and can grant only the tokens of senders.
    const bool is_sender = token->value.starts_with(to_string(Role::kAlerts));
    for (const std::string& user : token_holders(setup, grants, name, *token)) {
      if (!setup.is_deactivated(user) && (is_sender || setup.lists(user))) continue;
      findings.push_back({"leaver-token",
                          setup.label(user) + " has left, and may still have the token " + name,
                          crdt::concat("If it is still needed, grant ", replacement_name(name),
                                       ". Then run `muster admins revoke ", name, "`"),
                          !is_sender});
    }
  }
  return findings;
}

}  // namespace slack::oncall
