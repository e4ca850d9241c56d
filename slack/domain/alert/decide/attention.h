// Decides what is being done about an alert, and what must be done now.
//
// The result depends only on the record, the present configuration, the time, and when someone last
// worked on the alert's incident. However a page has ended, an alert that still fires therefore
// gets the next one. The dispatcher, the API, `doctor` and the metrics all use assess().
// docs/reference/alert-life.md states the rules.
#pragma once

#include <chrono>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "slack/domain/alert/model/record.h"
#include "slack/domain/alert/model/routing.h"
#include "slack/domain/oncall/entries/policy.h"
#include "slack/domain/oncall/maintenance.h"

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
  std::vector<std::set<std::string>> people{};  // For each step, its candidates.

  // `person` may be empty.
  [[nodiscard]] bool has_anyone_but(const std::string& person) const;
  // Returns those of the first step that has any.
  [[nodiscard]] std::set<std::string> first_people() const;
};

// Everything besides the alert that its attention depends on.
struct Surroundings {
  crdt::WallTime now;
  const AlertConfig& config;
  const oncall::Maintenance& maintenance;
  std::function<const std::optional<oncall::Policy>&(const std::string& name)> policy;
  // It evaluates schedules, and so costs much more.
  std::function<const Reach&(const std::string& policy)> reach;
  std::function<bool(const std::string& target)> has_someone_present;
  std::function<bool(const std::string& policy, const std::string& fallback)> falls_back;
  // Returns a stored time, or if a wrong clock has put that in the future, when it was first seen.
  std::function<crdt::WallTime(crdt::WallTime)> past;
  std::function<crdt::WallTime(const oncall::Hours&)> next_opening{};
  std::function<bool(const std::string& user)> has_left{};
  // Returns the time from which the user is deactivated.
  std::function<std::optional<crdt::WallTime>(const std::string& user)> leaves_at{};
  // Returns when the user or any person last worked on the incident, or `since` if that is later.
  std::function<crdt::WallTime(const std::string& incident, const std::string& user,
                               crdt::WallTime since)>
      worked_at{};
  // Returns the start of the user's present or next absence.
  std::function<std::optional<crdt::WallTime>(const std::string& user)> goes_away{};
  std::optional<crdt::WallTime> deserted_since{};  // See Isolation.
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
  std::optional<EarlierPages> earlier{};
  bool is_requested = false;  // A person has asked for it, so it waits for nothing.
  // Something that may make the page needless has not reached this peer, or is about to happen.
  bool is_doubtful = false;
  bool is_quiet = false;
  bool begins_again = false;  // An answer or a closure has ended, so there is no `delay`.
  // These three are as in PageStart.
  std::string returns_to{};
  std::string also{};
  std::string skips{};
  // These are as in PageEntry. The target of a handover is not the alert's own policy.
  crdt::WallTime follows{};
  bool is_handover = false;
  std::uint32_t next_step = 0;
  crdt::WallTime rerouted_at{};  // Set only if this page takes another route.
};

// A page that must not be stopped.
struct KeptPage {
  // An alert that needs more of a page than another prevails.
  enum class Use {
    kUnsentMessages,  // A later round has begun.
    kAnswers,         // Its alert is stale, or a page in another incident has the further steps.
    kSteps,
  };

  std::string id;
  std::string incident;
  Use use = Use::kSteps;
  std::optional<PageHold> hold{};  // Set if maintenance keeps the alert from paging.
  std::shared_ptr<const Progress> progress{};
  std::string policy{};  // Whose chain it is in.
};

// Half of an acknowledgement's time has passed, or its holder has gone away.
struct Reminder {
  std::string holder;
  crdt::WallTime at;
  crdt::WallTime ends_at;
  SourceKind source = SourceKind::kUnstated;  // It decides what happens then.
  // A page whose link renews it. Both are empty if the alert has had none.
  std::string incident{};
  std::string page{};
  std::string person{};  // Who is reminded.
};

// A firing alert is escalating, is unattended, or has a silence.
struct Assessment {
  AlertState state = AlertState::kResolved;
  Attention attention = Attention::kNone;
  // Who has acknowledged or muted the alert, and when its attention ends if nothing else happens.
  std::string by{};
  std::optional<crdt::WallTime> until{};
  std::optional<Silence> silence{};
  std::set<std::string> owners{};  // Of a stale alert: those who are on call for it.
  std::vector<Reminder> reminders{};
  bool is_heard_of = false;
  // The people whose acknowledgements hold, and can be renewed.
  std::set<std::string> renewable_by{};

  std::vector<KeptPage> kept{};
  std::vector<PageNeed> needs{};
  std::optional<Answer> answer{};  // An acknowledgement or a mute that makes its pages needless.
  // The result is valid until then, or until a handoff changes a Reach that it has read.
  std::optional<crdt::WallTime> changes_at{};
};

[[nodiscard]] Routing routing_of(const AlertDetails& details, const AlertConfig& config,
                                 crdt::WallTime began);
// These REQUIRE the record's details.
[[nodiscard]] Routing routing_of(const AlertRecord& record, const AlertConfig& config);
[[nodiscard]] AlertVersion version_of(const AlertRecord& record, const Routing& routing);
[[nodiscard]] Assessment assess(const AlertRecord& record, const Routing& routing,
                                const Surroundings& around);

// Whether what was done for `earlier` also holds for the alert as it is now.
[[nodiscard]] bool covers(const AlertRecord& record, const Routing& routing,
                          const Settings& settings, const AlertVersion& earlier);

// Whether someone has been reached about the alert as it is now, or has answered it.
[[nodiscard]] bool is_heard_of(const AlertRecord& record, const Routing& routing,
                               const Settings& settings);

// Whether what was done at the severity and urgency of `earlier` also holds at those of `routing`.
[[nodiscard]] bool covers_severity(const AlertVersion& earlier, const Routing& routing,
                                   const Settings& settings);

// Returns the time until which a closure mutes the firing alert, or nothing if none does. The time
// can be past.
[[nodiscard]] std::optional<crdt::WallTime> muted_by_closure(const AlertRecord& record,
                                                             const Routing& routing,
                                                             const AlertConfig& config);

// Returns the people whom the alert's unanswered pages have gone to.
[[nodiscard]] std::set<std::string> people_paged(const Assessment& assessment);

}  // namespace slack::alerts
