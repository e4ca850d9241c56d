// Who sent a request to the admin listener, and what each role may do there.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>

#include "slack/base/ids/person_id.h"

namespace slack {

// Sign-ins store these numbers.
enum class Role : std::uint8_t {
  kNobody,
  kReader,
  kOperator,
  kResponder,
  kAlerts,
  kPlanner,
  kScribe,
};

// Those that a token can have.
inline constexpr std::array kGrantedRoles{Role::kReader,  Role::kResponder, Role::kScribe,
                                          Role::kPlanner, Role::kAlerts,    Role::kOperator};

// Who may use a route. Operators may use all routes of the admin listener.
enum class Access {
  kPublic,     // On the Slack listener. The feature authenticates the caller.
  kOpen,       // Anyone, without credentials.
  kViewer,     // Readers, responders and scribes.
  kReader,     // Readers.
  kResponder,  // Responders.
  kAlerts,     // Alert sources.
  kOperator,
  kStatusPage,  // On the status listener. Anyone.
  kFullSignIn,  // Responders, unless Caller::is_from_page.
  kScribe,      // Scribes and responders.
  kPlanner,     // Planners, and those of kFullSignIn.
};

[[nodiscard]] inline bool is_on_admin_listener(Access access) {
  return access != Access::kPublic && access != Access::kStatusPage;
}

[[nodiscard]] inline bool needs_full_sign_in(Access access) {
  return access == Access::kFullSignIn || access == Access::kPlanner;
}

[[nodiscard]] std::string_view to_string(Role role);
// Returns kNobody for an unknown name.
[[nodiscard]] Role role_named(std::string_view name);
// The name that the admin API's index shows.
[[nodiscard]] std::string_view to_string(Access access);
[[nodiscard]] bool permits(Access access, Role role);

struct Caller {
  Role role = Role::kNobody;
  std::string name{};  // Of the token or the person.
  // These are set only for a person. The team can be unknown.
  std::string user{};
  std::string team{};
  std::string enterprise{};
  bool guest = false;  // Slack did not confirm that the user is a full member.
  // The session began with a page's link. Pages get forwarded, so it has only a responder's rights.
  bool is_from_page = false;

  // The author of the caller's changes: a person's id, or "@" and the token's name.
  [[nodiscard]] std::string actor() const { return user.empty() ? PersonId::of_token(name) : user; }

  bool operator==(const Caller&) const = default;
};

inline constexpr std::string_view kPageSessionRefusal =
    "a session that began with a page cannot do this, because pages get forwarded; sign out, and "
    "request a link or sign in another way";

}  // namespace slack
