// The modal in which a user adds or edits one pair.
#pragma once

#include <map>
#include <nlohmann/json_fwd.hpp>
#include <string>

#include "slack/runtime/feature/decisions.h"
#include "slack/workspace/inbound/request.h"
#include "slack/workspace/persona/model/user.h"

namespace slack::persona {

// Edits the user's pair for `emoji` if there is one, and otherwise adds one. `emoji` may be empty.
[[nodiscard]] nlohmann::json pair_form(const User& user, const std::string& emoji);

using FormErrors = std::map<std::string, std::string>;  // By block id.

// Applies a submitted form. If it returns errors, `user` is unchanged.
[[nodiscard]] FormErrors submit_pair_form(const ViewSubmission& submission, User& user);
// Its subjects are the pair's emoji and its former one. REQUIRES a submission without errors.
[[nodiscard]] Decision decision_in(const ViewSubmission& submission);

}  // namespace slack::persona
