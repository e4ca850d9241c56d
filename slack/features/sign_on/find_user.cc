#include "slack/features/sign_on/find_user.h"

#include <functional>
#include <map>

#include "slack/base/ids/person_id.h"
#include "slack/base/text/typed_text.h"
#include "slack/base/text/unicode.h"
#include "slack/domain/oncall/address_book.h"
#include "slack/domain/oncall/contacts/provider.h"
#include "slack/domain/oncall/setup.h"
#include "slack/domain/people/people.h"
#include "slack/runtime/feature/documents.h"

namespace slack::sign_on {
namespace {

constexpr std::size_t kCandidatesNamedMax = 10;

using NamesById = std::map<std::string, std::string>;

NamesById active_users_where(FeatureContext& context,
                             const std::function<bool(const users::Person&)>& matches) {
  NamesById found;
  for (const std::string& key : context.document_keys(documents::kPerson.prefix, {}, SIZE_MAX)) {
    const std::string id(documents::kPerson.name_in(key));
    for (const auto& [path, person] : users::find_person_entries(context, id)) {
      if (person.account_status != users::AccountStatus::kDeactivated && matches(person))
        found.emplace(id, person.name);
    }
  }
  return found;
}

NamesById listed_users_with(FeatureContext& context, const std::string& address) {
  NamesById found;
  for (const auto& [user, contact] : oncall::AddressBook(context).listed_with(address)) {
    if (contact.provider->name == oncall::kEmail) found.emplace(user, "");
  }
  return found;
}

}  // namespace

crdt::Result<std::string> find_user_by_mail(FeatureContext& context, const std::string& address) {
  const std::string hash = users::hash_of_mail(address);
  NamesById found = active_users_where(context, [&](const users::Person& person) {
    return !hash.empty() && person.mail_hash == hash;
  });
  if (found.empty()) found = listed_users_with(context, address);
  if (found.size() == 1) return found.begin()->first;
  return crdt::Error(std::string(found.empty() ? "no known person has" : "several people have") +
                     " the address " + quote_typed(address));
}

crdt::Result<std::string> find_known_user(FeatureContext& context, const std::string& typed) {
  const std::string id = typed.starts_with("user-") ? typed.substr(typed.find('-') + 1) : typed;
  if (std::string listed = users::PeopleList(context).find_listed(id); !listed.empty())
    return listed;
  if (PersonId(id).is_person() && !users::find_person_entries(context, id).empty()) {
    return id;
  }
  if (typed.find('@', 1) != std::string::npos) return find_user_by_mail(context, typed);
  const std::string name = casefold(typed.substr(typed.starts_with('@') ? 1 : 0));
  NamesById found = active_users_where(
      context, [&](const users::Person& person) { return casefold(person.name) == name; });
  if (found.empty()) {
    found = active_users_where(
        context, [&](const users::Person& person) { return casefold(person.name).contains(name); });
  }
  if (found.size() == 1) return found.begin()->first;
  if (found.empty()) {
    return crdt::Error("Muster knows no user " + quote_typed(typed) +
                       "; add them under `people`, or grant them a token");
  }
  std::string candidates;
  std::size_t named = 0;
  for (const auto& [user, full_name] : found) {
    if (++named > kCandidatesNamedMax) break;
    candidates.append(candidates.empty() ? "" : ", ")
        .append(user)
        .append(" ")
        .append(quote_typed(full_name));
  }
  return crdt::Error("several users match; give one id: " + candidates);
}

}  // namespace slack::sign_on
