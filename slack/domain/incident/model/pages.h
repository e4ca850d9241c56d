// The pages of an incident or a service. A *page* is one run of an escalation policy, for a set of
// alerts or at someone's request. Its end is not the end of its alerts: see
// slack/domain/alert/decide/attention.h.
//
// Each is stored below i/page/<id>/, so it is merged and purged with the incident. A service has
// many pages, and stores each below page/<id>/, which gives it a row of its own.
//
//   start           a PageStart
//   policy          a copy of the Policy, for the case that it is renamed or deleted
//   step/<n>        a PageStep, once that step has begun
//   sent/<route>    a PageOutcome: the latest message that a provider has accepted
//   failed/<route>  a PageOutcome: the latest failure
//   receipt/<id>    a PageReceipt, for each message that repeats on a phone until it is withdrawn
//   arrived/<route> present once a provider has reported a delivery. It has the number of steps.
//   ack/<actor>     the time of an acknowledgement
//   renewed/<actor> the time at which the actor last repeated it
//   answer          an Answer other than an acknowledgement. It comes with `stopped`.
//   alerts          PageAlerts. Each alert's own document names the page.
//   alert/records   present if it is a page for alerts. Its value is not read.
//   earlier         EarlierPages, if it continues an escalation
//   joined/<user>   a PageJoin
//   moved           present once a page in another incident runs its further steps
//   held            a PageHold, after which the page sends nothing more
//   after/<window>  present if that window had ended when the page began
//   exhausted       the time at which the last step ended
//   stopped         a PageStop, once nothing needs the page
//
// Release 0.3.0 has the labels of each alert at alert/<firing>, and over/<firing> after its end.
//
// A *route* is one contact of one person. Nothing is removed from a page, so an acknowledgement
// from either side of a partition holds.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include "crdt/base/instant.h"
#include "crdt/document/document.h"
#include "slack/base/text/labels.h"
#include "slack/domain/oncall/entries/policy.h"

namespace slack::incident {

inline constexpr std::string_view kPagesPath = "i/page";
inline constexpr std::string_view kServicePagesPath = "page";
inline constexpr char kServicePageMark = 's';  // Begins the id of a service's page.
inline constexpr std::string_view kRecordedAlerts = "records";
// The author of the steps and messages of pages.
inline constexpr std::string_view kPagerActor = "@muster";

struct PageStart {
  std::string target;  // A user, or the name of a policy or a schedule.
  std::string text;    // Markup. May be empty.
  std::string by;
  crdt::WallTime at;
  // Above that of every page for this target that the starting peer had.
  std::uint32_t generation = 0;
  // These are set if the page continues an earlier one. The steps before the first are empty.
  std::uint32_t first_step = 0;
  std::optional<std::chrono::seconds> first_wait{};
  bool answers_alone = false;  // False in the pages of release 0.3.0. See read_pages().
  bool is_by_command = false;  // A person has asked for it with `page`.

  // Whom the first step rings, if not only its own people.
  std::string returns_to{};  // Step 1 of this policy takes their place, because the alert is back.
  std::string also{};        // The alert's former holder.
  std::string skips{};       // Whoever has escalated.

  // These are for a page without alerts. See slack/domain/alert/requests.h.
  std::string request{};     // The id of the first page.
  std::string requested{};   // That page's target. A page for alerts has their policy here.
  crdt::WallTime follows{};  // These two are as in a PageEntry.
  std::uint32_t next_step = 0;

  static auto fields(auto& self) {
    return std::tie(self.target, self.text, self.by, self.at, self.generation, self.first_step,
                    self.first_wait, self.answers_alone, self.is_by_command, self.returns_to,
                    self.also, self.skips, self.request, self.requested, self.follows,
                    self.next_step);
  }

  // Returns the person who has asked for a policy's page, and whom it therefore skips, or "".
  [[nodiscard]] std::string sender() const { return is_by_command && by != requested ? by : ""; }
};

struct PageStep {
  crdt::WallTime at;
  std::uint32_t wait_seconds = 0;
  std::string people{};  // See join_names().

  static auto fields(auto& self) { return std::tie(self.at, self.wait_seconds, self.people); }

  [[nodiscard]] crdt::WallTime ends_at() const { return at + std::chrono::seconds(wait_seconds); }
  // Those who are expected to answer. A room counts only in a step without people.
  [[nodiscard]] std::set<std::string> responders() const;
  // Whether it had responders, and all of them have left.
  [[nodiscard]] bool is_deserted(const std::function<bool(const std::string&)>& has_left) const;
};

// Someone has taken a place in a step that had begun. They count among the people of `step`.
struct PageJoin {
  crdt::WallTime at;
  std::uint32_t step = 0;  // The latest that had begun.

