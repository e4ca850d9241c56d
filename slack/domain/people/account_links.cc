#include "slack/domain/people/account_links.h"

#include <algorithm>
#include <utility>

#include "slack/base/ids/person_id.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/domain/people/people.h"
#include "slack/runtime/derived/derived.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/shared_config.h"
#include "slack/runtime/feature/sign_in.h"

namespace slack::users {
namespace {

std::vector<std::string> mail_hashes_in(const crdt::Document& directory) {
  return {account_in(read_person_entries(directory)).mail_hash};
}

std::vector<std::string> mail_hashes_of_entry(const crdt::Document& config) {
  return {
      hash_of_mail(trim(string_at(parse_json(config_value(config)).value_or(nullptr), "email")))};
}

}  // namespace

work::Prefixes AccountLinks::follows() const { return {kPeopleEntries, documents::kPerson.prefix}; }

bool AccountLinks::changed(const work::Change& change) {
  if (documents::kPerson.has(change.key)) {
    changed_accounts_.emplace(documents::kPerson.name_in(change.key));
  } else {
    entry_changed(std::string(change.key.substr(kPeopleEntries.size())));
  }
  return true;
}

std::optional<crdt::Instant> AccountLinks::tick() {
  update();
  return std::nullopt;
}

void AccountLinks::entry_changed(const std::string& name) {
  if (is_handle(name)) changed_entries_.insert(name);
}

std::set<std::string> AccountLinks::accounts_with(const std::string& mail_hash) const {
  auto users = names_with<documents::kPerson.prefix, &mail_hashes_in>(context_, mail_hash);
  std::erase_if(users, [&](const std::string& user) {
    const Person account = account_in(find_person_entries(context_, user));
    return account.mail_hash != mail_hash || !account.is_at_home() ||
           account.account_status == AccountStatus::kDeactivated;
  });
  return users;
}

void AccountLinks::store(const std::string& id, const std::string& link) {
  context_.update(documents::kAccount.key(id), context_.cluster_time(), [&](crdt::Edit& edit) {
    const crdt::Leaf* stored = edit.document().winner(kAccountLinkPath);
    if (stored == nullptr ? link.empty() : stored->value == link) return;
    link.empty() ? edit.remove(kAccountLinkPath) : edit.write(kAccountLinkPath, link);
  });
}

void AccountLinks::update() {
  if (changed_entries_.empty() && changed_accounts_.empty()) return;
  PeopleList people(context_);
  for (const std::string& user : std::exchange(changed_accounts_, {})) {
    const std::string hash = account_in(find_person_entries(context_, user)).mail_hash;
    if (hash.empty()) continue;
    for (const std::string& name :
         names_with<kPeopleEntries, &mail_hashes_of_entry>(context_, hash))
      entry_changed(name);
  }
  for (const std::string& handle : std::exchange(changed_entries_, {})) {
    const std::string local = PersonId::of_handle(handle);
    const Profile& profile = people.profile(local);
    if (people.reader().incomplete()) return;
    // An entry can vanish without the end of its lifetime, as in restored data.
    if (!profile.is_listed) {
      const crdt::WallTime now = context_.cluster_time();
      context_.update(sign_in_key_of(local), now, [now](crdt::Edit& edit) {
        if (!list_sessions(edit.document(), now).empty()) end_lifetime(edit);
      });
    }
    // A match lasts when its account is deactivated, so that the person counts as having left.
    const std::string hash = profile.slack.empty() ? hash_of_mail(profile.email) : "";
    std::string match = people.link_of(local);
    if (hash.empty() || account_in(find_person_entries(context_, match)).mail_hash != hash)
      match.clear();
    if (!hash.empty()) {
      if (const auto found = accounts_with(hash); found.size() == 1) match = *found.begin();
    }
    const std::string& account = profile.slack.empty() ? match : profile.slack;
    if (!account.empty()) store(account, handle);
    store(local, match);
  }
}

}  // namespace slack::users
