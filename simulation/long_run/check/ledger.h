// What has really happened in a long run: what is broken, what senders have reported, what people
// were told and have answered, and what operators have configured. Nothing here comes from the
// store.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "simulation/long_run/check/checks.h"
#include "simulation/long_run/check/intent.h"
#include "simulation/long_run/check/staff.h"
#include "simulation/long_run/site/providers.h"
#include "simulation/long_run/story/story.h"

namespace simulation::long_run {

inline constexpr Time kLongAgo = -std::chrono::days(1000);
// An alert that returns within this time keeps its snooze and its chain.
inline constexpr std::chrono::minutes kReturnWithin{12};
inline constexpr std::chrono::minutes kMessageDelayMax{20};  // By a cap on texts and calls.

// The state of an alert that a message shows, and that an answer is about.
struct Version {
  int series = 0;   // Counts the firings that do not return within kReturnWithin.
  int failure = 0;  // Counts all firings, and each time that the alert becomes urgent.
  int firing = 0;   // The same with the rises in severity.
  // A report without a severity does not lower this.
  Rank rank = Rank::kFourth;
  bool is_urgent = false;
};

// An answer that has not been ended by a report or by a later answer.
struct Hold {
  enum class Kind { kAcknowledgement, kSnooze, kCancellation, kClosure };

  Kind kind = Kind::kAcknowledgement;
  std::string who{};
  Time at{0};
  Duration length{0};  // Unless it is an acknowledgement.
  Version version{};   // That its author saw.
  // Muster has confirmed it for this alert, and nothing can have replaced it since. Any other
  // hold allows silence, but does not require it.
  bool is_sure = false;
  bool was_promised = false;  // The reply said that nobody else will be paged.
  std::string incident{};     // Whose resolution it is.
  Time worked_at{0};          // When anyone last did something about the alert.
  bool had_timeout = false;   // Each of the alert's policies had one then.

  [[nodiscard]] bool acknowledges() const { return kind == Kind::kAcknowledgement; }
  // A cancellation and a closure last their time, whatever the sender reports.
  [[nodiscard]] bool is_about_firing() const { return acknowledges() || kind == Kind::kSnooze; }
};

// The latest message about an alert to one responder.
struct Told {
  Version version{};
  std::string link{};
  std::vector<std::string> links{};  // Those of all messages about this series of firings.
  bool is_alone = false;  // The message names the alert and no other, and its page still counts.
};

// Whom the messages about one firing have reached.
struct Hearers {
  bool has_any = false;              // By a contact other than a direct message.
  std::set<std::string> in_slack{};  // By a direct message.
  std::set<std::string> failed{};    // A message to another of their contacts has failed.

  [[nodiscard]] bool has_heard() const;
};

struct AlertFacts {
  Kind kind = Kind::kEvents;
  bool is_firing = false;  // By the sender's last word.
  slack::Labels labels{};  // With the severity.
  std::string bound_service{};
  std::string last_service{};  // That a report of this firing was routed to.
  Route route{};               // Of its latest round.
  Route route_now{};           // Of a round that begins now.
  // Those of the routes that a round may have taken, where the messages do not show when it began.
  std::set<std::string> possible_policies{};
  Version version{};

  Time fired_at = kLongAgo;  // Or rose in severity.
  Time routed_at = kLongAgo;
  Time reported_at = kLongAgo;
  Time ended_at = kLongAgo;
  Time urgent_since = kLongAgo;        // Including pauses within kReturnWithin.
  Time urgent_at = kLongAgo;           // When it last fired with a route that asks for a ring.
  Rank peak = Rank::kFourth;           // Since `urgent_since`.
  Time behind_group_until = kLongAgo;  // It began soon after another alert of its group.
  Time dated = kLongAgo;               // The start of the failure, by its latest report.
  int repeats = 0;               // How many reports in a row have come at the sender's interval.
  bool was_muted = false;        // Its route rang nobody when it was last reported.
  bool was_ever_urgent = false;  // At some report of this series.
  bool follows_pause = false;    // This failure is the first, or the one before was resolved.
  bool was_dropped = false;      // A complete group has left it out.
  std::optional<Time> group_ended_at{};
  Time beat_at = kLongAgo;        // Of a heartbeat: the last beat, or the last change of its entry.
  bool may_have_expired = false;  // `close_after` has passed since its last report.
  bool may_have_expired_unheard = false;  // It has, while the alert was not meant to ring.

  // Unless a hold covers the alert, its whole chain must ring after the first of these times, and
  // step 1 after the second.
  Time chain_since = kLongAgo;
  Time first_step_since = kLongAgo;
  std::string former_holder{};       // Who must ring with step 1.
  std::set<std::string> holders{};   // Who may, because of a snooze or a rise in this series.
  std::set<std::string> policies{};  // All that it has had in this series.
  bool is_passed_on = false;         // In this series.
  bool is_steered = false;           // It was passed on, or escalated since its last hold.
  Time asked_at = kLongAgo;          // When a person last did either.
  Time touched_at = kLongAgo;        // By a person's answer, a return or a change of severity.
  std::vector<Hold> holds{};         // The oldest first.

