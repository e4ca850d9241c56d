#include "slack/features/alerts/store/expiry.h"

#include <algorithm>

#include "slack/domain/alert/collect.h"
#include "slack/domain/oncall/entries/safeguards.h"
#include "slack/runtime/feature/documents.h"

namespace slack::alerts {
namespace {

constexpr std::chrono::seconds kExpiryRestMax = std::chrono::hours(12);
constexpr std::chrono::milliseconds kExpirySlicePause{20};

// Returns nothing if the alert has not ended.
std::optional<crdt::WallTime> ended_at(const AlertRecord& record) {
  crdt::WallTime time = std::max(record.end.stored_at, record.reported());
  for (const RecordedAnswer& answer : record.answers)
    time = std::max(time, answer.given.at + answer.given.duration);
  if (!record.firing())
    return record.end.stored_at == crdt::WallTime() ? std::nullopt : std::optional(time);
  if (!record.details || !record.closure || record.state() != AlertState::kClosed)
    return std::nullopt;
  return std::max(time, record.closure->at);
}

}  // namespace

work::Prefixes AlertExpiry::follows() const { return {oncall::kSafeguardsDocument}; }

bool AlertExpiry::changed(const work::Change&) {
  next_at_ = crdt::Instant::min();
  return true;
}

std::optional<crdt::Instant> AlertExpiry::tick() {
  FeatureContext& context = setup_.context();
  const crdt::Instant now = context.now().steady;
  if (now < next_at_) return next_at_;
  const auto config = setup_.config();
  if (!config) return next_at_ = now + kExpiryRestMax;
  const std::chrono::seconds keep = (*config)->safeguards.keep_ended;
  if (!scan_) {
    rested_since_ = rested_since_.value_or(now);
    next_at_ = *rested_since_ + std::min(keep, kExpiryRestMax);
    if (now < next_at_) return next_at_;
    scan_.emplace(documents::kAlertPrefix);
  }
  for (const std::string& key : scan_->next(context)) {
    if (is_record_key(key)) examine(key, **config);
  }
  if (scan_->done()) {
    scan_.reset();
    rested_since_ = now;
  }
  return next_at_ = now + kExpirySlicePause;
}

// A concurrent report writes its listing and its details, which this removal does not cover.
void AlertExpiry::examine(const std::string& key, const AlertConfig& config) {
  FeatureContext& context = setup_.context();
  if (!context.owns(key)) return;
  auto record = load_record(context, key);
  if (!record) return;
  collect(*record, closures_of(context), config, context.cluster_time());
  const auto ended = ended_at(*record);
  if (!ended || *ended + config.safeguards.keep_ended >= context.expiry_time()) return;
  index_.set_in_groups(*record, false);
  for (const Listing& listing : record->listings) index_.remove({listing.incident, key});
  context.update(key, context.cluster_time(), [](crdt::Edit& edit) {
    for (const auto& [name, leaves] : edit.document().groups()) {
      for (const crdt::Leaf& leaf : leaves) {
        if (&leaf == edit.document().winner(leaf.path)) edit.remove(leaf.path);
      }
    }
  });
}

}  // namespace slack::alerts
