#include "gossip/roster/letters.h"

#include <algorithm>
#include <map>
#include <set>

namespace gossip {
namespace {

constexpr std::size_t kLetters = 26;

bool gone(const Standing& standing) { return standing.member.state == RosterState::kRemoved; }

}  // namespace

char free_letter(const Roster& roster, crdt::WallTime now) {
  struct Use {
    int now = 0;  // By members, and by tokens that are good.
    int ever = 0;

    auto operator<=>(const Use&) const = default;
  };
  std::map<char, Use> uses;
  for (char letter = 'a'; letter <= 'z'; ++letter) uses[letter] = {};
  for (const auto& [key, standing] : roster.members()) {
    Use& use = uses[standing.member.letter];
    ++use.ever;
    if (!gone(standing)) ++use.now;
  }
  for (const Permit& permit : roster.outstanding(now)) {
    Use& use = uses[permit.letter];
    ++use.ever;
    ++use.now;
  }
  return std::min_element(uses.begin(), uses.end(),
                          [](const auto& a, const auto& b) { return a.second < b.second; })
      ->first;
}

std::optional<std::string> member_with(const Roster& roster, char letter) {
  std::set<char> taken;
  std::optional<std::string> owner;
  for (const auto& [key, standing] : roster.members()) {
    if (gone(standing)) continue;
    taken.insert(standing.member.letter);
    if (standing.member.letter == letter && !owner) owner = standing.member.name;
  }
  return taken.size() < kLetters ? owner : std::nullopt;
}

std::optional<std::string> owner_of(const Roster& roster, char letter, crdt::WallTime now) {
  std::set<char> taken;
  std::optional<std::string> owner;
  for (const auto& [key, standing] : roster.members()) {
    if (gone(standing)) continue;
    taken.insert(standing.member.letter);
    if (standing.member.letter == letter) owner = standing.member.name;
  }
  for (const Permit& permit : roster.outstanding(now)) {
    taken.insert(permit.letter);
    if (permit.letter == letter && !owner) owner = "the holder of token " + short_id(permit.id);
  }
  return taken.size() < kLetters ? owner : std::nullopt;
}

}  // namespace gossip