  static auto fields(auto& self) { return std::tie(self.at, self.step); }
};

struct PageOutcome {
  std::uint32_t steps = 0;  // It accounts for this many of the page's steps.
  crdt::WallTime at{};      // For a failure, when the step should stop waiting for the route.
  bool final = false;       // Of a failure: it is not retried.
  bool bundled = false;     // The message was also about other pages.
  std::string external_id{};
  // 1 for the second message about the same steps. A failure with that number asks for it.
  std::uint32_t repeats = 0;
  bool is_outage = false;  // Of a failure: the provider would fail for anyone.
  // Of a direct message about an urgent page: other contacts are meant to wake its person.
  bool is_beside_others = false;

  static auto fields(auto& self) {
    return std::tie(self.steps, self.at, self.final, self.bundled, self.external_id, self.repeats,
                    self.is_outage, self.is_beside_others);
  }

  // Identifies the message among those of its route. Later ones are greater.
  [[nodiscard]] auto attempt() const { return std::pair(steps, repeats); }
  [[nodiscard]] bool replaces(const PageOutcome& other) const {
    return std::pair(attempt(), final) > std::pair(other.attempt(), other.final);
  }
};

struct PageReceipt {
  std::string route;
  crdt::WallTime at;
  std::string message;  // A packed SentMessage.

  static auto fields(auto& self) { return std::tie(self.route, self.at, self.message); }
};

// A maintenance window has covered all of the page's alerts.
struct PageHold {
  crdt::WallTime at;
  crdt::WallTime until;
  std::string window;

  static auto fields(auto& self) { return std::tie(self.at, self.until, self.window); }
};

struct PagedAlert {
  std::string id;
  std::string name;           // Markup.
  crdt::WallTime reported{};  // Its latest report when the page began.

  static auto fields(auto& self) { return std::tie(self.id, self.name, self.reported); }
};

// What is known of a page's alerts without their records.
struct PageAlerts {
  std::uint32_t count = 0;
  std::vector<PagedAlert> first{};
  bool has_hidden = false;  // One is private, and the incident is not.
  bool is_fallback = false;
  bool is_quiet = false;     // They are not urgent, so the page ends once it has reached someone.
  bool is_handover = false;  // A person has passed them on, so the policy is not repeated.
  std::string rooms{};       // Those of their service. See join_names().
  std::string unused{};
  bool is_back = false;  // They have paged before, and had ended.

  static auto fields(auto& self) {
    return std::tie(self.count, self.first, self.has_hidden, self.is_fallback, self.is_quiet,
                    self.is_handover, self.rooms, self.unused, self.is_back);
  }
};

// People whom one step of an escalation was the first to notify.
struct Tried {
  std::string people;  // See join_names(). kEveryone stands for a list that is too long to store.
  crdt::WallTime since{};  // Their contacts' delays count from here. Zero if none is owed.

  static auto fields(auto& self) { return std::tie(self.people, self.since); }
};

inline constexpr std::string_view kEveryone = "*";

[[nodiscard]] bool has_tried(const std::vector<Tried>& tried, std::string_view user);

// What an escalation had done before this page took it over.
struct EarlierPages {
  std::vector<Tried> tried{};
  crdt::WallTime until{};     // This page owes the messages that were due later.
  std::string step_people{};  // Of the step that this page resumes.
  bool sends_step = false;    // The earlier page still sends that step's messages.

  static auto fields(auto& self) {
    return std::tie(self.tried, self.until, self.step_people, self.sends_step);
  }
};

struct PageStop {
  crdt::WallTime at;
  std::string answered_by{};  // Set if its alerts were acknowledged in some other way.

  static auto fields(auto& self) { return std::tie(self.at, self.answered_by); }
};

struct Acknowledgement {
  crdt::WallTime at;
  std::string by;
  bool is_indirect = false;  // It comes from a PageStop, and acknowledges no further alert.

  auto operator<=>(const Acknowledgement&) const = default;
};

// What someone has said to a page, or to one alert. The latest counts.
struct Answer {
  // Stored as numbers.
  enum class Kind { kAcknowledge, kSnooze, kEscalate, kReassign, kUnacknowledge, kCancel };

  Kind kind = Kind::kAcknowledge;
  crdt::WallTime at{};
  std::string by{};
  std::chrono::seconds duration{0};  // Of a snooze, and of the mute after canceling.
  std::string target{};              // Whom to page instead.

