#include "node/replica/log_follower.h"

#include <algorithm>
#include <tuple>
#include <utility>

namespace node {
namespace {

constexpr std::size_t kRowsPerDelivery = 1'024;  // More than one batch of requests appends.
constexpr std::size_t kDocumentsPerRow = 2;      // A longer row counts as several.
constexpr std::chrono::milliseconds kDeliveryPause{10};
// After a worker refused a row, or a row was corrupt and is being rewritten.
constexpr std::chrono::seconds kRedeliverAfter{1};
constexpr std::chrono::seconds kCheckpointEvery{5};

}  // namespace

LogFollower::LogFollower(crdt::ReadView& repository, crdt::CursorTable& cursors,
                         const slack::Manifest& manifest, slack::work::Workers& workers)
    : repository_(repository),
      cursors_(cursors),
      manifest_(manifest),
      workers_(workers),
      last_head_(repository.head()),
      delivered_(cursors.feature(manifest.name)
                     .value_or(last_head_ - std::min(last_head_, manifest.initial_rows))) {}

bool LogFollower::behind() const {
  return workers_.is_following() && delivered_ < repository_.head();
}

void LogFollower::deliver(crdt::Instant now) {
  if (!behind() || now < paused_until_) return;
  // Collected first, because a worker may write to the store, which would disturb the scan.
  std::vector<std::tuple<std::uint64_t, std::string, crdt::Touch>> changes;
  std::size_t rows = 0;
  const auto read = repository_.scan_log(delivered_, [&](std::uint64_t seq, const auto& row) {
    for (std::size_t i = 0; i < row.documents.size(); ++i) {
      if (!workers_.is_following(row.documents[i])) continue;
      changes.emplace_back(seq, row.documents[i],
                           row.touches.empty() ? crdt::Touch() : row.touches[i]);
    }
    for (const std::string& key : row.records) {
      if (workers_.is_following(key)) changes.emplace_back(seq, key, crdt::Touch());
    }
    delivered_ = seq;
    rows += std::max<std::size_t>(row.documents.size() / kDocumentsPerRow, 1);
    return rows < kRowsPerDelivery;
  });
  if (!read) paused_until_ = now + kRedeliverAfter;
  // The last rows may have been deleted as obsolete.
  if (read && rows < kRowsPerDelivery) delivered_ = repository_.head();
  for (const auto& [seq, key, touch] : changes) {
    if (workers_.changed({key, seq, touch})) continue;
    delivered_ = seq - 1;
    paused_until_ = now + kRedeliverAfter;
    return;
  }
}

void LogFollower::checkpoint(crdt::Instant now) {
  const bool appended = std::exchange(last_head_, repository_.head()) != repository_.head();
  if (!workers_.is_following() || !appended || now < checkpoint_at_) return;
  checkpoint_at_ = now + kCheckpointEvery;
  const auto pending = workers_.oldest_row();
  cursors_.set_feature(manifest_.name, pending ? std::min(*pending - 1, delivered_) : delivered_);
}

std::optional<crdt::Instant> LogFollower::wake_at(crdt::Instant now) const {
  if (!behind()) return std::nullopt;
  return std::max(paused_until_, now + kDeliveryPause);
}

}  // namespace node
