#include "slack/workspace/chat/notify/shared.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "crdt/base/hash64.h"
#include "slack/base/json/json_reader.h"
#include "slack/domain/incident/model/tasks.h"
#include "slack/domain/incident/settings/reviews.h"

namespace slack::chat {
namespace {

std::uint32_t user_hash(std::string_view user) {
  return static_cast<std::uint32_t>(crdt::hash64(user));
}

}  // namespace

bool Directory::Entry::may_have(std::string_view user) const {
  return std::ranges::contains(assignees, user_hash(user));
}

void Directory::update(const ChannelId& id, const crdt::Document& document,
                       const Incident& incident, const StatusSet& statuses, crdt::WallTime now) {
  entries_.erase(id);
  if (!incident.channel || incident.merged_into) return;
  Entry entry{incident.channel->channel, incident.open()};
  const TaskList list = read_tasks(document);
  for (const Task& task : list.tasks) {
    if (!task.open(statuses)) continue;
    for (const Assignee& person : task.people) {
      if (person.assigned() && !entry.may_have(person.user)) {
        entry.assignees.push_back(user_hash(person.user));
      }
    }
  }
  const bool recent = incident.resolved() && !incident.lead.value().empty() &&
                      now < incident.phase.time() + kPostmortemDelayMax + kPostmortemRemindedWithin;
  if (entry.open || recent || !entry.assignees.empty()) entries_.emplace(id, std::move(entry));
}

void Visibility::learn(const ChannelId& channel, crdt::Instant now, const ApiOutcome& outcome) {
  if (outcome.transient()) return;
  const nlohmann::json info = child(outcome.json(), "channel");
  const bool is_public =
      child(info, "is_private") == false && !true_at(info, "is_im") && !true_at(info, "is_mpim");
  store(channel, now, is_public);
}

}  // namespace slack::chat
