// What the sequence of an alert's reports shows: a new failure, a return, and regular repeats.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <tuple>
#include <vector>

#include "crdt/base/instant.h"

namespace slack::alerts {

// An *episode* is a series of firings without a longer pause than this. An alert pauses while it is
// resolved, or after it has ceased to be urgent. A snooze and a chain last through an episode.
inline constexpr std::chrono::minutes kReturnWithin{12};

// What a source says about its habits. Stored as numbers. See docs/reference/alerts.md.
enum class SourceKind {
  kUnstated,  // The firing began while a release up to 0.5.0 ran.
  kEvents,    // It reports each failure, and need not resolve it.
  kOnce,      // It reports a failure once, and resolves it.
  kRepeats,   // It repeats a failure until it resolves it.
};

// One report, compared with the alert's record.
struct ReportedChange {
  enum class Kind {
    kFirst,       // The alert did not fire, or its sender has dated a later start.
    kRepeat,      // The sender had nothing new to say.
    kIncidental,  // It was sent because another alert of its group has changed.
    kRise,        // In severity.
    kFall,
  };

  Kind kind = Kind::kFirst;
  crdt::WallTime reported{};  // Later than the record's reports.
  crdt::WallTime arrived{};
  bool is_grouped = false;
  bool calms = false;  // The alert was urgent, and this report is not.
  bool is_urgent = true;
  std::optional<crdt::WallTime> resolved_at{};  // By its sender, if the alert did not fire.
  std::optional<crdt::WallTime> failing_since{};
  std::vector<std::uint32_t> members{};  // Hashes, in order.
  SourceKind source = SourceKind::kEvents;
  std::uint64_t text = 0;        // See ReportPattern.
  bool is_acknowledged = false;  // Needed only if that has changed.
};

// A member that has failed while the alert was firing.
struct JoinedMember {
  std::uint32_t hash = 0;
  crdt::WallTime at{};

  static auto fields(auto& self) { return std::tie(self.hash, self.at); }
};

// Each report stores one. Releases up to 0.4.0 store none, which reads as the default.
struct ReportPattern {
  // False if the firing began while such a release ran. An upgrade must not make it page.
  bool is_from_start = false;
  crdt::WallTime arrived{};  // The latest report did.

  // The latest report that showed a new failure without a resolution before it.
  crdt::WallTime failed_anew{};
  crdt::WallTime widened{};   // The latest one that added a member. No snooze outlasts it.
  crdt::WallTime relisted{};  // The latest one after its group had left the alert out.
  crdt::WallTime fell_at{};   // In severity, if it has not risen since.
  crdt::WallTime failing_since{};
  std::vector<std::uint32_t> members{};

  std::vector<std::uint32_t> former_members{};  // That have left recently.
  crdt::WallTime member_left_at{};
  // Once these have left, `failed_anew` is as it was before them, and earlier answers hold again.
  std::vector<JoinedMember> joined{};
  crdt::WallTime failed_before{};

  crdt::WallTime episode_began{};
  crdt::WallTime calmed_at{};  // When it ceased to be urgent, if it has not been urgent since.
  crdt::WallTime rose_at{};    // The latest report that raised the severity.
  // Releases up to 0.6.0 have not set the first, and have counted flaps. Only the converters of
  // stored data read them.
  bool has_episodes = false;
  std::uint32_t released_flaps = 0;

  // These four are kept up only for a source that repeats.
  bool is_repeated = false;        // The present failure has been.
  std::int64_t gap_ms = 0;         // Before the latest repeat.
  std::uint32_t equal_gaps = 0;    // How many in a row have had about that length.
  std::int64_t interval_ms = 0;    // Of the sender's repeats, once they have been regular.
  std::uint64_t group_source = 0;  // Identifies the group and the server that lists all of it.
  std::uint64_t reports = 0;       // Of the present firing.

  SourceKind source = SourceKind::kUnstated;
  crdt::WallTime recurred{};  // When the latest event arrived that ends earlier acknowledgements.
  std::uint64_t text = 0;     // A hash of what an event without a key says, or zero.
  crdt::WallTime text_ended_answer_at{};
  bool was_muted = false;  // The latest report of a source that repeats was not meant to ring.

  static auto fields(auto& self) {
    return std::tie(self.is_from_start, self.arrived, self.failed_anew, self.widened, self.relisted,
                    self.fell_at, self.failing_since, self.members, self.former_members,
                    self.member_left_at, self.is_repeated, self.released_flaps, self.episode_began,
                    self.gap_ms, self.equal_gaps, self.interval_ms, self.group_source, self.joined,
                    self.failed_before, self.reports, self.source, self.recurred, self.text,
                    self.text_ended_answer_at, self.was_muted, self.has_episodes, self.calmed_at,
                    self.rose_at);
  }

  [[nodiscard]] ReportPattern after(const ReportedChange& change) const;
  // Whether a report of a key shows that the failure has ended in between, and is a new one.
  [[nodiscard]] bool has_lost_resolution(crdt::WallTime arrival,
                                         std::optional<crdt::WallTime> since) const;
  // Returns the time from which the sender counts as having stopped, if it repeats.
  [[nodiscard]] std::optional<crdt::WallTime> stops_at() const;
};

}  // namespace slack::alerts
