// How the API names a person, a token, a service or a room.
#pragma once

#include <nlohmann/json.hpp>
#include <string>
#include <string_view>

#include "slack/base/ids/person_id.h"
#include "slack/domain/people/people.h"

namespace slack::users {

// Returns the id if no name is known.
[[nodiscard]] inline std::string name_or_id(std::string_view id, NameCache& names) {
  const PersonId who(id);
  if (who.is_pagerduty_service() || who.is_room()) return std::string(id.substr(1));
  const std::string_view name = who.is_token() ? who.name() : std::string_view(names(id));
  return std::string(name.empty() ? id : name);
}

// Returns {"id", "name"}, or null for "".
[[nodiscard]] inline nlohmann::json person_json(std::string_view id, NameCache& names) {
  if (id.empty()) return {};
  return {{"id", id}, {"name", name_or_id(id, names)}};
}

}  // namespace slack::users
