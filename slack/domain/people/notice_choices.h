// The kinds of notice that a person can turn off.
//
// The document notices/<user> has a path for each kind that the person has turned off.
#pragma once

#include <array>
#include <string>
#include <string_view>

#include "slack/runtime/feature/context.h"
#include "slack/runtime/feature/documents.h"

namespace slack::users {

inline constexpr std::array<std::string_view, 9> kNoticeKinds{"shift_ahead", "handoff", "swap",
                                                              "override",    "role",    "task",
                                                              "alert_ended", "update",  "reminder"};

[[nodiscard]] inline std::string notice_choices_key(const std::string& user) {
  return documents::kNoticeChoices.key(user);
}

// Is true for any other kind.
[[nodiscard]] bool wants_notice(FeatureContext& context, const std::string& user,
                                std::string_view kind);
// Returns false if the store failed.
[[nodiscard]] bool choose_notice(FeatureContext& context, const std::string& user,
                                 std::string_view kind, bool is_wanted);

}  // namespace slack::users
