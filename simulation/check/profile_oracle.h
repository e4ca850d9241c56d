// Tracks one user's profile in the fake Slack, and checks it once the cluster is idle. It knows who
// made each change, which the product has to infer.
//
// Excused:
// - A change by hand is overwritten by a call sent within 15 s, if its sender had not read the
//   change and no peer that knew the user as connected accepted an event that shows it.
// - A change by hand stays visible, if no accepted event showed the emoji that it was made under.
// - A lost disk or a peer removed by force held the only copy of a change to the user's data. Any
//   value shown up to 25 s after the loss may then pass as the user's own.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "simulation/check/persona_listing.h"
#include "simulation/core/coverage.h"
#include "simulation/plan/plan.h"

namespace simulation {

class ProfileOracle {
 public:
  // Muster may write 5 s after a read, and the read's response may take 10 s.
  static constexpr Duration kRaceWindow = 15s;

  using Caller = std::pair<NodeIndex, std::uint64_t>;  // A node and its epoch.
  // For each half, which of the user's choices the profile shows, if any.
  using Choices = std::array<std::optional<std::size_t>, 2>;

  ProfileOracle(const Look& original, Coverage& coverage);

  void changed_by_hand(Time at, std::size_t half, const std::string& value,
                       const std::string& emoji);
  // The profile shows `look` after a call that left `caller` at `sent`.
  void written(Caller caller, Time sent, const Look& look);
  // `caller` will receive the current profile at `answered`.
  void read(Caller caller, Time answered);

  // The choices in the current profile that no accepted event has reported.
  [[nodiscard]] Choices unreported() const;
  // A peer that knew the user as connected has accepted an event with these choices.
  void reported(const Choices& choices, const std::string& emoji);

  // Records of writes may have been destroyed, so the values that the profile has shown so far
  // cannot be told from changes by hand. `emoji` is the current status.
  void records_lost(const std::string& emoji);

  // Returns what is wrong with the profile, or an empty string.
  [[nodiscard]] std::string wrong(const ListedUser& user, const std::string& emoji) const;
  // Whether the profile is right only if one of the excuses above applies.
  [[nodiscard]] bool needs_excuse(const ListedUser& user, const std::string& emoji) const;

 private:
  struct Choice {
    std::string value;
    Time at{};
    std::optional<std::string> emoji{};  // The status at the time. Absent for the original.
    bool reported = false;
    bool emoji_reported = false;  // An accepted event showed it together with `emoji`.
    bool overwritten = false;     // By the app.
    bool avoidable = false;       // The app could have seen it before it overwrote it.
    std::map<Caller, Time> read_at{};
    std::set<std::string> confusable{};  // Values that may pass for this one after a loss.
  };

  [[nodiscard]] bool shows_own(std::size_t half) const;

  Coverage& coverage_;
  Look shown_;
  Look last_written_;
  std::array<std::vector<Choice>, 2> choices_;  // Oldest first. Never empty.
  std::array<std::set<std::string>, 2> ever_shown_;
  std::set<std::string> emoji_at_losses_;
};

}  // namespace simulation
