#include "slack/features/paging/setup_upkeep.h"

#include <utility>

#include "slack/domain/changes/late_changes.h"
#include "slack/domain/oncall/contacts/room.h"
#include "slack/domain/oncall/names.h"
#include "slack/domain/oncall/setup.h"
#include "slack/domain/people/people_list.h"
#include "slack/features/paging/escalate/rechecks.h"
#include "slack/features/paging/send/tickets.h"
#include "slack/runtime/feature/documents.h"

namespace slack::paging {

work::Prefixes RenameUpkeep::follows() const { return {kSetupEntries}; }

bool RenameUpkeep::changed(const work::Change& change) {
  changed_keys_.emplace(change.key);
  return true;
}

std::optional<crdt::Instant> RenameUpkeep::tick() {
  for (const std::string& key : std::exchange(changed_keys_, {}))
    changes::carry_across_renames(context_, key);
  return std::nullopt;
}

work::Prefixes ContactUpkeep::follows() const {
  return {kScheduleEntries, kRoomEntries, users::kPeopleEntries, documents::kSchedule.prefix,
          documents::kResponder.prefix};
}

bool ContactUpkeep::changed(const work::Change& change) {
  first_row_ = first_row_.value_or(change.row);
  if (change.key.starts_with(users::kPeopleEntries))
    changed_people_.emplace(change.key.substr(users::kPeopleEntries.size()));
  return true;
}

std::optional<crdt::Instant> ContactUpkeep::tick() {
  if (std::exchange(first_row_, std::nullopt)) ensure_ticket_key(context_);
  for (const std::string& entry : std::exchange(changed_people_, {})) {
    for (const std::string& user : users::PeopleList(context_).ids_of(entry))
      remove_replaced_contacts(context_, user);
  }
  return std::nullopt;
}

}  // namespace slack::paging
