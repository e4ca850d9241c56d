#include "slack/users/people.h"

#include <nlohmann/json.hpp>

#include "slack/feature/packed.h"
#include "slack/inbound/slash_command.h"
#include "slack/json/json_reader.h"
#include "slack/text/utf8.h"

namespace slack::users {
namespace {

constexpr std::string_view kPersonFactsPath = "facts";
constexpr std::size_t kPersonNameBytesMax = 320;  // Slack allows 80 characters.

}  // namespace

std::optional<Person> find_person(FeatureContext& context, std::string_view user) {
  if (!is_slack_id(user)) return std::nullopt;
  const auto document = context.copy_of(std::string(kPersonKeyPrefix).append(user));
  const crdt::Leaf* facts = document ? document->winner(kPersonFactsPath) : nullptr;
  return facts == nullptr ? std::nullopt : std::optional(unpack<Person>(facts->value));
}

void store_person(FeatureContext& context, const std::string& id, const std::string& installation,
                  const std::string& name) {
  Person person{to_valid_utf8(name.substr(0, kPersonNameBytesMax)), installation,
                context.slack_time()};
  if (person.name.empty()) person.name = find_person(context, id).value_or(Person{}).name;
  context.update(std::string(kPersonKeyPrefix) + id, person.asked,
                 [&](crdt::Edit& edit) { edit.write(kPersonFactsPath, pack(person)); });
}

std::string real_name_of(const nlohmann::json& user) {
  for (std::string name :
       {string_at(child(user, "profile"), "real_name"), string_at(user, "real_name"),
        string_at(child(user, "profile"), "display_name"), string_at(user, "name")}) {
    if (!name.empty()) return name;
  }
  return {};
}

const std::string& NameCache::operator()(std::string_view id) {
  const auto known = names_.find(id);
  if (known != names_.end()) return known->second;
  return names_[std::string(id)] = find_person(context_, id).value_or(Person{}).name;
}

}  // namespace slack::users
