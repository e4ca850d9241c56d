#include "slack/incident/model/audience.h"

#include "slack/feature/packed.h"
#include "slack/incident/model/notice_record.h"
#include "slack/incident/model/tasks.h"

namespace slack::incident {

Privacy privacy_of(const crdt::Document& document, const Incident& incident,
                   const crdt::Document& notices) {
  if (incident.direct || notices.winner(kPrivatePath) != nullptr) return Privacy::kPrivate;
  if (notices.winner(kPublicPath) != nullptr) return Privacy::kPublic;
  const crdt::Leaf* wanted = document.winner(kWantedPath);
  if (wanted == nullptr) return Privacy::kUnknown;
  return unpack<ChannelRequest>(wanted->value).is_private ? Privacy::kPrivate : Privacy::kPublic;
}

Privacy privacy_of(FeatureContext& context, const ChannelId& id) {
  ChannelId current = id;
  for (int depth = 0; depth < 2; ++depth) {
    const auto document = context.copy_of(current.incident_key());
    const auto notices = context.copy_of(current.notice_key());
    if (!document || !notices) break;
    const Incident incident = read_incident(*document, current);
    if (!incident.merged_into) return privacy_of(*document, incident, *notices);
    current = *incident.merged_into;
  }
  return Privacy::kUnknown;
}

std::set<std::string> participants_of(const crdt::Document& document, const Incident& incident) {
  std::set<std::string> people{std::string(incident.lead.value())};
  for (const auto& [role, user] : incident.roles) people.emplace(user);
  for (const auto& [name, leaves] : document.groups()) {
    for (const crdt::Leaf& leaf : leaves) people.insert(leaf.stamp.author);
  }
  const TaskList list = read_tasks(document);
  for (const Task& task : list.tasks) {
    for (std::string& user : task.assignees()) people.insert(std::move(user));
  }
  std::erase_if(people, [&](const std::string& user) {
    return user.empty() || document.winner(left_path(user)) != nullptr;
  });
  return people;
}

}  // namespace slack::incident
