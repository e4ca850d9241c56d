// An alert's own document. It holds facts, from which attention.h derives the alert's state.
//
// One document serves all firings of an alert. Its key is alert/k/<hash> for the key of a sender's
// events, and alert/a/<hash> for an alert of a group. It has these paths:
//
//   d/<hash>/<n>  the parts of the AlertDetails
//   l/<name>      a Listing, for each of the latest firings
//   end           the Resolution
//   p/<page>      a PageEntry, for each of the latest pages that were started for the alert
//   answer/<hash> a RecordedAnswer. Releases up to 0.6.0 have one at `ack` too.
//   closed        a Closure. Release 0.4.0 has its first fields at `again`, once it is reported.
//   omitted       an Omission
//   purged        AlertDetails without the sender's text. See purge_details().
//   trial         a TrialResult
//   turn          a GroupTurn
//   unmatched     an UnmatchedResolution. It is removed with the details.
//
// Release 0.3.0 writes only `l` and `end`, and only for keys. Times are in whole milliseconds, and
// a report or a resolution is dated after all those that its peer has seen.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include <algorithm>
#include <memory>
#include "slack/domain/alert/model/alert.h"
#include "slack/domain/alert/model/answers.h"
#include "slack/domain/alert/model/progress.h"
#include "slack/domain/alert/model/report_pattern.h"
#include "slack/domain/alert/model/scope.h"
#include "slack/domain/incident/model/pages.h"
#include "slack/domain/incident/vocabulary/home.h"
#include "slack/runtime/derived/decoded.h"
#include "slack/runtime/feature/documents.h"

namespace slack::alerts {

inline constexpr std::chrono::milliseconds kTick{1};
inline constexpr std::size_t kListingsKept = 8;

// A part of AppSettings. Only the simulator and the tests change it, so that short runs reach it.
struct PageLimits {
  // For each policy of a firing alert. The links in its older pages no longer answer it.
  std::size_t per_alert = 16;
  // A document is never too full for a new page, however many of its alerts keep firing.
  std::size_t per_document = 300;
};

[[nodiscard]] inline bool is_record_key(std::string_view key) {
  return documents::kKeyedAlert.has(key) || documents::kGroupedAlert.has(key);
}
// An alert's id is its key without "alert/" and the slash. The second returns "" for no id.
[[nodiscard]] std::string alert_id(std::string_view key);
[[nodiscard]] std::string record_key(std::string_view id);

// The key of the record for an alert that a page of release 0.3.0 lists under `firing`.
[[nodiscard]] std::string inherited_record_key(const std::string& incident,
                                               const std::string& firing);

// The packed AlertDetails are cut at this size, which is more than the largest event.
inline constexpr std::size_t kDetailBytesMax = 90 * crdt::kValueBytesMax;

// The latest report.
struct AlertDetails {
  Alert alert{};
  std::string group_key{};
  Labels group_labels{};
  std::string token{};  // The name of the sender's.
  bool is_private = false;
  std::string severity{};  // The firing's highest, with its position among the severities.
  std::uint32_t rank = 0;
  Labels scope{};  // What the labels of the firing's reports have in common, if they differ.
  // The labels of those of the firing's other reports that page another policy.
  std::vector<Labels> other_labels{};
  // Set if the labels do not tell them: they were too large to store whole, or the alert stands
  // for a page of release 0.3.0 (see store/inherited.h).
  std::vector<std::string> fixed_policies{};
  std::string token_service{};  // To which the token is bound.
  std::string last_service{};   // It keeps a firing alert that the rules no longer give to anyone.
  // Of an event. Releases up to 0.5.0 have not stored it.
  std::string key{};

  static auto fields(auto& self) {
    return std::tie(self.severity, self.rank, self.is_private, self.token, self.group_key,
                    self.group_labels, self.scope, self.other_labels, self.fixed_policies,
                    self.token_service, self.last_service, self.alert, self.key);
  }

