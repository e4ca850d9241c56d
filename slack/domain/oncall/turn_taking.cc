#include "slack/domain/oncall/turn_taking.h"

#include <algorithm>
#include <cstdint>

#include "slack/base/ids/person_id.h"
#include "slack/domain/oncall/names.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/packed.h"
#include "slack/runtime/feature/shared_config.h"

namespace slack::oncall {
namespace {

std::string turns_key(users::SharedReader& reader, const std::string& policy) {
  return documents::kTurns.key(first_name(reader, kPolicyKeys, policy));
}

std::uint64_t latest_turn(const crdt::Document& turns, const std::string& user) {
  std::uint64_t latest = 0;
  for (const crdt::Leaf& leaf : turns.at(user))
    latest = std::max(latest, unpack<std::uint64_t>(leaf.value));
  return latest;
}

}  // namespace

std::string next_in_turn(users::SharedReader& reader, const std::vector<std::string>& people,
                         const std::string& policy) {
  const crdt::Document turns =
      is_setting_name(policy) ? reader.document(turns_key(reader, policy)) : crdt::Document();
  const auto next = std::ranges::min_element(people, {}, [&](const std::string& one) {
    return PersonId(one).is_person() ? latest_turn(turns, one) : UINT64_MAX;
  });
  return next == people.end() ? "" : *next;
}

void store_turn(FeatureContext& context, const PolicyStep& step,
                const std::set<std::string>& people) {
  if (!step.takes_turns || !is_setting_name(step.policy)) return;
  users::SharedReader reader(users::view_of(context));
  context.update(turns_key(reader, step.policy), context.cluster_time(), [&](crdt::Edit& edit) {
    std::uint64_t highest = 0;
    for (const crdt::Leaf& leaf : edit.document().leaves())
      highest = std::max(highest, unpack<std::uint64_t>(leaf.value));
    for (const std::string& user : people) {
      if (PersonId(user).is_person()) edit.write(user, pack(highest + 1));
    }
  });
}

}  // namespace slack::oncall
