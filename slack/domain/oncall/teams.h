// A team has members and managers, and owns the schedules, policies and services that name it. See
// docs/reference/on-call.md.
#pragma once

#include <array>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "slack/domain/oncall/setup.h"
#include "slack/runtime/feature/caller.h"

namespace slack::oncall {

// The families of keys whose values can have an owner.
inline constexpr std::array kOwnedKeys{kScheduleKeys, kPolicyKeys, kServiceKeys};

struct Team {
  std::string name{};               // For display. May be empty.
  std::set<std::string> members{};  // Includes the managers.
  std::set<std::string> managers{};
};

[[nodiscard]] Team read_team(const ValueReader& root);

class Teams {
 public:
  // `setup` must outlive this object.
  explicit Teams(OnCallSetup& setup) : setup_(setup) {}

  [[nodiscard]] std::optional<Team> find(const std::string& name);
  // `family` is one of kOwnedKeys. Returns "" if no team owns the value.
  [[nodiscard]] std::string owner_of(std::string_view family, const std::string& name);
  // Returns the names of the schedules, policies and services that the team owns, with their
  // former names.
  [[nodiscard]] std::set<std::string> owned_by(const std::string& team);
  [[nodiscard]] std::set<std::string> managed_by(const std::string& user) {
    return naming(user, &Team::managers);
  }
  [[nodiscard]] std::set<std::string> with_member(const std::string& user) {
    return naming(user, &Team::members);
  }
  // Returns what a page for the team can start: its services' policies, or else its policies, or
  // else its schedules, or else its members.
  [[nodiscard]] std::set<std::string> targets_of(const std::string& team);
  // Whether the caller is an operator, or manages the team that owns the value.
  [[nodiscard]] bool may_edit(const Caller& caller, std::string_view family,
                              const std::string& name);

 private:
  [[nodiscard]] std::vector<std::string> entries_of(const std::string& team,
                                                    std::string_view family);
  [[nodiscard]] std::set<std::string> naming(const std::string& user,
                                             std::set<std::string> Team::* list);

  OnCallSetup& setup_;
};

// For SharedKey::authorize. A manager can change their team and what it owns, and can add people.
[[nodiscard]] AuthorizeEdit authorize_manager(const PeerView& peer, const std::string& user);
// For SharedKey::admit. Refuses people who share an account or an address.
[[nodiscard]] crdt::Result<void> admit_profiles(const ApplyPreview& preview);

}  // namespace slack::oncall
