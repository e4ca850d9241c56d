// The groups that a service's `group_by` forms. See docs/design/alerts.md.
#pragma once

#include <map>
#include <optional>
#include <string>

#include "slack/domain/alert/model/record.h"
#include "slack/domain/alert/model/routing.h"

namespace slack::alerts {

struct ServiceGroup {
  std::string key;  // The same on every peer, and for every sender.
  Labels labels;

  bool operator==(const ServiceGroup&) const = default;
};

// Returns nothing unless the service groups its alerts, and the alert has one of those labels.
[[nodiscard]] std::optional<ServiceGroup> service_group_of(const AlertConfig& config,
                                                           const Routing& routing,
                                                           const Labels& labels);

// Remembers the latest turn of each group. A peer that does not know of one lets the next alert
// page at once, so a restart or a partition costs a page and delays none.
class GroupTurns {
 public:
  // For each record that changes, on this peer or another.
  void note(const AlertRecord& record);

  // Returns the turn of an alert that is reported now, or nothing if it has no group.
  [[nodiscard]] std::optional<GroupTurn> take(const AlertConfig& config, const Routing& routing,
                                              const Labels& labels, const AlertRecord& record,
                                              crdt::WallTime now);

 private:
  struct Latest {
    crdt::WallTime at;
    std::string alert;  // The key of the first record with this turn.
  };

  void remember(const GroupTurn& turn, const std::string& alert);

  std::map<std::uint64_t, Latest> latest_;  // By GroupTurn::group.
};

}  // namespace slack::alerts
