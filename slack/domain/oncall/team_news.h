// Tells a team when someone outside it changes whom its alerts wake.
//
// documents::kTeamNews has the latest TeamNews, each under a hash. Paging sends them.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "slack/domain/oncall/setup.h"

namespace slack::oncall {

inline constexpr std::chrono::hours kTeamNewsFor{20};  // Less than an outbox keeps a message.

struct TeamNews {
  crdt::WallTime at{};
  std::string by{};                  // A person or a token.
  std::string text{};                // Plain text that follows their name, such as "has changed X."
  std::vector<std::string> teams{};  // "" stands for the operators.

  static auto fields(auto& self) { return std::tie(self.at, self.by, self.text, self.teams); }
};

// Returns those of the teams to which the actor does not belong. A token belongs to none.
[[nodiscard]] std::vector<std::string> teams_to_tell(OnCallSetup& setup, const std::string& actor,
                                                     const std::set<std::string>& teams);

// Both do nothing for news without a team.
void write_news(crdt::Edit& edit, TeamNews news);
void store_news(FeatureContext& context, const TeamNews& news);

[[nodiscard]] std::vector<TeamNews> read_news(users::SharedReader& reader);
// Returns each team's managers, or its members if no manager can be reached.
[[nodiscard]] std::set<std::string> people_to_tell(OnCallSetup& setup, const TeamNews& news);

}  // namespace slack::oncall
