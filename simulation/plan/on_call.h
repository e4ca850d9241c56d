// Who the paging workload pages. Each person has one role, so a message's recipient shows for which
// step it was sent.
//
//   Team   Policy    Steps
//   ops    team      the schedule "days", then U4 or U5. An answer lasts kAckTimeout.
//   db     solo      the schedule "nights"
//   net    twice     U8, and U8 again
//   web    any of these, or "typo", which does not exist. At first it is "team".
//   both   team and twice, each of which needs its own answer
//   other  none
//   shop   team      A service. Its critical alerts open an incident.
//   desk   solo      A service without incidents.
//
// The fallback pages U9. A service's alert is urgent if it is critical, and quiet otherwise.
#pragma once

#include <algorithm>
#include <array>
#include <cstddef>
#include <optional>
#include <string_view>

#include "simulation/core/virtual_time.h"

namespace simulation {

inline constexpr Duration kPagingStepWait = 10s;
inline constexpr Duration kRepeatAfter = 25s;
inline constexpr Duration kAckTimeout = 20s;
inline constexpr Duration kMuteAfterResolve = 10s;
// The people of "nights" have a second contact, which is for urgent pages only.
inline constexpr Duration kLaterContactAfter = 4s;

enum class PagedRole { kDays, kSecond, kNights, kTwice, kFallback };
inline constexpr std::size_t kPagedRoles = 5;

// The first entry stands for nobody.
inline constexpr std::array<std::string_view, 10> kPagedPeople{"",   "U1", "U2", "U3", "U4",
                                                               "U5", "U6", "U7", "U8", "U9"};

[[nodiscard]] inline std::optional<PagedRole> role_of(std::string_view person) {
  if (person.empty() || !std::ranges::contains(kPagedPeople, person)) return std::nullopt;
  if (person <= "U3") return PagedRole::kDays;
  if (person <= "U5") return PagedRole::kSecond;
  if (person <= "U7") return PagedRole::kNights;
  return person == "U8" ? PagedRole::kTwice : PagedRole::kFallback;
}

// Two participants take turns of an hour.
struct PagedSchedule {
  std::string_view name;
  PagedRole role;
  std::array<std::string_view, 2> participants;
  Time handoff;                 // The end of the first turn.
  std::string_view substitute;  // For overrides.
};
inline constexpr std::array<PagedSchedule, 2> kPagedSchedules{
    {{"days", PagedRole::kDays, {"U1", "U2"}, 50s, "U3"},
     {"nights", PagedRole::kNights, {"", "U6"}, 30s, "U7"}}};

struct PagedPolicy {
  std::string_view name;
  std::string_view team;  // Whose rule always names it.
  std::size_t size = 0;   // Of `steps`, with repetitions.
  std::array<PagedRole, 2> steps{};
};
inline constexpr std::array<PagedPolicy, 4> kPagedPolicies{
    {{"team", "ops", 2, {PagedRole::kDays, PagedRole::kSecond}},
     {"solo", "db", 1, {PagedRole::kNights}},
     {"twice", "net", 2, {PagedRole::kTwice, PagedRole::kTwice}},
     {"typo"}}};

struct PagedService {
  std::string_view name;  // Also that of the team whose rule names it.
  const PagedPolicy& policy;
  bool opens_incidents = false;
  // Its hours have this one pause each day.
  Time closes;
  Time opens;
};
inline constexpr std::array<PagedService, 2> kPagedServices{
    {{"shop", kPagedPolicies[0], true, 40s, 75s}, {"desk", kPagedPolicies[1], false, 70s, 105s}}};

// Returns nullptr if the team has none.
[[nodiscard]] inline const PagedService* paged_service_of(std::string_view team) {
  const auto* found = std::ranges::find(kPagedServices, team, &PagedService::name);
  return found == kPagedServices.end() ? nullptr : found;
}

// The teams whose policies the team "both" pages.
inline constexpr std::array<std::string_view, 2> kTeamsOfBoth{"ops", "net"};

// Returns the team under which kPagedPolicies lists the policy of `team`.
[[nodiscard]] inline std::string_view policy_team_of(std::string_view team) {
  const PagedService* service = paged_service_of(team);
  return service == nullptr ? team : service->policy.team;
}

}  // namespace simulation
