// The names of the demo's peers, and of the users and channels in its fake Slack.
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

// Returns the name that messages use for a peer.
[[nodiscard]] inline std::string name_of(int peer) { return "peer " + std::to_string(peer); }
// Returns the name in its configuration.
[[nodiscard]] inline std::string configured_name_of(int peer) {
  return "peer-" + std::to_string(peer);
}

// The Slack ids of the people whom lines can name, by their names in lower case.
using Cast = std::map<std::string, std::string, std::less<>>;
[[nodiscard]] Cast sample_cast();

// Maps "ann" to "U0ANN".
[[nodiscard]] std::string user_id_of(std::string_view name);

// Returns the users' names by id, for rendering.
[[nodiscard]] std::map<std::string, std::string, std::less<>> demo_names(
    const Cast& cast = sample_cast());

// The same name always yields the same id.
[[nodiscard]] std::string channel_id_of(std::string_view name);

// Escapes typed text as Slack does for a command with should_escape. &, < and > become entities,
// and a known @name becomes <@U0ANN|ann>. @muster and #announcements become links too.
[[nodiscard]] std::string escape_typed(std::string_view text, const Cast& cast = sample_cast());

}  // namespace node::cli
