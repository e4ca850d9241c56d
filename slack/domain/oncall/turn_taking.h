// Whose turn it is in a step with `take_turns`.
//
// The document paging/turns/<policy> has a number for each user, which is highest for whoever had
// the latest turn.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "slack/domain/oncall/entries/policy.h"
#include "slack/domain/people/people_list.h"

namespace slack::oncall {

// The order of `people` decides among those who have had no turn. Returns "" if it is empty.
[[nodiscard]] std::string next_in_turn(users::SharedReader& reader,
                                       const std::vector<std::string>& people,
                                       const std::string& policy);

// Records that a step with `takes_turns` has notified these people.
void store_turn(FeatureContext& context, const PolicyStep& step,
                const std::set<std::string>& people);

}  // namespace slack::oncall
