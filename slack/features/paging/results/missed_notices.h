// Tells people of pages that could not be delivered.
//
// The provider is probably still down, so the notice of an alert that has ended is kept in a local
// row until it expires.
#pragma once

#include <set>
#include <string>

#include "slack/domain/alert/history.h"
#include "slack/features/paging/send/notices.h"

namespace slack::paging {

// Returns whom the ended firing has paged in vain, or nobody if someone has heard of it.
[[nodiscard]] std::set<std::string> people_who_missed(FeatureContext& context,
                                                      const alerts::AlertFiring& firing);

struct MissedNotice {
  crdt::WallTime at;  // Equal on all peers.
  std::string user;
  std::vector<std::string> alerts;  // The ids of the first few.
  std::size_t count = 0;
  std::vector<std::string> titles{};  // Of `alerts`. Absent in the rows of release 0.6.0.

  static auto fields(auto& self) {
    return std::tie(self.at, self.user, self.alerts, self.count, self.titles);
  }
};

void send_missed_notice(FeatureContext& context, Outboxes& outboxes, const MissedNotice& notice);
// Call it once after a start.
void resume_missed_notices(FeatureContext& context, Outboxes& outboxes);

// Keeps trying a contact whose provider fails, so that Muster notices the repair. `since`
// identifies the failure on all peers. Call it regularly.
void send_recovery_notice(FeatureContext& context, Outboxes& outboxes, const Recipient& recipient,
                          crdt::WallTime since);

}  // namespace slack::paging
