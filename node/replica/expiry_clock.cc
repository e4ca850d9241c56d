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
// Hourly by default. A restart loses at most that much, which the next hour makes up for.
constexpr int kStoresPerStep = 24;

}  // namespace

void ExpiryClock::advance(const crdt::Now& now, std::chrono::seconds keep) {
  using Duration = crdt::WallTime::duration;
  const auto elapsed = std::chrono::floor<Duration>(now.steady - advanced_at_);
  advanced_at_ += elapsed;
  const crdt::WallTime clock = std::min(now.wall, core_.peer->cluster_time(now));
  if (const auto timestamp = slack_time(core_.slack_clock, now)) {
    time_ = std::min(*timestamp, now.wall);
  } else if (time_) {
    time_ = std::clamp(clock, *time_, *time_ + kPaceMax * elapsed);
  } else {
    time_ = starting_time(clock, keep);
  }
  if (!time_ || std::chrono::abs(*time_ - stored_) * kStoresPerStep < core_.config.retention.step)
    return;
  stored_ = *time_;
  crdt::LocalRows(*core_.transaction, kExpiryRows)
      .put(kExpiryTimeRow,
           crdt::big_endian(static_cast<std::uint64_t>(stored_.time_since_epoch().count())));
}

std::optional<crdt::WallTime> ExpiryClock::time(const crdt::Now& now) const {
  return time_ ? std::optional(std::min(*time_, now.wall)) : std::nullopt;
}

// A peer that has joined, or was restored, has no stored time. It starts where nothing is due yet.
std::optional<crdt::WallTime> ExpiryClock::starting_time(crdt::WallTime clock,
                                                         std::chrono::seconds keep) {
  const auto row = crdt::LocalRows(*core_.transaction, kExpiryRows).get(kExpiryTimeRow);
  if (const auto value = row ? *row : std::nullopt) {
    const auto count = static_cast<std::int64_t>(crdt::ByteReader(*value).number());
    return stored_ = crdt::WallTime(crdt::WallTime::duration(count));
  }
  if (!core_.why_unavailable().empty()) return std::nullopt;
  if (const auto oldest = core_.repository.scrub().oldest_record())
    return std::min<crdt::WallTime>(clock, *oldest + keep);
  return has_timelines() ? std::nullopt : std::optional(clock);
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
