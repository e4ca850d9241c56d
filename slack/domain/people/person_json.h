// How the API names a person, a token, a service or a room.
#pragma once

#include <nlohmann/json.hpp>
#include <string>
#include <string_view>

#include "slack/base/ids/person_id.h"
#include "slack/domain/people/people.h"

namespace slack::users {

// Returns {"id", "name"}, or null for "".
[[nodiscard]] inline nlohmann::json person_json(std::string_view id, NameCache& names) {
  if (id.empty()) return {};
  const PersonId who(id);
  if (who.is_pagerduty_service() || who.is_room()) return {{"id", id}, {"name", id.substr(1)}};
  const std::string_view name = who.is_token() ? who.name() : std::string_view(names(id));
  return {{"id", id}, {"name", name.empty() ? id : name}};
}

}  // namespace slack::users
