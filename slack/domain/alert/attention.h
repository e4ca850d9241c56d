// Decides what is being done about an alert, and what must be done now.
//
// The result depends only on stored facts, the present configuration and the time. However a page
// has ended, an alert that still fires therefore gets the next one. The dispatcher, the API,
// `doctor` and the metrics all use assess(). docs/design/paging.md states the rules.
#pragma once

#include <chrono>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "slack/domain/alert/standing.h"
#include "slack/domain/oncall/maintenance.h"
#include "slack/domain/oncall/policy.h"

namespace slack::alerts {

// An alert with several policies has the last of theirs.
enum class Attention {
  kNone,  // It does not fire, or is not meant to page.
  kAcknowledged,
  kMuted,
  kEscalating,
  kUnattended,
};

// Returns "" for kNone.
[[nodiscard]] std::string_view name_of(Attention attention);

// Whom a policy would notify now.
struct Reach {
  std::optional<oncall::Policy> policy{};  // Absent if there is no such policy.
  std::vector<bool> staffed{};             // For each step: whether it has someone.
  std::optional<crdt::WallTime> next_handoff{};

  [[nodiscard]] bool has_anyone() const;
};

// Everything besides the alert that its attention depends on.
struct Surroundings {
  crdt::WallTime now;
  const AlertConfig& config;
  const oncall::Maintenance& maintenance;
  IncidentLookup incidents;
  std::function<const std::optional<oncall::Policy>&(const std::string& name)> policy;
  // It evaluates schedules, and so costs much more.
  std::function<const Reach&(const std::string& policy)> reach;
  // Returns a stored time, or if a wrong clock has put that in the future, when it was first seen.
  std::function<crdt::WallTime(crdt::WallTime)> past;
  std::function<crdt::WallTime(const oncall::Hours&)> next_opening{};
  std::function<bool(const std::string& user)> has_left{};
  std::function<bool(const std::string& user, bool for_quiet_page)> has_contact_besides_slack{};
};

// How long a doubtful PageNeed waits.
inline constexpr std::chrono::seconds kDoubtWait{2};

// A page to start. Alerts with equal needs share one.
struct PageNeed {
  std::string target;
  std::string policy;  // These two are as in PageEntry.
  bool is_fallback = false;
  // Set to continue an escalation: the step, and how much of its wait is left.
  std::uint32_t step = 0;
  std::optional<std::chrono::seconds> wait_left{};
  std::optional<PageHold> hold{};         // The page begins in maintenance.
  std::set<std::string> ended_windows{};  // See Page::ended_windows.
  bool voids_answers = false;
  // Something that may make the page needless has not reached this peer, or is about to happen.
  bool is_doubtful = false;
  bool is_quiet = false;
  // These are as in PageEntry. The target of a handover is not the alert's own policy.
  crdt::WallTime answered_at{};
  bool is_handover = false;
  std::uint32_t next_step = 0;
};

// A page that must not be stopped.
struct KeptPage {
  std::string id;
  std::optional<PageHold> hold{};  // Set if maintenance keeps the alert from paging.
};

struct Assessment {
  AlertState state = AlertState::kResolved;
  Attention attention = Attention::kNone;
  // Who has acknowledged or muted the alert, and when its attention ends if nothing else happens.
  std::string by{};
  std::optional<crdt::WallTime> until{};

  std::vector<KeptPage> kept{};
  std::vector<PageNeed> needs{};
  std::optional<Answer> answer{};  // An acknowledgement or a mute that makes its pages needless.
  std::optional<crdt::WallTime> changes_at{};  // The result is valid until then.
};

[[nodiscard]] Routing routing_of(const AlertDetails& details, const AlertConfig& config);
// REQUIRES the record's details.
[[nodiscard]] Assessment assess(const AlertRecord& record, const Routing& routing,
                                const Surroundings& around);

// Returns the people whom the alert's unanswered pages have gone to.
[[nodiscard]] std::set<std::string> people_paged(const AlertRecord& record,
                                                 const Assessment& assessment,
                                                 const Surroundings& around);

}  // namespace slack::alerts
