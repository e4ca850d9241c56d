#include "slack/domain/changes/late_changes.h"

#include "slack/domain/oncall/names.h"
#include "slack/runtime/feature/shared_entry.h"

namespace slack::changes {
namespace {

void carry_into_entry(FeatureContext& context, std::string_view family,
                      const std::string& any_name) {
  users::SharedReader reader(users::view_of(context));
  const std::string present = oncall::present_name(reader, family, any_name);
  for (const std::string& name : oncall::history_of(reader, family, present).was) {
    const std::string former_key = users::config_key_of(family, name);
    const crdt::Document former = reader.document(former_key);
    if (!has_late_changes(former) || !reader.has(family, present)) continue;
    const crdt::WallTime now = context.cluster_time();
    bool is_whole = true;
    const auto carry = [&](crdt::Edit& edit) { is_whole = carry_late_changes(edit, former); };
    if (!context.update(users::config_key_of(family, present), now, carry)) return;
    context.update(former_key, now, [&](crdt::Edit& edit) { settle_late_changes(edit, is_whole); });
  }
}

}  // namespace

// The two entries and their histories can arrive in any order.
void carry_across_renames(FeatureContext& context, std::string_view key) {
  const std::string name(key.substr(key.rfind('/') + 1));
  for (const std::string_view family : oncall::kRenamableKeys) {
    if (key == users::config_key_of(family, name) ||
        key == users::config_key_of(oncall::history_keys_of(family), name))
      carry_into_entry(context, family, name);
  }
}

}  // namespace slack::changes
