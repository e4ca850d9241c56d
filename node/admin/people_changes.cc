#include "node/admin/people_changes.h"

#include "node/admin/apply.h"
#include "node/admin/config_key.h"
#include "slack/base/json/json_reader.h"
#include "slack/domain/oncall/lifetimes.h"

namespace node {

crdt::Result<std::vector<crdt::DocumentDelta>> deltas_for_people(
    AdminContext& context, const AdminRequest& request, const std::string& author,
    const std::vector<PlannedChange>& changes) {
  using slack::oncall::kPeopleKeys;
  const slack::PeerView peer = view_of_peer(context);
  const nlohmann::json no_file;
  slack::ApplyPreview preview{no_file, {}, &peer};
  std::vector<std::string> entries;
  for (const PlannedChange& change : changes) {
    if (!change.key.starts_with(kPeopleKeys)) continue;
    entries.push_back(change.key.substr(kPeopleKeys.size()));
    preview.values[change.key] = slack::json_text(change.after);
  }
  std::vector<crdt::DocumentDelta> deltas;
  if (entries.empty()) return deltas;
  slack::oncall::OnCallSetup before(peer);
  for (const std::string& name : before.names(kPeopleKeys)) {
    preview.values.try_emplace(std::string(kPeopleKeys) + name,
                               before.people().reader().value(kPeopleKeys, name));
  }
  slack::oncall::OnCallSetup after(preview);
  for (const auto& [key, write] : writes_for_people(before, after, entries)) {
    const auto document = context.repository.document(key);
    if (!document) return document.error();
    crdt::Edit edit = admin_edit(context, request, author, key, **document);
    write(edit);
    if (!edit.empty()) deltas.push_back({key, edit.finish()});
  }
  return deltas;
}

}  // namespace node
