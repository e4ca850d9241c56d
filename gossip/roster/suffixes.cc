#include "gossip/roster/suffixes.h"

#include <algorithm>
#include <map>
#include <set>

namespace gossip {
namespace {

constexpr std::size_t kSuffixes = 26;

bool is_removed(const RosterStatus& status) { return status.member.state == RosterState::kRemoved; }

}  // namespace

char free_suffix(const Roster& roster, crdt::WallTime now) {
  struct Use {
    int now = 0;  // Uses by current members and usable tokens.
    int ever = 0;

    auto operator<=>(const Use&) const = default;
  };
  std::map<char, Use> uses;
  for (char suffix = 'a'; suffix <= 'z'; ++suffix) uses[suffix] = {};
  for (const auto& [key, status] : roster.members()) {
    Use& use = uses[status.member.suffix];
    ++use.ever;
    if (!is_removed(status)) ++use.now;
  }
  for (const Permit& permit : roster.outstanding(now)) {
    Use& use = uses[permit.suffix];
    ++use.ever;
    ++use.now;
  }
  return std::min_element(uses.begin(), uses.end(),
                          [](const auto& a, const auto& b) { return a.second < b.second; })
      ->first;
}

std::optional<std::string> member_with_suffix(const Roster& roster, char suffix) {
  std::set<char> taken;
  std::optional<std::string> owner;
  for (const auto& [key, status] : roster.members()) {
    if (is_removed(status)) continue;
    taken.insert(status.member.suffix);
    if (status.member.suffix == suffix && !owner) owner = status.member.name;
  }
  return taken.size() < kSuffixes ? owner : std::nullopt;
}

std::optional<std::string> suffix_owner(const Roster& roster, char suffix, crdt::WallTime now) {
  std::set<char> taken;
  std::optional<std::string> owner;
  for (const auto& [key, status] : roster.members()) {
    if (is_removed(status)) continue;
    taken.insert(status.member.suffix);
    if (status.member.suffix == suffix) owner = status.member.name;
  }
  for (const Permit& permit : roster.outstanding(now)) {
    taken.insert(permit.suffix);
    if (permit.suffix == suffix && !owner) owner = "the holder of token " + short_id(permit.id);
  }
  return taken.size() < kSuffixes ? owner : std::nullopt;
}

}  // namespace gossip
