// Shows a user's pairs in Slack, as a reply to /persona and as a modal.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string_view>

#include "slack/workspace/persona/front/overview.h"

namespace slack::persona {

inline constexpr std::string_view kNeedsOAuthText =
    "Personas are not available until your Muster operator sets up OAuth.";

// A button's action_id is this prefix and the text of a /persona command.
inline constexpr std::string_view kActionPrefix = "persona:";

[[nodiscard]] nlohmann::json action_button(std::string_view label, std::string_view verb,
                                           std::string_view argument = {});

[[nodiscard]] nlohmann::json list_message(const Overview& overview);
// Shows one page, from the first pair whose emoji is not before `first`. `note` may be empty.
[[nodiscard]] nlohmann::json list_modal(const Overview& overview, const std::string& first,
                                        std::string_view note);

}  // namespace slack::persona
