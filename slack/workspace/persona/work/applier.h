// Carries out a user's plan within Slack's rate limits, and sweeps profiles for missed events.
#pragma once

#include <array>
#include <map>
#include <optional>
#include <vector>

#include "slack/workspace/persona/work/profile_calls.h"

namespace slack::persona {

class Applier {
 public:
  explicit Applier(Workbench& bench) : bench_(bench), calls_(bench) {}

  // Starts the user's next call, or registers what it waits for.
  void advance(const PersonaTurn& turn);
  [[nodiscard]] bool calling(const Account& account) const;
  // Whether a call has failed so often that the user should stop occupying the queue.
  [[nodiscard]] bool stuck(const Account& account) const;
  // Returns the errors of a few stuck users, by account name.
  [[nodiscard]] std::map<std::string, std::string> errors() const;
  // Returns whether the profile was seen within the last few seconds. If not, has it read.
  // REQUIRES a token and !calling().
  [[nodiscard]] bool refresh(const PersonaTurn& turn);

 private:
  struct Progress {
    Attempts read;
    std::array<Attempts, 2> writes;
    std::string_view reserved;  // The lane that is kept free while the profile is read.
    crdt::Instant fresh_until = crdt::Instant::min();
    std::optional<crdt::Instant> verify_at;
    crdt::Instant sweep_at;
    std::vector<crdt::Instant> recent_names;  // When the last few names were written.

    [[nodiscard]] const Attempts* stuck() const;
  };

  [[nodiscard]] Progress& progress_of(const Account& account);
  void read(const PersonaTurn& turn, std::string_view lane);
  // Returns whether the write was started or has reserved its lane.
  bool try_write(const PersonaTurn& turn, const ProfileWrite& write);
  void watch(const PersonaTurn& turn);

  Workbench& bench_;
  ProfileCalls calls_;
  std::map<Account, Progress> progress_;
};

}  // namespace slack::persona
