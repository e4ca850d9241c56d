// The stored history of an alert. See docs/design/history.md.
//
// It is the document history/<alert's id>, which no decision about paging reads. Its paths are:
//
//   e/<hour>/<id>  a HistoryEvent. The events of one hour share a row.
//   firing         the number and the time of the latest firing
#pragma once

#include <cstdint>
#include <initializer_list>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "slack/domain/alert/model/scope.h"
#include "slack/domain/incident/vocabulary/history_type.h"
#include "slack/runtime/feature/context.h"
#include "slack/runtime/feature/documents.h"

namespace slack::alerts {

inline constexpr std::size_t kHistoryEventsMax = 1000;

[[nodiscard]] inline std::string history_key(std::string_view alert) {
  return documents::kAlertHistory.key(alert);
}

// What an alert was called at some time, and where it was shown.
struct AlertHeading {
  std::string title{};  // Markup. Empty if the event has no heading.
  std::string service{};
  std::string severity{};
  std::string home{};      // The name of a Home.
  bool is_hidden = false;  // See AlertRecord::is_hidden().

  static auto fields(auto& self) {
    return std::tie(self.title, self.service, self.severity, self.home, self.is_hidden);
  }
};

// The meaning of some fields depends on the type:
//
//   type            subject        value                        number          time
//   kFired                                                      of the firing
//   kPageStarted    the policy     its first alert, if another  of its alerts
//   kStep           the person     the policy                   of the step
//   kSent, kFailed  the person     the provider                 a message's id  its attempt's start
//   an answer       whom it pages                                               its end
//   kSilenced       the entry      the reason                                   its end
//   kEnded                         one of kEndedBy*             of reports      the firing's start
struct HistoryEvent {
  HistoryType type = HistoryType::kFired;
  std::uint64_t id = 0;  // Equal on all peers that record the same event.
  crdt::WallTime at{};
  std::string actor{};
  std::string subject{};
  std::string value{};
  std::uint64_t number = 0;
  std::optional<crdt::WallTime> time{};
  std::string page{};
  bool is_quiet = false;  // The page is.
  // Both are markup. The first says why in whole sentences. The second is a note, an error, or why
  // a step chose its person, such as "on call for primary".
  std::string reason{};
  std::string text{};
  AlertHeading heading{};
  std::uint64_t order = 0;  // Above that of each event that its peer had.

  static auto fields(auto& self) {
    return std::tie(self.type, self.id, self.at, self.actor, self.subject, self.value, self.number,
                    self.time, self.page, self.is_quiet, self.reason, self.text, self.heading,
                    self.order);
  }
  [[nodiscard]] bool is_answer() const {
    return type >= HistoryType::kAcknowledged && type <= HistoryType::kRenewed;
  }
};

using HistoryEvents = std::vector<HistoryEvent>;

inline constexpr const char* kEndedBySender = "resolved";
inline constexpr const char* kEndedByClosing = "closed";
inline constexpr const char* kEndedByIncident = "incident";

// The time from an alert's first report to its end.
struct AlertFiring {
  crdt::WallTime started{};
  std::optional<crdt::WallTime> ended{};
  std::string ended_by{};  // Empty if no end was recorded.
  std::uint64_t number = 0;
  std::uint64_t removed_before = 0;  // The firings since the previous one that were only counted.
  AlertHeading heading{};            // The latest.
  std::set<std::string> homes{};
  HistoryEvents events{};

  void add(HistoryEvent event);
  void adopt(const AlertHeading& latest);
  // Whether no message was attempted, and no person did anything.
  [[nodiscard]] bool is_uneventful() const;
};

[[nodiscard]] std::uint64_t history_id(std::initializer_list<std::string_view> parts);

// Orders the events, and keeps the first of those with one id.
void sort_events(HistoryEvents& events);
// Skips events of unknown types.
[[nodiscard]] HistoryEvents read_history(const crdt::Document& document);
// REQUIRES sort_events().
[[nodiscard]] std::vector<AlertFiring> split_firings(HistoryEvents events);

// Sets each event's order, and the number of a new firing. Makes room if the history is full.
// Returns false if the store failed.
bool append_history(FeatureContext& context, std::string_view alert, HistoryEvents events);
void remove_events(crdt::Edit& edit, const std::set<std::uint64_t>& ids);

// Tells a reader that follows the log which events are new. After it has forgotten an alert, all of
// that alert's events are new again.
class HistoryCursor {
 public:
  [[nodiscard]] std::set<std::uint64_t> advance(const std::string& key,
                                                const crdt::Document& document);

 private:
  std::map<std::string, crdt::VersionVector> recent_;
  std::map<std::string, crdt::VersionVector> older_;
};

}  // namespace slack::alerts
