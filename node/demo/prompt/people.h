// The users and channels of the demo's fake Slack.
#pragma once

#include <array>
#include <map>
#include <string>
#include <string_view>

namespace node::cli {

inline constexpr const char* kDemoTeam = "T0MUSTER";     // The default of `muster slack`.
inline constexpr const char* kDemoChannel = "incident";  // Where users start.
inline constexpr const char* kDemoAnnouncements = "announcements";  // A channel that always exists.
inline constexpr std::array<std::string_view, 4> kDemoUsers = {"ann", "bob", "dana", "lee"};

[[nodiscard]] bool is_demo_user(std::string_view name);

// Maps "ann" to "U0ANN".
[[nodiscard]] std::string user_id_of(std::string_view name);

// Returns the users' names by id, for rendering.
[[nodiscard]] std::map<std::string, std::string, std::less<>> demo_names();

// The same name always yields the same id.
[[nodiscard]] std::string channel_id_of(std::string_view name);

// Escapes typed text as Slack does for a command with should_escape. &, < and > become entities,
// and a known @name becomes <@U0ANN|ann>. @muster and #announcements become links too.
[[nodiscard]] std::string escape_typed(std::string_view text);

}  // namespace node::cli
