#include "slack/domain/incident/notices/recipients.h"

#include "slack/base/ids/person_id.h"
#include "slack/domain/incident/model/audience.h"
#include "slack/domain/incident/model/playbook_runs.h"

namespace slack::incident {

bool carries_to(const FeatureContext& context, Carrier carrier, std::string_view person) {
  const PersonId id(person);
  const bool has_account = id.is_slack_user() && context.settings().has_slack;
  return id.is_person() && has_account == (carrier == Carrier::kSlack);
}

std::set<std::string> Recipients::participants() const {
  std::set<std::string> users = participants_of(view_.document, view_.incident);
  for (const auto& [user, run] : read_routine(view_.document).invited) users.insert(user);
  return users;
}

const crdt::Document* Recipients::access() {
  if (!access_) access_.emplace(view_.context.copy_of(view_.id.notice_key()));
  return access_->has_value() ? &access_->value() : nullptr;
}

bool Recipients::may_see(const std::string& user) {
  if (!is_public_) is_public_ = privacy_of(view_.context, view_.id) == Privacy::kPublic;
  if (*is_public_) return true;
  const crdt::Document* stored = access();
  if (stored == nullptr) return false;
  if (!audience_) audience_ = audience_of(view_.document, view_.incident, *stored);
  return audience_->contains(user);
}

bool Recipients::lacks_access(const std::string& user) {
  const crdt::Document* stored = access();
  return stored == nullptr || is_shut_out(view_.document, view_.incident, *stored, user);
}

void Recipients::add_for(DueNotices& notices, const std::set<std::string>& users,
                         const DueNotice& notice) {
  for (const std::string& user : users) {
    if (!is_carried(user) || !may_see(user)) continue;
    DueNotice& copy = notices.emplace_back(notice);
    copy.to = user;
    copy.id = crdt::request_id_of({notice.kind, view_.id.name(), to_string(notice.id), user});
  }
}

}  // namespace slack::incident