  std::optional<Time> first_told_at{};  // Of this firing.
  Time last_told_at = kLongAgo;
  Time last_tried_at = kLongAgo;
  Hearers hearers{};
  std::map<std::string, Told> told{};  // By responder.

  // An edit has unmuted it since, and its sender will say whether it still fires.
  [[nodiscard]] bool awaits_report() const { return kind == Kind::kRepeats && was_muted; }
  [[nodiscard]] bool has_sure_route() const {
    return possible_policies.empty() && route_now.policies == route.policies;
  }
  [[nodiscard]] bool covers_all_policies(const Hold& hold) const {
    return hold.kind == Hold::Kind::kClosure || policies.size() <= 1;
  }
  // Whether nothing but its senders' reports and its one route have decided whom it rings.
  [[nodiscard]] bool follows_route() const {
    return !is_steered && has_sure_route() && policies == route.policies;
  }
};

// An override that nothing later overlaps.
struct Cover {
  std::string schedule;
  std::string person;
  Time end{0};
};

// The facts that restoring a backup takes back.
struct Knowledge {
  std::map<std::string, AlertFacts> alerts;  // By problem.
  std::vector<Window> windows;               // That people have started.
  std::vector<Cover> covers;
  std::map<std::string, std::vector<Absence>> absences;  // That people have entered, by handle.
  std::map<std::string, Time> took_shift_at;             // By handle.
  Intent::Names present_names;
};

class Ledger {
 public:
  explicit Ledger(const Story& story);

  // --- Senders. Only deliveries that Muster has accepted count. ---

  // `is_dated_anew` if the report shows that the failure began after the one reported before.
  void report(const std::string& problem, const std::string& severity,
              const std::string& bound_service, bool is_dated_anew, Time at);
  void resolve(const std::string& problem, Time at);
  // Notes what follows from time alone: missing heartbeats, and `close_after`.
  void advance(Time now);

  // --- People ---

  // For every message, also one that is about no problem.
  void note_attempt(const Message& message);
  // Routes the alert again if the message begins a round. Call it before checking the message.
  // One that follows a change of duties, at `duties_changed_at`, may be for a newcomer (rule 3).
  void note_round(const std::string& problem, Time at, Time duties_changed_at);
  // `named` are the problems_in() its text. Returns all problems that it may be about.
  std::vector<std::string> note_message(const Message& message, const std::string& recipient,
                                        std::vector<std::string> named);
  void add_hold(const std::string& problem, Hold hold);
  // For `unack`, `escalate` and `reassign`. `is_sure` if the command has applied to the alert.
  void end_hold(const std::string& problem, const std::string& command, bool is_sure, Time at);

  // --- Operators ---

  void configure(const nlohmann::json& file, Time at);
  // Call it before configure().
  void rename(const std::string& from, const std::string& to);

  // Returns the problems whose subjects the text has.
  [[nodiscard]] std::vector<std::string> problems_in(const std::string& text) const;
  [[nodiscard]] bool have_one_subject(const std::vector<std::string>& problems) const;

  // Whether a cap can have held back a message to the contact since then.
  [[nodiscard]] bool may_be_capped(const Contact& contact, Time since) const;
  // The earliest time at which the hold can end by itself.
  [[nodiscard]] Time earliest_end_of(const Hold& hold) const;

  const Story& story;
  std::set<std::string> broken;
  Knowledge known;
  Staff staff;
  Intent intent;
  Extremes extremes;
  Time changed_at = kLongAgo;      // The configuration or a shift.
  Time impaired_until = kLongAgo;  // While the peer or a provider is down.
  // From a stop until the peer has run for 15 minutes. It applies no `close_after` then.
  std::pair<Time, Time> closes_nothing{kLongAgo, kLongAgo};
  Time stood_in_at = kLongAgo;  // Someone had a place until the cover of an absence was accepted.
  Time failed_at = kLongAgo;    // Of any message.

 private:
  std::map<std::string, Time> used_at_;  // By the key of a contact.

  [[nodiscard]] Route route_at(const AlertFacts& alert, Time began) const;
  void route(AlertFacts& alert, Time at) const;
  void queue_behind_group(AlertFacts& alert, Time at) const;
  void note_change(AlertFacts& alert, const Route& next, bool is_dated_anew, Time at) const;
  void note_rise(AlertFacts& alert, const Route& next, Time at) const;
  void join_group(const std::string& problem, Time at);
  void report_if_missing(const std::string& problem, Time now);
};

// Whether it is a page for an alert of Muster about itself.
[[nodiscard]] bool is_self_page(const Message& message);
// Whether it only tells a room or a channel about an alert. That begins no round, and tells nobody.
[[nodiscard]] bool is_notice_for(const std::string& recipient, const Message& message);
// Whether a message or a reply counts alerts that it does not name.
[[nodiscard]] bool counts_others(const std::string& text);

}  // namespace simulation::long_run