  // Those that a maintenance window must match.
  [[nodiscard]] const Labels& window_labels() const { return scope.empty() ? alert.labels : scope; }
};

// The incident that shows one firing, or else the service that has it.
struct Listing {
  // The FiringId on the timeline of `group`. In a storm's summary, a key has that of its entry.
  crdt::WallTime start;
  std::uint64_t fingerprint = 0;
  std::string group;     // Empty if no group has put it there: it is with a service, or attached.
  std::string incident;  // The name of a Home.
  std::string actor;
  crdt::WallTime triggered;  // By the latest report.
  std::string severity;      // The highest that a report demanded.
  // When its first report arrived, if not at `start`, and the start that a group's sender gave.
  crdt::WallTime began{};
  crdt::WallTime sent_start{};
  std::string mark{};       // Stands for a seen flag, if the incident has none for the firing.
  bool is_private = false;  // The incident is.
  std::chrono::seconds pause{0};  // From the end of the previous firing to its first report.
  ReportPattern pattern{};

  static auto fields(auto& self) {
    return std::tie(self.start, self.fingerprint, self.group, self.incident, self.actor,
                    self.triggered, self.severity, self.began, self.sent_start, self.mark,
                    self.is_private, self.pause, self.pattern);
  }

  [[nodiscard]] FiringId id() const { return {start, fingerprint}; }
  [[nodiscard]] std::string name() const { return incident + ' ' + id().text(); }
  [[nodiscard]] Home home() const { return Home::from_name(incident).value_or(Home()); }
  [[nodiscard]] crdt::WallTime first_report() const {
    return began == crdt::WallTime() ? start : began;
  }
  // When a report last made it begin to page.
  [[nodiscard]] crdt::WallTime routed_at() const {
    return std::max({first_report(), pattern.failed_anew, pattern.relisted});
  }
};

struct Resolution {
  crdt::WallTime at{};
  crdt::WallTime sent_end{};     // The sender's own time, for an alert of a group.
  crdt::WallTime stored_at{};    // Zero only if there is no resolution.
  std::string closed_by{};       // Set unless the sender has resolved the alert.
  crdt::WallTime known_start{};  // The latest Listing::sent_start that the resolving peer had.

  static auto fields(auto& self) {
    return std::tie(self.at, self.sent_end, self.stored_at, self.closed_by, self.known_start);
  }
};

// Names a page that was started for the alert. Each page has its alerts from its start, so no merge
// can extend an answer to another alert.
struct PageEntry {
  std::string page{};  // It is the entry's path.
  std::string incident{};
  std::string policy{};  // That the alert asked for. For the fallback, the one that has failed.
  AlertVersion version{};
  std::uint32_t number = 0;  // Above all that the starting peer had for the alert.
  bool is_fallback = false;
  bool unused = false;
  bool had_ended = false;    // Under release 0.3.0. Only stored_silence.cc reads it.
  crdt::WallTime follows{};  // The answers up to this time are spent. See decide/hold.h.
  // If a person has passed the alert on: to whom, and the step with which its policy goes on if
  // they do not answer.
  std::string handed_to{};
  std::uint32_t next_step = 0;
  bool continues_move = false;        // The alert's previous page is in another incident.
  std::optional<Progress> outcome{};  // Once the page has no further step.
  crdt::WallTime rerouted_at{};       // When a round last took another route, because of its hours.

  // collect() sets these, and they are not stored.
  std::shared_ptr<const Progress> live{};  // Null if this peer does not have the page.
  bool is_elsewhere = false;  // The page is not in the incident that shows the alert now.

  static auto fields(auto& self) {
    return std::tie(self.incident, self.policy, self.version, self.number, self.is_fallback,
                    self.unused, self.had_ended, self.follows, self.handed_to, self.next_step,
                    self.continues_move, self.outcome, self.rerouted_at);
  }

