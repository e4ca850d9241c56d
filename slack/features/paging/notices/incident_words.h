// Words the notices of an incident for people without Slack. The rules that choose the recipients
// and the times are in slack/domain/incident/notices.
#pragma once

#include <string>
#include <vector>

#include "slack/domain/incident/notices/notices.h"
#include "slack/features/paging/send/notices.h"

namespace slack::paging {

// An incident as this peer has it now.
class ReadIncident {
 public:
  // The arguments must outlive it.
  ReadIncident(FeatureContext& context, const ChannelId& id, const crdt::Document& document);
  ReadIncident(const ReadIncident&) = delete;
  ReadIncident& operator=(const ReadIncident&) = delete;

  [[nodiscard]] const IncidentView& view() const { return view_; }

 private:
  Incident incident_;
  IncidentView view_;
};

struct WordedNotice {
  std::string to;
  PersonalNotice notice;
};

// Returns one message for the notices of each id.
[[nodiscard]] std::vector<WordedNotice> word_notices(const IncidentView& view, DueNotices notices);
// Words and queues them.
void tell_notices(const IncidentView& view, Outboxes& outboxes, DueNotices notices);

// The weekly list of one person, which has the follow-ups of several incidents.
class FollowUpList {
 public:
  // REQUIRES a FollowUpDue, with the id of those that were added before.
  void add(const IncidentView& view, const DueNotice& due);
  void tell(FeatureContext& context, Outboxes& outboxes) const;

 private:
  std::size_t count_ = 0;
  WordedNotice list_{};
};

}  // namespace slack::paging