  static auto fields(auto& self) {
    return std::tie(self.kind, self.at, self.by, self.duration, self.target);
  }

  [[nodiscard]] bool mutes() const { return kind == Kind::kSnooze || kind == Kind::kCancel; }
};

struct Page {
  std::string id;
  PageStart start;
  std::vector<PageStep> steps;
  std::map<std::string, PageOutcome> sent;  // By route.
  std::map<std::string, PageOutcome> failed;
  std::vector<Acknowledgement> acknowledgements;  // The earliest first.
  std::optional<oncall::Policy> policy{};
  PageAlerts alerts{};
  // In a page of release 0.3.0: the labels of the alerts that are not over, by firing.
  std::map<std::string, Labels> listed_alerts{};
  bool lists_alerts = false;         // Including those that are over.
  bool is_stopped_for_good = false;  // Release 0.3.0 has stopped it.
  bool has_alerts = false;
  std::optional<PageHold> hold{};
  std::optional<crdt::WallTime> exhausted{};
  std::optional<crdt::WallTime> stopped_at{};
  // Also set without `stopped_at`, for a page without alerts while its incident is closed.
  bool stopped = false;
  std::set<std::string> ended_windows{};  // They do not hold it, even if this peer has no end yet.
  std::optional<Answer> other_answer{};
  std::vector<PageReceipt> receipts{};
  std::map<std::string, crdt::WallTime> renewals{};  // By actor.
  std::optional<EarlierPages> earlier{};
  bool has_moved = false;
  std::map<std::string, PageJoin> joined{};  // By user.

  // Returns when the step with this index began to notify the user.
  [[nodiscard]] crdt::WallTime notified_at(std::size_t step, const std::string& user) const;
  // Returns nullptr unless the route's latest message has failed, before or after it was accepted.
  [[nodiscard]] const PageOutcome* failure_of(const std::string& route) const;
  // Leaves out indirect acknowledgements.
  [[nodiscard]] std::optional<Answer> latest_answer() const;
  [[nodiscard]] bool is_snoozed(crdt::WallTime now) const;
  // Whether it has neither been acknowledged nor stopped.
  [[nodiscard]] bool waiting() const { return acknowledgements.empty() && !stopped; }
  // Whether further steps follow.
  [[nodiscard]] bool escalating() const { return waiting() && !exhausted && !hold && !has_moved; }
  // Whether maintenance holds it.
  [[nodiscard]] bool held() const { return waiting() && hold; }
  // A page that has been held from its start has asked nobody.
  [[nodiscard]] bool awaits_answer() const { return waiting() && !(hold && steps.empty()); }
  // Whether it is quiet and has reached someone who is still here, which is all that it does.
  [[nodiscard]] bool has_told_someone(
      const std::function<bool(const std::string&)>& has_left) const;
  // Everyone whom its steps have named.
  [[nodiscard]] std::vector<std::string> people() const;
  // The same with their times, after those of the earlier pages.
  [[nodiscard]] std::vector<Tried> tried() const;
  // The responders for whom a provider has accepted a message that has not failed since. A
  // direct message that is beside other contacts does not count.
  [[nodiscard]] std::set<std::string> reached() const;
};

// Returns the path below which the page is stored.
[[nodiscard]] std::string page_root(std::string_view id);
// Returns "<root>/<part>", followed by the escaped name if there is one.
[[nodiscard]] std::string page_path(std::string_view id, std::string_view part,
                                    std::string_view name = {});

// Only for an incident's document.
[[nodiscard]] inline bool has_pages(const crdt::Document& document) {
  return document.find_group(kPagesPath) != nullptr;
}

struct Incident;
struct Settings;
// Whether the incident is open and urgent, and no page has named anyone or is about to. The alerts
// that people have put on an incident have had their pages elsewhere.
[[nodiscard]] bool has_paged_nobody(const crdt::Document& document, const Incident& incident,
                                    const Settings& settings);
// Whether any page has Page::lists_alerts. It decodes no value, so it is cheaper than read_pages().
[[nodiscard]] bool has_listed_alerts(const crdt::Document& document);

// Returns the pages in the order of their start. Pages that release 0.3.0 began for one target, on
// two sides of a partition, share the acknowledgements that came after both starts.
[[nodiscard]] std::vector<Page> read_pages(const crdt::Document& document);
// Also returns what is stored of pages without a start. A link can answer a page that has not
// reached this peer, or that has been removed.
[[nodiscard]] std::vector<Page> read_pages_and_fragments(const crdt::Document& document);

}  // namespace slack::incident
