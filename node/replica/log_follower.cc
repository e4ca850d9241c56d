#include "node/replica/log_follower.h"

#include <algorithm>
#include <utility>

namespace node {
namespace {

constexpr std::size_t kRowsPerDelivery = 1'024;  // More than one batch of requests appends.
constexpr std::size_t kDocumentsPerRow = 2;      // A longer row counts as several.
constexpr std::chrono::milliseconds kDeliveryPause{10};
// After the feature refused a row, or a row was corrupt and is being rewritten.
constexpr std::chrono::seconds kRedeliverAfter{1};
constexpr std::chrono::seconds kCheckpointEvery{5};

}  // namespace

LogFollower::LogFollower(crdt::ReadView& repository, crdt::CursorTable& cursors,
                         const slack::Manifest& manifest)
    : repository_(repository),
      cursors_(cursors),
      manifest_(manifest),
      last_head_(repository.head()),
      delivered_(cursors.feature(manifest.name)
                     .value_or(last_head_ - std::min(last_head_, manifest.initial_rows))) {}

bool LogFollower::behind() const {
  return !manifest_.key_prefixes.empty() && delivered_ < repository_.head();
}

void LogFollower::deliver(slack::Feature& feature, slack::FeatureContext& context) {
  const crdt::Instant now = context.now().steady;
  if (!behind() || now < paused_until_) return;
  // Collected first, because the feature may write to the store, which would disturb the scan.
  std::vector<std::pair<std::uint64_t, std::string>> changes;
  std::size_t rows = 0;
  const auto read = repository_.scan_log(delivered_, [&](std::uint64_t seq, const auto& row) {
    for (const auto* keys : {&row.documents, &row.records}) {
      for (const std::string& key : *keys) {
        const auto matches = [&](std::string_view prefix) { return key.starts_with(prefix); };
        if (std::ranges::any_of(manifest_.key_prefixes, matches)) changes.emplace_back(seq, key);
      }
    }
    delivered_ = seq;
    rows += std::max<std::size_t>(row.documents.size() / kDocumentsPerRow, 1);
    return rows < kRowsPerDelivery;
  });
  if (!read) paused_until_ = now + kRedeliverAfter;
  // The last rows may have been deleted as obsolete.
  if (read && rows < kRowsPerDelivery) delivered_ = repository_.head();
  for (const auto& [seq, key] : changes) {
    if (feature.changed(context, key, seq)) continue;
    delivered_ = seq - 1;
    paused_until_ = now + kRedeliverAfter;
    return;
  }
}

void LogFollower::checkpoint(crdt::Instant now, const slack::Feature& feature) {
  const bool appended = std::exchange(last_head_, repository_.head()) != repository_.head();
  if (manifest_.key_prefixes.empty() || !appended || now < checkpoint_at_) return;
  checkpoint_at_ = now + kCheckpointEvery;
  const auto pending = feature.oldest_pending_row();
  cursors_.set_feature(manifest_.name, pending ? std::min(*pending - 1, delivered_) : delivered_);
}

std::optional<crdt::Instant> LogFollower::wake_at(crdt::Instant now) const {
  if (!behind()) return std::nullopt;
  return std::max(paused_until_, now + kDeliveryPause);
}

}  // namespace node
