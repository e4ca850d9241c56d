#include "node/replica/expiry_clock.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include "crdt/base/byte_io.h"
#include "crdt/repository/local_rows.h"
#include "node/state/retention.h"
#include "slack/runtime/feature/timeline_key.h"

namespace node {
namespace {

constexpr std::string_view kExpiryRows = "retention";
constexpr std::string_view kExpiryTimeRow = "time";
// The time is stored with other changes, and by itself only on a peer that has had none for long.
// A restart loses what was not stored, and the peer then makes up for it.
constexpr std::chrono::minutes kExpiryStoreStep{1};
constexpr std::chrono::hours kExpiryStoreIdleAfter{24};

}  // namespace

void ExpiryClock::advance() {
  const crdt::Now& now = core_.now;
  using Duration = crdt::WallTime::duration;
  const auto elapsed = std::chrono::floor<Duration>(now.steady - advanced_at_);
  advanced_at_ += elapsed;
  const crdt::WallTime clock = std::min(now.wall, core_.peer->cluster_time(now));
  if (const auto timestamp = slack_time(core_.slack_clock, now)) {
    time_ = std::min(*timestamp, now.wall);
  } else if (time_) {
    time_ = std::clamp(clock, *time_, *time_ + kPaceMax * elapsed);
  } else {
    time_ = starting_time(clock);
  }
  // An old copy may lack a longer period for keeping data.
  core_.expiry_time = time_ && !core_.has_old_copy() ? std::min(*time_, clock) : crdt::WallTime();
}

void ExpiryClock::store() {
  const bool has_changes = std::exchange(head_, core_.repository.head()) != core_.repository.head();
  if (!has_changes && core_.now.steady < stored_at_ + kExpiryStoreIdleAfter) return;
  if (!time_ || std::chrono::abs(*time_ - stored_) < kExpiryStoreStep) return;
  stored_ = *time_;
  stored_at_ = core_.now.steady;
  write(*core_.transaction, stored_);
}

void ExpiryClock::write(crdt::Transaction& txn, crdt::WallTime time) {
  crdt::LocalRows(txn, kExpiryRows)
      .put(kExpiryTimeRow,
           crdt::big_endian(static_cast<std::uint64_t>(time.time_since_epoch().count())));
}

// A peer that has joined, or was restored, has no stored time. It starts where nothing is due yet.
std::optional<crdt::WallTime> ExpiryClock::starting_time(crdt::WallTime clock) {
  if (start_ == Start::kFromRow) {
    start_ = Start::kFromClock;
    const auto row = crdt::LocalRows(*core_.transaction, kExpiryRows).get(kExpiryTimeRow);
    if (const auto value = row ? *row : std::nullopt) {
      const auto count = static_cast<std::int64_t>(crdt::ByteReader(*value).number());
      return stored_ = crdt::WallTime(crdt::WallTime::duration(count));
    }
  }
  if (!core_.why_unavailable().empty()) return std::nullopt;
  if (const auto oldest = core_.repository.scrub().oldest_record())
    return std::min<crdt::WallTime>(clock, *oldest + core_.config.retention.keep);
  if (start_ == Start::kFromClock && !has_timelines()) return clock;
  start_ = Start::kFromOldestRecord;
  return std::nullopt;
}

bool ExpiryClock::has_timelines() {
  bool found = false;
  const auto scanned = core_.repository.scan_records(crdt::Bytes(1, slack::kTimelineKind),
                                                     [&](crdt::BytesView, crdt::BytesView) {
                                                       found = true;
                                                       return false;
                                                     });
  return found || !scanned;
}

}  // namespace node