  // Returns nullptr if the page must be replaced: this peer lacks it, and its job may not be done.
  [[nodiscard]] const Progress* progress() const {
    if (live || !outcome) return live.get();
    return outcome->is_waiting && outcome->ran_out_at && outcome->reached.empty() ? nullptr
                                                                                  : &*outcome;
  }
};

// A person has closed the alert's incident, and had the alert before them.
struct Closure {
  AlertVersion version{};  // The one that was closed, or the first that was reported afterwards.
  std::string incident{};
  crdt::WallTime at{};
  bool had_ended = false;  // Before the alert had a record. Only stored_silence.cc reads it.
  bool is_reported_again = false;
  bool is_void = false;  // The incident has been reopened, or the alert has moved on.
  std::string by{};
  std::string listing{};  // The Listing::name() of what was closed.
  crdt::Dot dot{};        // Of the closing write, to tell a reopened incident from one that lags.

  static auto fields(auto& self) {
    return std::tie(self.version, self.incident, self.at, self.had_ended, self.is_reported_again,
                    self.is_void, self.by, self.listing, self.dot.replica.value, self.dot.counter);
  }
};

// The sender has listed the alert's whole group without it.
struct Omission {
  crdt::WallTime reported{};  // A later report ends the omission.
  crdt::WallTime at{};

  static auto fields(auto& self) { return std::tie(self.reported, self.at); }

  // No monitor leaves an alert out this soon. A script that sends a group's alerts one by one does,
  // so it counts only once someone has heard of the alert.
  [[nodiscard]] bool is_hasty() const { return at < reported + std::chrono::seconds(10); }
};

inline constexpr std::string_view kUnmatchedPath = "unmatched";

// While the alert was firing, its sender has resolved this key, which has never fired.
struct UnmatchedResolution {
  crdt::WallTime at{};
  std::string key{};
  std::string title{};
  std::string alert{};  // The id that an alert with this key has, should another peer know one.

  static auto fields(auto& self) { return std::tie(self.at, self.key, self.title, self.alert); }
};

enum class AlertState {
  kFiring,
  kResolved,  // By its sender.
  kClosed,    // By a person or after a silence, and not reported since.
};

// When an alert of a service with `group_by` may begin to page.
struct GroupTurn {
  std::uint64_t group = 0;  // Stands for the group, the severity and the policies.
  crdt::WallTime at{};
  bool waits = false;  // The time was still to come when the alert arrived.

  static auto fields(auto& self) { return std::tie(self.group, self.at, self.waits); }
  bool operator==(const GroupTurn&) const = default;
};

// Whom the latest firing would have paged, had its service not been on trial.
struct TrialResult {
  struct Step {
    crdt::WallTime at;
    std::vector<std::string> people;

    static auto fields(auto& self) { return std::tie(self.at, self.people); }
  };

  std::string severity{};
  std::vector<Step> steps{};  // By time.

  static auto fields(auto& self) { return std::tie(self.severity, self.steps); }
};

struct AlertRecord {
  std::string key;
  std::optional<AlertDetails> details{};  // Absent after a purge, and if release 0.3.0 wrote it.
  std::vector<Listing> listings{};        // By their latest report.
  Resolution end{};
  std::vector<PageEntry> pages{};  // By number.
  RecordedAnswers answers{};
  std::optional<Closure> closure{};
  std::optional<Omission> omission{};  // Only while it holds.
  std::optional<TrialResult> trial{};
  std::optional<GroupTurn> turn{};
  std::optional<UnmatchedResolution> unmatched{};

  [[nodiscard]] crdt::WallTime reported() const {
    return listings.empty() ? crdt::WallTime() : listings.back().triggered;
  }
  // Whether the sender's last word was that it fires.
  [[nodiscard]] bool firing() const { return reported() > end.at; }
  [[nodiscard]] bool has_ended(const Listing& listing) const {
    return listing.first_report() <= end.at;
  }
  // Returns the listing of the latest firing. REQUIRES a listing.
  [[nodiscard]] const Listing& current() const;
  // Whether the alert is private, and its incident is not. REQUIRES a listing.
  [[nodiscard]] bool is_hidden() const {
    return details && details->is_private && !current().is_private;
  }
  [[nodiscard]] std::uint32_t next_number() const;
  // Returns that of the latest report. REQUIRES a listing.
  [[nodiscard]] const ReportPattern& pattern() const { return listings.back().pattern; }

