// Tells the people of an incident who have no Slack account what Slack would: status updates, the
// resolution, their invitation, and a ticket that they asked for in vain.
#pragma once

#include <set>
#include <string>

#include "slack/domain/incident/model/events.h"
#include "slack/domain/incident/model/incident.h"
#include "slack/features/paging/send/notices.h"

namespace slack::paging {

// The people of one incident who get personal notices about it.
class Followers {
 public:
  // The arguments must outlive it.
  Followers(FeatureContext& context, Outboxes& outboxes, const ChannelId& id,
            const crdt::Document& document);

  [[nodiscard]] const Incident& incident() const { return incident_; }
  // The incident's title in quotation marks, as markup.
  [[nodiscard]] std::string name() const;
  // Those who have worked on it, hold a role or a task, or were invited.
  [[nodiscard]] std::set<std::string> participants() const;
  // Tells those of `users` who may see the incident and have no Slack account. The occasion's id is
  // the same for all of them.
  void tell(const std::set<std::string>& users, PersonalNotice notice) const;

 private:
  FeatureContext& context_;
  Outboxes& outboxes_;
  const ChannelId& id_;
  const crdt::Document& document_;
  Incident incident_;
};

// Whether tell_incident_news() could have something to tell about the activity.
[[nodiscard]] bool has_incident_news(const Activity& activity);
void tell_incident_news(const Followers& followers, const crdt::Document& document,
                        const Activity& activity, const Settings& settings);

}  // namespace slack::paging
