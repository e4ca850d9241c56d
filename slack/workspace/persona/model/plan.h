// Compares a user's profile with what it should show, and lists the steps that remain.
//
// The plan depends only on stored state, so any peer can continue where another one stopped.
#pragma once

#include <array>
#include <optional>
#include <string>

#include "slack/workspace/persona/model/user.h"

namespace slack::persona {

struct ProfilePlan {
  ProfileState state;
  bool must_read = false;   // The profile is unknown. No other step is listed.
  bool save_photo = false;  // The user's own photo must be downloaded.
  std::array<std::optional<ProfileWrite>, 2> writes;
  bool awaits_echo = false;  // Slack confirmed a write that no sighting shows yet.
  std::string photo_error;   // Why the user's own photo cannot be saved, if that blocks a write.

  [[nodiscard]] bool done() const {
    return !must_read && !save_photo && !writes[kName] && !writes[kPhoto];
  }
};

// Whether the profile, as last seen, may differ from the user's own because of Muster.
[[nodiscard]] bool shows_persona(const ProfileHistory& history);

// `granted` identifies the user's current token. `now` is Slack's time.
[[nodiscard]] ProfilePlan plan_profile(const User& user, crdt::WallTime granted,
                                       crdt::WallTime now);

}  // namespace slack::persona
