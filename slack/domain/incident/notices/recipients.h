// Who follows an incident, and who may be told about it. Only the rules of notices.h use it.
#pragma once

#include <optional>
#include <set>
#include <string>

#include "slack/domain/incident/notices/notices.h"

namespace slack::incident {

// It reads what decides access only when that is needed, and then once.
class Recipients {
 public:
  explicit Recipients(const IncidentView& view) : view_(view) {}

  [[nodiscard]] bool is_in_slack() const { return view_.carrier == Carrier::kSlack; }
  [[nodiscard]] bool is_carried(const std::string& user) const {
    return carries_to(view_.context, view_.carrier, user);
  }
  // Those who have worked on the incident, hold a role or a task, or were invited.
  [[nodiscard]] std::set<std::string> participants() const;
  // Whether the user is known to have access.
  [[nodiscard]] bool may_see(const std::string& user);
  // Whether the user is known to have none, or that cannot be read.
  [[nodiscard]] bool lacks_access(const std::string& user);

  // For the outboxes. Appends a copy of `notice` for each of `users` who is carried and may see the
  // incident. Each copy's id derives from that of `notice`.
  void add_for(DueNotices& notices, const std::set<std::string>& users, const DueNotice& notice);

 private:
  // Returns nullptr while the incident's notice document is corrupt.
  [[nodiscard]] const crdt::Document* access();

  const IncidentView& view_;
  std::optional<crdt::Result<crdt::Document>> access_;
  std::optional<bool> is_public_;
  std::optional<std::set<std::string>> audience_;
};

}  // namespace slack::incident
