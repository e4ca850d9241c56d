#include "slack/domain/alert/access.h"

#include <algorithm>

#include "slack/domain/incident/model/audience.h"
#include "slack/domain/oncall/setup.h"

namespace slack::alerts {

bool AlertAccess::may_see(const std::string& home) {
  if (caller_.role == Role::kOperator) return true;
  const auto [known, added] = visible_.try_emplace(home, false);
  if (!added) return known->second;
  const Home present = closures_of(context_)(home).id;
  if (present.is_service())
    return known->second = !caller_.guest && oncall::OnCallSetup(context_).admits(caller_.actor());
  const ChannelId& id = present.as_incident();
  const auto document = context_.copy_of(id.incident_key());
  const auto notices = context_.copy_of(id.notice_key());
  if (!document || !notices) return false;
  const Incident incident = read_incident(*document, id);
  return known->second = is_visible_to(caller_, privacy_of(*document, incident, *notices),
                                       incident.channel.value_or(id).installation,
                                       join_names(audience_of(*document, incident, *notices)),
                                       context_.settings());
}

bool AlertAccess::may_see(const AlertRecord& record) {
  return record.details && may_see({record.current().incident}, record.is_hidden());
}

bool AlertAccess::may_see(const std::set<std::string>& homes, bool is_hidden) {
  return caller_.role == Role::kOperator ||
         (!is_hidden &&
          std::ranges::all_of(homes, [this](const std::string& home) { return may_see(home); }));
}

}  // namespace slack::alerts
