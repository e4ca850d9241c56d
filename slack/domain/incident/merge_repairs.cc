#include "slack/domain/incident/merge_repairs.h"

#include <chrono>

#include "crdt/base/deadline.h"
#include "slack/domain/incident/change/concurrency.h"
#include "slack/domain/incident/change/playbooks.h"
#include "slack/domain/incident/links/touches.h"
#include "slack/domain/incident/settings/store.h"
#include "slack/runtime/feature/documents.h"

namespace slack::incident {
namespace {

constexpr std::chrono::milliseconds kFirstRepairAfter{200};
// Shorter than the time for which either carrier gathers the merge report, which should describe
// the repaired state.
constexpr std::chrono::milliseconds kLastRepairAfter{2500};

// The override that such a change has missed is in another document, so nothing has crossed here.
bool may_pick_on_call(FeatureContext& context, const work::Change& change) {
  return change.touch.includes(kTask) && change.touch.includes(on_call_pick_path("")) &&
         context.cluster().peers > 1;
}

}  // namespace

work::Prefixes MergeRepairs::follows() const { return {documents::kIncident.prefix}; }

bool MergeRepairs::changed(const work::Change& change) {
  const auto id = ChannelId::from_key(change.key);
  if (!id || !(may_follow_partition(context_, *id, change) || may_pick_on_call(context_, change)))
    return true;
  first_.wait_until(*id, context_.now().steady + kFirstRepairAfter);
  all_.set_row(*id, change.row);
  all_.wait_until(*id, context_.now().steady + kLastRepairAfter);
  return true;
}

std::optional<crdt::Instant> MergeRepairs::tick() {
  auto deadline = first_.run([this](const ChannelId& id) {
    if (context_.live_rank(id.incident_key()).index == 0) repair(id);
  });
  keep_earliest(deadline, all_.run([this](const ChannelId& id) { repair(id); }));
  return deadline;
}

void MergeRepairs::repair(const ChannelId& id) {
  apply_missed_writes(context_, id, settings_of(context_));
  catch_up_with_playbooks(context_, id, settings_of(context_));
}

}  // namespace slack::incident
