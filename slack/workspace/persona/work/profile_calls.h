// Reads and writes a profile with its user's token, and records the results in the history.
//
// One call per user is in flight at a time.
#pragma once

#include <functional>
#include <string>

#include "slack/workspace/persona/work/turn.h"

namespace slack::persona {

[[nodiscard]] std::string_view method_for(const ProfileWrite& write);

// Each call REQUIRES a token, and that the rate limiter admits it. `attempts` must stay valid while
// it is running. `done` runs after the result is stored and receives whether the call succeeded.
class ProfileCalls {
 public:
  using Done = std::function<void(bool succeeded)>;

  explicit ProfileCalls(Workbench& bench) : bench_(bench) {}

  // A sweep stores nothing unless the profile has changed.
  void read(const PersonaTurn& turn, bool sweep, Attempts& attempts, const Done& done);
  // Returns false, without calling, if the picture has not reached this peer.
  bool write(const PersonaTurn& turn, ProfileWrite write, Attempts& attempts, const Done& done);

 private:
  struct Call {
    std::string_view method;
    std::string arguments;
    std::string topic;    // Under which a refusal is stored.
    std::string content;  // To which a refusal applies.
    std::function<void(User&, const ApiOutcome&)> record;
    bool restores = false;
  };

  void send(const PersonaTurn& turn, Call call, Attempts& attempts, const Done& done);

  Workbench& bench_;
};

}  // namespace slack::persona
