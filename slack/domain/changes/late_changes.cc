#include "slack/domain/changes/late_changes.h"

#include <algorithm>

#include "crdt/base/injected_bugs.h"
#include "slack/domain/oncall/names.h"
#include "slack/runtime/feature/packed.h"
#include "slack/runtime/feature/shared_entry.h"

namespace slack::changes {
namespace {

constexpr std::string_view kMovedPersonPath = "moved";

struct MovedPerson {
  std::string account;
  std::string former_entry;

  static auto fields(auto& self) { return std::tie(self.account, self.former_entry); }
};

void carry_between(FeatureContext& context, std::string_view family, const std::string& name,
                   const std::string& present) {
  users::SharedReader reader(users::view_of(context));
  const std::string former_key = users::config_key_of(family, name);
  const crdt::Document former = reader.document(former_key);
  if (!has_late_changes(former) || !reader.has(family, present)) return;
  const crdt::WallTime now = context.cluster_time();
  bool is_whole = true;
  const auto carry = [&](crdt::Edit& edit) { is_whole = carry_late_changes(edit, former); };
  if (!context.update(users::config_key_of(family, present), now, carry)) return;
  context.update(former_key, now, [&](crdt::Edit& edit) { settle_late_changes(edit, is_whole); });
}

void carry_into_entry(FeatureContext& context, std::string_view family,
                      const std::string& any_name) {
  users::SharedReader reader(users::view_of(context));
  const std::string present = oncall::present_name(reader, family, any_name);
  for (const std::string& name : oncall::history_of(reader, family, present).was)
    carry_between(context, family, name, present);
}

// It follows the account, because a handle may have gone to someone else since.
void carry_into_person(FeatureContext& context, const std::string& key) {
  users::PeopleList people(context);
  const crdt::Document entry = people.reader().document(key);
  for (const crdt::Leaf& leaf : entry.at(kMovedPersonPath)) {
    const auto [account, former] = unpack<MovedPerson>(leaf.value);
    const std::string present = people.entry_of(account);
    if (present == former || !people.reader().has(users::kPeopleKeys, former))
      carry_between(context, users::kPeopleKeys, former, present);
  }
}

}  // namespace

std::vector<Rename> moved_people(users::PeopleList& before, users::PeopleList& after,
                                 const std::vector<std::string>& entries) {
  std::vector<Rename> moves;
  for (const std::string& former : entries) {
    if (after.reader().has(users::kPeopleKeys, former)) continue;
    const std::string present = after.entry_of(before.id_of(former));
    if (after.reader().has(users::kPeopleKeys, present) && std::ranges::contains(entries, present))
      moves.push_back({{users::kPeopleKeys, former}, {users::kPeopleKeys, present}});
  }
  return moves;
}

void note_moved_person(crdt::Edit& edit, users::PeopleList& before, const Rename& move) {
  if (crdt::injected(crdt::Bug::kNewHandleRestoresAccess)) return;
  edit.write(kMovedPersonPath, pack(MovedPerson{before.id_of(move.from.name), move.from.name}));
}

// The two entries and their histories can arrive in any order.
void carry_across_renames(FeatureContext& context, std::string_view key) {
  const std::string name(key.substr(key.rfind('/') + 1));
  if (key == users::config_key_of(users::kPeopleKeys, name))
    return carry_into_person(context, std::string(key));
  for (const std::string_view family : oncall::kRenamableKeys) {
    if (key == users::config_key_of(family, name) ||
        key == users::config_key_of(oncall::history_keys_of(family), name))
      carry_into_entry(context, family, name);
  }
}

}  // namespace slack::changes