  [[nodiscard]] AlertState state() const;
  // Returns the closure after which the firing alert has been reported again, or nullptr.
  [[nodiscard]] const Closure* overruled_closure() const;
  // Whether no resolution, closure or new failure has followed `version`. REQUIRES a listing.
  [[nodiscard]] bool is_this_firing(const AlertVersion& version) const;
  // Whether no pause of more than kReturnWithin has followed it.
  [[nodiscard]] bool is_this_episode(const AlertVersion& version) const {
    return is_this_firing(version) || version.reported >= pattern().episode_began;
  }
  // Returns the latest answer to this firing for any policy, or nullptr.
  [[nodiscard]] const RecordedAnswer* latest_answer() const;
  // A new answer counts only if it is dated later than this, even on a peer with a slow clock.
  [[nodiscard]] crdt::WallTime last_answered_at() const;
  [[nodiscard]] bool is_heartbeat() const;
  // Whether it is a missing heartbeat or a self-alert.
  [[nodiscard]] bool is_from_muster() const;
  [[nodiscard]] SourceKind source_kind() const {
    return is_from_muster() ? SourceKind::kOnce : pattern().source;
  }
  // Returns the latest PageEntry::rerouted_at since the last resolution, or zero.
  [[nodiscard]] crdt::WallTime rerouted_at() const;
  // The time that selects among the routes that have hours. REQUIRES a listing.
  [[nodiscard]] crdt::WallTime routed_at() const {
    return std::max(current().routed_at(), rerouted_at());
  }
};

[[nodiscard]] AlertRecord read_record(const std::string& key, const crdt::Document& document);
// Both fail while the document is corrupt. The second returns a copy to change.
[[nodiscard]] Decoded<AlertRecord> view_record(FeatureContext& context, const std::string& key);
[[nodiscard]] crdt::Result<AlertRecord> load_record(FeatureContext& context,
                                                    const std::string& key);

// These write to the document that `record` was read from, and drop what has become too old.
// Details that are there already are written again only if `renews`, so that a concurrent expiry
// does not remove them.
void write_details(crdt::Edit& edit, const AlertDetails& details, bool renews = true);
void remove_details(crdt::Edit& edit);
// Removes the details of an ended alert. A concurrent repeat makes it fire again without writing
// them, so read_record() then returns `stand_in`, and the alert still pages.
void purge_details(crdt::Edit& edit, const AlertDetails& stand_in);
void write_listing(crdt::Edit& edit, const AlertRecord& record, const Listing& listing);
// Also removes the current listing if that would otherwise stay current.
void write_moved_listing(crdt::Edit& edit, AlertRecord record, const Listing& listing);
void write_resolution(crdt::Edit& edit, const AlertRecord& record, Resolution end);
void write_page_entry(crdt::Edit& edit, const AlertRecord& record, const PageEntry& entry,
                      const PageLimits& limits = {});
void write_closure(crdt::Edit& edit, const Closure& closure);
void write_omission(crdt::Edit& edit, const std::optional<Omission>& omission);
void write_trial(crdt::Edit& edit, const std::optional<TrialResult>& trial);
void write_turn(crdt::Edit& edit, const std::optional<GroupTurn>& turn);
void write_unmatched(crdt::Edit& edit, const UnmatchedResolution& resolution);
// Ends the reports that the record has, and none that arrives later or elsewhere.
void write_end(crdt::Edit& edit, const AlertRecord& record, std::string by, crdt::WallTime now);

}  // namespace slack::alerts
