// The time zone in which a person lives.
//
// A person's own choice is at the path "zone" of their document. It applies until an operator
// changes the zone in their entry.
#pragma once

#include <string>
#include <string_view>

#include "slack/domain/people/people_list.h"

namespace slack::users {

// Returns their own choice, or else the zone in their entry, or else the one in Slack, or "".
[[nodiscard]] std::string home_zone(PeopleList& people, const std::string& user);
// Returns false if the store failed.
[[nodiscard]] bool choose_home_zone(FeatureContext& context, const std::string& user,
                                    const std::string& zone);
void erase_home_zone(crdt::Edit& edit);

}  // namespace slack::users
