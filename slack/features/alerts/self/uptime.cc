#include "slack/features/alerts/self/uptime.h"

#include <algorithm>
#include <utility>

#include "crdt/base/injected_bugs.h"
#include "crdt/document/path.h"
#include "slack/domain/oncall/setup.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/packed.h"

namespace slack::alerts {
namespace {

constexpr std::string_view kUptimeRow = "uptime";
constexpr std::chrono::minutes kUptimeNotedEvery{5};
constexpr std::chrono::minutes kDowntimeMin{15};
constexpr std::chrono::hours kOutageReportedFor{12};

}  // namespace

// documents::kDowntime has a Downtime for each peer's name.
std::optional<Downtime> recent_outage(FeatureContext& context) {
  const auto stored = context.document(documents::kDowntime.key());
  if (!stored || (*stored)->empty()) return std::nullopt;
  const crdt::Document& document = **stored;
  Downtime all{{}, crdt::WallTime::max()};
  for (const std::string& peer : context.peer_names()) {
    const crdt::Leaf* leaf = document.winner(crdt::child_path("peer", peer));
    if (leaf == nullptr) return std::nullopt;
    const auto own = unpack<Downtime>(leaf->value);
    all = {std::max(all.from, own.from), std::min(all.until, own.until)};
  }
  const bool is_recent = std::chrono::abs(context.cluster_time() - all.until) < kOutageReportedFor;
  return is_recent && all.from + kDowntimeMin <= all.until ? std::optional(all) : std::nullopt;
}

bool is_used_for_paging(FeatureContext& context) {
  const auto has_any = [&](std::string_view family) {
    return !context.document_keys(users::config_key_of(family, ""), {}, 1).empty();
  };
  return has_any(oncall::kPolicyKeys) || has_any(oncall::kScheduleKeys);
}

void Uptime::note_running() {
  const crdt::WallTime now = context_.cluster_time();
  if (!std::exchange(has_started_, true)) {
    const auto stored = context_.local_rows().get(kUptimeRow);
    if (stored && *stored) {
      row_ = unpack<Row>(**stored);
    } else {
      // A peer that begins without any policy is new, and has not been upgraded.
      row_ = {is_used_for_paging(context_) ? now : crdt::WallTime()};
      context_.local_rows().put(kUptimeRow, pack(row_));
    }
    if (row_.ran_at != crdt::WallTime() && row_.ran_at + kDowntimeMin <= now) {
      const std::string path = crdt::child_path("peer", context_.peer_names().front());
      context_.update(documents::kDowntime.key(), now, [&](crdt::Edit& edit) {
        edit.write(path, pack(Downtime{row_.ran_at, now}));
      });
    }
  } else if (row_.ran_at != crdt::WallTime() && crdt::injected(crdt::Bug::kRestartIsOutage)) {
    return;
  }
  row_.upgraded_at = std::min(row_.upgraded_at, now);
  if (std::chrono::abs(now - row_.ran_at) < kUptimeNotedEvery || !is_used_for_paging(context_))
    return;
  row_.ran_at = now;
  context_.local_rows().put(kUptimeRow, pack(row_));
}

}  // namespace slack::alerts
