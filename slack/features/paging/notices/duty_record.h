// What a person has been told about their duties, and the news that follows from a difference.
//
// The document "paging/duties/<user>" has these paths:
//
//   told       the duties of about a year, as the person last heard of them
//   uncovered  the uncovered duties of which their team has heard
//   news/<id>  a DutyNews, for every peer to send
#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <tuple>
#include <vector>

#include "slack/domain/oncall/duties.h"
#include "slack/features/paging/scope.h"
#include "slack/runtime/feature/documents.h"

namespace slack::paging {

inline constexpr std::chrono::days kDutiesRecordedFor{366};
inline constexpr std::chrono::hours kDutyNewsFor{20};  // Less than an outbox keeps a message.

[[nodiscard]] inline std::string duty_record_key(const std::string& user) {
  return documents::kDuties.key(user);
}

// One person's duties from `since` to `until`.
struct DutyTimes {
  crdt::WallTime until{};
  // By the kind, the entry's first name and the step. Starts and ends alternate, in seconds.
  std::map<std::string, std::vector<std::uint64_t>> times{};
  crdt::WallTime renew_at{};  // After that, `until` is too near.
  crdt::WallTime since{};

  static auto fields(auto& self) {
    return std::tie(self.until, self.times, self.renew_at, self.since);
  }
};

// It ends before the range does if more would not fit into a value.
[[nodiscard]] DutyTimes duty_times(OnCallSetup& setup, const Duties& duties, Interval range);
// Returns the concurrent values at the path.
[[nodiscard]] std::vector<DutyTimes> stored_duty_times(const crdt::Document& record,
                                                       std::string_view path);
// Returns what `one` has and `other` lacks, from `now` on and as far as both reach. Entries have
// their present names, and the person is not set.
[[nodiscard]] Duties duties_beyond(OnCallSetup& setup, const DutyTimes& one, const DutyTimes& other,
                                   crdt::WallTime now);

struct DutyChange {
  enum class Kind : std::uint8_t { kGained, kLost, kUncovered, kAway, kBack };

  Kind kind = Kind::kGained;
  Duty duty;  // Its start is zero if it has begun, and its end if that is not in sight.
  // Who has a lost duty now, or whose override has given a gained one. For kAway and kBack, it is
  // who has entered or ended an absence, whose times `duty` has.
  std::string other{};

  static auto fields(auto& self) { return std::tie(self.kind, self.duty, self.other); }
};

struct DutyNews {
  crdt::WallTime at{};
  std::vector<DutyChange> changes{};  // The earliest few. Only kGained and kLost are mixed.
  std::uint64_t count = 0;
  bool is_cover = false;  // A colleague has accepted the person's request.
  std::string id{};

  static auto fields(auto& self) {
    return std::tie(self.at, self.changes, self.count, self.is_cover);
  }
};

[[nodiscard]] std::vector<DutyNews> stored_duty_news(const crdt::Document& record);
// Also removes the news that has expired.
void write_duty_news(crdt::Edit& edit, const DutyNews& news);

}  // namespace slack::paging
