#include "slack/runtime/work/outage.h"

#include <algorithm>
#include <optional>
#include <tuple>

#include "slack/runtime/feature/packed.h"
#include "slack/runtime/work/ledger.h"

namespace slack::work {
namespace {

constexpr const char* kSideOutagePath = "outage";

struct SideOutage {
  crdt::WallTime first;
  crdt::WallTime latest;

  static auto fields(auto& self) { return std::tie(self.first, self.latest); }
};

std::optional<SideOutage> current_outage(const crdt::Document& document, crdt::WallTime now) {
  for (const crdt::Leaf& leaf : document.at(kSideOutagePath)) {
    const auto outage = unpack<SideOutage>(leaf.value);
    if (std::chrono::abs(now - outage.latest) < kOutageExpiry) return outage;
  }
  return std::nullopt;
}

}  // namespace

void extend_outage(FeatureContext& context, const std::string& key) {
  if (!context.cluster().partitioned()) return;
  const crdt::WallTime now = context.cluster_time();
  context.update(key, now, [&](crdt::Edit& edit) {
    const auto outage = current_outage(edit.document(), now);
    edit.write(kSideOutagePath, pack(SideOutage{outage ? outage->first : now, now}));
  });
}

void end_outage(FeatureContext& context, const std::string& key) {
  const auto is_recorded = context.inspect(
      key, [](const crdt::Document& document) { return !document.at(kSideOutagePath).empty(); });
  if (!is_recorded || !*is_recorded) return;
  context.update(key, context.cluster_time(),
                 [](crdt::Edit& edit) { edit.remove(kSideOutagePath); });
}

bool are_all_out_of_reach(crdt::ReadView& store, const std::vector<std::string>& keys,
                          crdt::WallTime cluster_time) {
  std::optional<crdt::WallTime> failing_since;
  crdt::WallTime succeeded_at{};
  for (const std::string& key : keys) {
    const auto document = store.copy_of(key);
    if (!document) continue;
    const auto outage = current_outage(*document, cluster_time);
    if (outage && outage->latest - outage->first >= kOutageMin) {
      failing_since = std::max(outage->first, failing_since.value_or(outage->first));
    } else {
      succeeded_at = std::max(succeeded_at, read_destination_status(*document).succeeded_at);
    }
  }
  // Of two messages that are sent together, one can succeed a timeout before the other fails.
  return failing_since && succeeded_at < *failing_since - kOutageMin;
}

}  // namespace slack::work
