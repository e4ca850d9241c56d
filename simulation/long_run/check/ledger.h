// What has really happened in a long run: what is broken, what senders have reported, what people
// were told and have answered, and what operators have configured. Nothing here comes from the
// store.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "simulation/long_run/check/checks.h"
#include "simulation/long_run/check/intent.h"
#include "simulation/long_run/check/staff.h"
#include "simulation/long_run/site/providers.h"
#include "simulation/long_run/story/story.h"

namespace simulation::long_run {

inline constexpr Time kLongAgo = -std::chrono::days(1000);
// Firings with shorter pauses between them form a series.
inline constexpr std::chrono::minutes kFlapPauseMax{10};
// After a longer pause, an alert escalates from the beginning.
inline constexpr std::chrono::minutes kResumePauseMax{30};

// The state of an alert that a message shows, and that an answer is about.
struct Version {
  int firing = 0;   // Counts the failures that Muster can tell apart, and the rises in severity.
  int failure = 0;  // The same without the rises.
  int series = 0;
  Rank rank = Rank::kUnknown;
  Rank highest = Rank::kFourth;  // Since the sender's last resolution.
  bool is_urgent = false;
};

struct GivenAnswer {
  enum class Kind { kAcknowledgement, kSnooze, kClosure };

  Kind kind = Kind::kAcknowledgement;
  std::string who{};
  Time at{0};
  Duration length{0};  // Of a snooze, and of the mute after a closure.
  Version version{};
  // Muster has confirmed it for this alert, and nothing can have replaced it since. Any other
  // answer allows silence, but does not require it.
  bool is_sure = false;
  bool is_for_all_policies = false;
  bool was_promised = false;  // The reply said that nobody else will be paged.
  std::string incident{};     // Whose resolution it is.
  Time worked_at{0};          // When anyone last did something about the alert.
  bool had_timeout = false;   // Each of the alert's policies had one then.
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

  Time fired_at = kLongAgo;
  Time may_fire_since = kLongAgo;  // Like `fired_at`, if the alert has not expired in between.
  Time routed_at = kLongAgo;
  Time urgent_since = kLongAgo;        // Like `fired_at`, but a rise of an urgent alert keeps it.
  Time behind_group_until = kLongAgo;  // It began soon after another alert of its group.
  Time reported_at = kLongAgo;
  Time recurred_at = kLongAgo;   // The latest event that followed a long time without one.
  bool was_muted = false;        // Its route rang nobody when it was last reported.
  bool was_ever_urgent = false;  // At some report of this failure.
  Time ended_at = kLongAgo;
  Time dated = kLongAgo;       // The start of the failure, by its latest report.
  Duration pause = -kLongAgo;  // Before this firing.
  int flaps = 0;               // How often it has fired again in this series.
  int group_flaps = 0;         // The most of any problem that Muster sees under the same key.
  int repeats = 0;             // How many reports in a row have come at the sender's interval.
  Time fell_at = kLongAgo;     // In severity.
  bool was_dropped = false;    // A complete group has left it out.
  std::optional<Time> group_ended_at{};
  Time beat_at = kLongAgo;  // Of a heartbeat: the last beat, or the last change of its entry.

  Time urgent_at = kLongAgo;            // When its route last asked for a ring.
  std::set<std::string> policies{};     // All that it has had since it last began anew.
  std::optional<Time> first_told_at{};  // Of this firing.
  Time last_told_at = kLongAgo;
  Time last_tried_at = kLongAgo;
  Hearers hearers{};
  bool may_have_expired = false;          // `close_after` has passed since its last report.
  bool may_have_expired_unheard = false;  // It has, while the alert was not meant to ring.
  bool is_steered = false;                // Someone has chosen whom it pages.
  Time touched_at = kLongAgo;             // By a person's answer, a flap or a change of severity.
  // Set once Muster may have a second alert or page for it, or one alert for it and another
  // problem. What follows from that counts as a breach of this promise.
  std::optional<Promise> first_suspect{};

  std::map<std::string, Told> told{};  // By responder.
  std::vector<GivenAnswer> answers{};  // The oldest first.

  // An edit has unmuted it since, and its sender will say whether it still fires.
  [[nodiscard]] bool awaits_report() const { return kind == Kind::kRepeats && was_muted; }
  [[nodiscard]] bool has_sure_route() const {
    return possible_policies.empty() && route_now.policies == route.policies;
  }
  [[nodiscard]] bool covers_all_policies(const GivenAnswer& answer) const {
    return answer.is_for_all_policies || policies.size() <= 1;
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

  // Routes the alert again if the message begins a round. Call it before checking the message.
  void note_round(const std::string& problem, Time at);
  // `named` are the problems_in() its text. Returns all problems that it may be about.
  std::vector<std::string> note_message(const Message& message, const std::string& recipient,
                                        std::vector<std::string> named);
  void add_answer(const std::string& problem, GivenAnswer answer);
  // For a command that may have ended the alert's answers, or passed it on.
  void unsettle(const std::string& problem, Time at);

  // --- Operators ---

  void configure(const nlohmann::json& file, Time at);
  // Call it before configure().
  void rename(const std::string& from, const std::string& to);

  // Returns the problems whose subjects the text has.
  [[nodiscard]] std::vector<std::string> problems_in(const std::string& text) const;
  [[nodiscard]] bool have_one_subject(const std::vector<std::string>& problems) const;

  const Story& story;
  std::set<std::string> broken;
  Knowledge known;
  Staff staff;
  Intent intent;
  Extremes extremes;
  Time changed_at = kLongAgo;      // The configuration or a shift.
  Time impaired_until = kLongAgo;  // While the peer or a provider is down.

 private:
  [[nodiscard]] Route route_at(const AlertFacts& alert, Time began) const;
  void route(AlertFacts& alert, Time at) const;
  void note_gap(AlertFacts& alert, Time at) const;
  void queue_behind_group(AlertFacts& alert, Time at) const;
  void begin_firing(AlertFacts& alert, bool is_rise, Time at);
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
