// An alert's own document. It holds facts, from which attention.h derives the alert's state.
//
// One document serves all firings of an alert. Its key is alert/k/<hash> for the key of a sender's
// events, and alert/a/<hash> for an alert of a group. It has these paths:
//
//   d/<hash>/<n>  the parts of the AlertDetails
//   l/<name>      a Listing, for each of the latest firings
//   end           the Resolution
//   p/<page>      a PageEntry, for each of the latest pages that were started for the alert
//   ack           a RecordedAnswer
//   again         a Revival
//   trial         a TrialResult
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

#include "slack/domain/alert/alert.h"
#include "slack/domain/alert/scope.h"
#include "slack/domain/incident/model/pages.h"
#include "slack/domain/incident/vocabulary/channel_key.h"
#include "slack/runtime/feature/context.h"

namespace slack::alerts {

inline constexpr std::string_view kEventRecordPrefix = "alert/k/";
inline constexpr std::string_view kGroupedRecordPrefix = "alert/a/";
inline constexpr std::chrono::milliseconds kTick{1};
inline constexpr std::string_view kAnswerPath = "ack";
inline constexpr std::size_t kListingsKept = 8;

[[nodiscard]] inline bool is_record_key(std::string_view key) {
  return key.starts_with(kEventRecordPrefix) || key.starts_with(kGroupedRecordPrefix);
}
// An alert's id is its key without "alert/" and the slash. The second returns "" for no id.
[[nodiscard]] std::string alert_id(std::string_view key);
[[nodiscard]] std::string record_key(std::string_view id);

// The key of the record for an alert that a page of release 0.3.0 lists under `firing`.
[[nodiscard]] std::string inherited_record_key(const std::string& incident,
                                               const std::string& firing);

// The packed AlertDetails are cut at this size, which is more than the largest event.
inline constexpr std::size_t kDetailBytesMax = 90 * crdt::kValueBytesMax;

// The latest report with the firing's highest severity.
struct AlertDetails {
  Alert alert{};
  std::string group_key{};
  Labels group_labels{};
  std::string token{};  // The name of the sender's.
  bool is_private = false;
  std::string severity{};  // As the rules found it then, with its position among the severities.
  std::uint32_t rank = 0;
  Labels scope{};  // What the labels of the firing's reports have in common, if they differ.
  // The labels of those of the firing's other reports that page another policy.
  std::vector<Labels> other_labels{};
  // Set if the labels do not tell them: the alert is inherited, or was too large to store whole.
  std::vector<std::string> fixed_policies{};
  std::string token_service{};  // To which the token is bound.
  std::string last_service{};   // It keeps a firing alert that the rules no longer give to anyone.

  static auto fields(auto& self) {
    return std::tie(self.severity, self.rank, self.is_private, self.token, self.group_key,
                    self.group_labels, self.scope, self.other_labels, self.fixed_policies,
                    self.token_service, self.last_service, self.alert);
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
  std::string incident;  // The name of a ChannelId.
  std::string actor;
  crdt::WallTime triggered;  // By the latest report.
  std::string severity;      // The highest that a report demanded.
  // When its first report arrived, if not at `start`, and the start that a group's sender gave.
  crdt::WallTime began{};
  crdt::WallTime sent_start{};
  std::string mark{};       // Stands for a seen flag, if the incident has none for the firing.
  bool is_private = false;  // The incident is.
  std::chrono::seconds pause{0};  // From the end of the previous firing to its first report.

  static auto fields(auto& self) {
    return std::tie(self.start, self.fingerprint, self.group, self.incident, self.actor,
                    self.triggered, self.severity, self.began, self.sent_start, self.mark,
                    self.is_private, self.pause);
  }

  [[nodiscard]] FiringId id() const { return {start, fingerprint}; }
  [[nodiscard]] ChannelId home() const {
    return ChannelId::from_name(incident).value_or(ChannelId());
  }
  [[nodiscard]] crdt::WallTime first_report() const {
    return began == crdt::WallTime() ? start : began;
  }
};

struct Resolution {
  crdt::WallTime at{};
  crdt::WallTime sent_end{};     // The sender's own time, for an alert of a group.
  crdt::WallTime stored_at{};    // Release 0.3.0 does not set it, and its records never expire.
  std::string closed_by{};       // Set unless the sender has resolved the alert.
  crdt::WallTime known_start{};  // The latest Listing::sent_start that the resolving peer had.

  static auto fields(auto& self) {
    return std::tie(self.at, self.sent_end, self.stored_at, self.closed_by, self.known_start);
  }
};

// The state of an alert when something was done about it. What is done covers neither a later
// firing, nor a higher severity, nor its becoming urgent.
struct AlertVersion {
  crdt::WallTime reported{};
  crdt::WallTime sent_start{};
  std::string severity{};
  bool is_quiet = false;

  static auto fields(auto& self) {
    return std::tie(self.reported, self.sent_start, self.severity, self.is_quiet);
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
  bool voids_answers = false;    // Those with a lower number no longer count.
  bool had_ended = false;        // Release 0.3.0 ended the page unanswered. It is not repeated.
  crdt::WallTime answered_at{};  // An answer that is later than this is not void.
  // If a person has passed the alert on: to whom, and the step with which its policy goes on if
  // they do not answer.
  std::string handed_to{};
  std::uint32_t next_step = 0;

  static auto fields(auto& self) {
    return std::tie(self.incident, self.policy, self.version, self.number, self.is_fallback,
                    self.voids_answers, self.had_ended, self.answered_at, self.handed_to,
                    self.next_step);
  }
};

// An answer to this alert alone, from a person or through the sender's own protocol.
struct RecordedAnswer {
  AlertVersion version{};
  std::uint32_t number = 0;  // As for pages.
  Answer given{};

  static auto fields(auto& self) { return std::tie(self.version, self.number, self.given); }
};

// The first report after a person had closed the alert's incident.
struct Revival {
  AlertVersion version{};
  std::string incident{};
  crdt::WallTime closed_at{};
  bool had_ended = false;  // Release 0.3.0 had closed the alert for good.

  static auto fields(auto& self) {
    return std::tie(self.version, self.incident, self.closed_at, self.had_ended);
  }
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
  std::optional<RecordedAnswer> answer{};
  std::optional<Revival> revival{};
  std::optional<TrialResult> trial{};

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
};

// Fails while the document is corrupt. Leaves document pointers valid.
[[nodiscard]] crdt::Result<AlertRecord> load_record(FeatureContext& context,
                                                    const std::string& key);

// These write to the document that `record` was read from, and drop what has become too old.
// Details that are there already are written again only if `renews`, so that a concurrent expiry
// does not remove them.
void write_details(crdt::Edit& edit, const AlertDetails& details, bool renews = true);
void remove_details(crdt::Edit& edit);
void write_listing(crdt::Edit& edit, const AlertRecord& record, const Listing& listing);
void write_resolution(crdt::Edit& edit, const AlertRecord& record, Resolution end);
void write_page_entry(crdt::Edit& edit, const AlertRecord& record, const PageEntry& entry);
void write_answer(crdt::Edit& edit, const RecordedAnswer& answer);
void write_revival(crdt::Edit& edit, const Revival& revival);
void write_trial(crdt::Edit& edit, const std::optional<TrialResult>& trial);
// Ends the reports that the record has, and none that arrives later or elsewhere.
void write_closure(crdt::Edit& edit, const AlertRecord& record, std::string by, crdt::WallTime now);

}  // namespace slack::alerts
