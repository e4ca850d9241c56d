#include "node/admin/people_changes.h"

#include <algorithm>
#include <utility>

#include "node/admin/apply.h"
#include "node/admin/config_key.h"
#include "slack/base/json/json_reader.h"
#include "slack/domain/changes/late_changes.h"
#include "slack/domain/oncall/lifetimes.h"
#include "slack/domain/oncall/past.h"
#include "slack/runtime/derived/settings_copy.h"

namespace node {
namespace {

struct PlannedPeople {
  std::vector<std::string> changed;
  slack::ApplyPreview after;
};

PlannedPeople plan_people(const slack::PeerView& peer, const std::vector<PlannedChange>& changes) {
  using slack::oncall::kPeopleKeys;
  static const nlohmann::json kNoFile;
  PlannedPeople plan{
      {}, {kNoFile, {}, &peer, &slack::derived<slack::SettingsCopy>(*peer.documents).settings}};
  for (const PlannedChange& change : changes) {
    if (!change.key.starts_with(kPeopleKeys)) continue;
    plan.changed.push_back(change.key.substr(kPeopleKeys.size()));
    plan.after.values[change.key] = slack::json_text(change.after);
  }
  return plan;
}

// Adds those of `schedules`, and of the schedules that the changes write.
void add_past_records(slack::oncall::DocumentWrites& writes, slack::oncall::OnCallSetup& before,
                      const std::vector<std::string>& schedules,
                      const std::vector<PlannedChange>& changes) {
  using slack::oncall::kScheduleKeys;
  std::set<std::string> names(schedules.begin(), schedules.end());
  for (const PlannedChange& change : changes) {
    if (change.key.starts_with(kScheduleKeys))
      names.insert(change.key.substr(kScheduleKeys.size()));
  }
  for (const std::string& name : names) {
    auto record = past_record(before, name);
    if (!record) continue;
    auto& write = writes[slack::oncall::schedule_key(before.reader(), name)];
    write = [record = std::move(record), rest = write](crdt::Edit& edit) {
      record(edit);
      if (rest) rest(edit);
    };
  }
}

}  // namespace

crdt::Result<std::vector<crdt::DocumentDelta>> accompanying_deltas(
    AdminContext& context, const AdminRequest& request, const std::string& author,
    const std::vector<PlannedChange>& changes) {
  const slack::PeerView peer = view_of_peer(context);
  const auto [entries, preview] = plan_people(peer, changes);
  slack::oncall::OnCallSetup before(peer);
  slack::oncall::OnCallSetup after(preview);
  slack::oncall::DocumentWrites writes = writes_for_people(before, after, entries);
  add_past_records(writes, before, schedules_affected_by(before, after, entries), changes);
  std::vector<crdt::DocumentDelta> deltas;
  for (const auto& [key, write] : writes) {
    const auto document = context.repository.document(key);
    if (!document) return document.error();
    crdt::Edit edit = admin_edit(context, request, author, key, **document);
    write(edit);
    if (!edit.empty()) deltas.push_back({key, edit.finish()});
  }
  return deltas;
}

std::vector<slack::changes::Rename> people_moved_by(AdminContext& context,
                                                    const std::vector<PlannedChange>& changes) {
  if (std::ranges::none_of(changes, [](const PlannedChange& one) { return one.after.is_null(); }))
    return {};
  const slack::PeerView peer = view_of_peer(context);
  const PlannedPeople plan = plan_people(peer, changes);
  slack::oncall::OnCallSetup before(peer);
  slack::oncall::OnCallSetup after(plan.after);
  return slack::changes::moved_people(before.people(), after.people(), plan.changed);
}

}  // namespace node
