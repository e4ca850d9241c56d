// What playbooks have left in an incident. It is a copy, so editing a playbook changes no incident.
//
//   i/run/<playbook>   a PlaybookRun. It counts while the flag i/playbook/<playbook> is on.
//   i/matched          a hash of the traits for which playbooks were last selected
//   i/on_call/<task>   an OnCallPick
//   t/<id>/role        a RoleTask
#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "crdt/document/document.h"
#include "slack/domain/incident/settings/playbook.h"

namespace slack::incident {

inline constexpr std::string_view kPlaybookFlagsPath = "i/playbook";
inline constexpr std::string_view kPlaybookRunsPath = "i/run";
inline constexpr std::string_view kMatchedPath = "i/matched";

struct PlaybookRun {
  std::string invited{};  // See join_names().
  // The incident has a channel of its own or none, so an invitation discloses nothing else.
  bool grants_access = false;
  std::vector<std::string> announce{};
  std::vector<PresetLink> links{};
  std::chrono::seconds update_every{0};
  // Some people or addresses depend on what the incident does not have yet.
  bool awaits_service = false;
  bool awaits_values = false;

  static auto fields(auto& self) {
    return std::tie(self.invited, self.grants_access, self.announce, self.links, self.update_every,
                    self.awaits_service, self.awaits_values);
  }
};

// The runs of an incident together. The pointers are valid until the document changes.
struct Routine {
  std::map<std::string, const crdt::Leaf*> invited{};  // With the earliest run that names them.
  std::set<std::string> admitted{};                    // Those of them who may see the incident.
  std::set<std::string> announce{};
  std::vector<PresetLink> links{};
  std::chrono::seconds update_every{0};  // The shortest, or zero if no playbook sets it.
};

[[nodiscard]] Routine read_routine(const crdt::Document& document);

// A task that follows whoever holds a role.
struct RoleTask {
  std::string role;
  std::string holder{};  // As of the last change to the task's assignees for it.
  // What that change was derived from, as results of join_names(): the role's former holders, and
  // the task's assignees. Release 0.6.0 stored neither.
  std::string former{};
  std::optional<std::string> assignees{};

  static auto fields(auto& self) {
    return std::tie(self.role, self.holder, self.former, self.assignees);
  }
};

// Whether a task goes to a role's new holder. It stays with someone who has taken it in place of
// the former one.
[[nodiscard]] bool follows_role(const std::set<std::string>& assignees,
                                const std::set<std::string>& former_holders);

// Whom a playbook has given a task because they were on call, as far as its peer knew.
struct OnCallPick {
  std::string target;
  bool is_for_service = false;  // The target is the policy of the incident's service.
  crdt::WallTime at{};
  std::string people{};  // See join_names().
  std::string named{};   // Those who have the task in any case.
  std::uint32_t corrections = 0;

  static auto fields(auto& self) {
    return std::tie(self.target, self.is_for_service, self.at, self.people, self.named,
                    self.corrections);
  }
};

[[nodiscard]] inline std::string on_call_pick_path(std::string_view task) {
  return crdt::concat("i/on_call/", task);
}

[[nodiscard]] inline std::string role_task_path(std::string_view task) {
  return crdt::concat("t/", task, "/role");
}

}  // namespace slack::incident
