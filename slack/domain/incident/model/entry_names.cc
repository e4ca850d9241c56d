#include "slack/domain/incident/model/entry_names.h"

#include "slack/base/ids/person_id.h"
#include "slack/base/markup/mrkdwn.h"
#include "slack/domain/oncall/names.h"

namespace slack::incident {

std::string EntryNames::entry(std::string_view family, std::string_view key) const {
  if (context_ == nullptr || key.empty()) return escape(key);
  users::SharedReader reader(users::view_of(*context_));
  return escape(oncall::display_name(reader, family, std::string(key)));
}

std::string EntryNames::target(std::string_view target) const {
  if (PersonId(target).is_person()) return PersonId(target).mention();
  if (context_ == nullptr) return escape(target);
  users::SharedReader reader(users::view_of(*context_));
  const std::string present = oncall::present_target(reader, std::string(target));
  for (const std::string_view family : oncall::kTargetKeys) {
    if (reader.has(family, present)) return entry(family, present);
  }
  return escape(target);
}

std::string EntryNames::service(std::string_view key) const {
  return entry(oncall::kServiceKeys, key);
}

std::string EntryNames::schedule(std::string_view key) const {
  return entry(oncall::kScheduleKeys, key);
}

std::string EntryNames::team(std::string_view key) const { return entry(oncall::kTeamKeys, key); }

}  // namespace slack::incident
