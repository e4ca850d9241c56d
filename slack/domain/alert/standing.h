// Whether an alert fires, given what its sender has reported and what people have closed.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "slack/domain/alert/record.h"
#include "slack/domain/alert/routing.h"
#include "slack/domain/incident/model/pages.h"
#include "slack/domain/incident/model/seen_flags.h"
#include "slack/domain/incident/vocabulary/channel_key.h"

namespace slack::alerts {

// A person has resolved, withdrawn or purged an incident. Archiving its channel is no closure.
struct Closure {
  crdt::WallTime at;
  std::string by;
  bool is_withdrawal = false;
};

// What alerts depend on in one incident, or in the pages of a service.
struct IncidentFacts {
  ChannelId id;              // The incident that has taken over, after a merge.
  bool is_readable = false;  // False if it is corrupt, or has not reached this peer.
  bool is_purged = false;
  std::optional<Closure> closure{};
  SeenFlags seen_flags{};  // Read only if it is closed.
  std::vector<Page> pages{};

  // Whether whoever closed the incident had the alert's current firing before them.
  [[nodiscard]] bool has_closed(const AlertRecord& record) const;
  [[nodiscard]] const Page* find_page(const std::string& page) const;
};

// Takes an incident's name. The result stays valid for as long as the function does.
using IncidentLookup = std::function<const IncidentFacts&(const std::string&)>;

// Returns a lookup that reads each incident once. It leaves document pointers valid.
[[nodiscard]] IncidentLookup incidents_of(FeatureContext& context);
// The same without their pages, which take the longest to read.
[[nodiscard]] IncidentLookup closures_of(FeatureContext& context);

// Whether what was done at the severity `earlier` also holds at `severity`.
[[nodiscard]] bool covers_severity(const std::string& earlier, const std::string& severity,
                                   const Settings& settings);
// Whether what was done for `earlier` also holds for the alert as it fires now, with `severity`.
[[nodiscard]] bool covers(const AlertVersion& earlier, const AlertRecord& record,
                          const std::string& severity, const Settings& settings);
// REQUIRES a listing.
[[nodiscard]] AlertVersion version_of(const AlertRecord& record, const Routing& routing);
// Returns the answer as the record would store it. There it covers all of the alert's policies, so
// the answer to one of several gives nothing.
[[nodiscard]] std::optional<RecordedAnswer> movable_answer(const AlertRecord& record,
                                                           const Routing& routing,
                                                           const std::optional<Answer>& answer);

enum class AlertState {
  kFiring,
  kResolved,  // By its sender.
  kClosed,    // By a person or after a silence, and not reported since.
};

struct Standing {
  AlertState state = AlertState::kResolved;
  // It fires, but is on no open incident.
  bool is_unlisted = false;
  // Set if it fires because it was reported after this closure, and the closure still holds.
  std::optional<Closure> revived_after{};
};

[[nodiscard]] Standing standing_of(const AlertRecord& record, const IncidentLookup& incidents);

// Returns the time until which a closure mutes the firing alert, or nothing if none does. The time
// can be past, and is WallTime::max() if release 0.3.0 closed the alert.
[[nodiscard]] std::optional<crdt::WallTime> muted_by_closure(const AlertRecord& record,
                                                             const Standing& standing,
                                                             const std::string& severity,
                                                             const AlertConfig& config);

}  // namespace slack::alerts
