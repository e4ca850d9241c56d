// Wakes the operators from a peer that can store nothing, and so can raise no self-alert.
//
// Nobody can answer this message, so it repeats until the peer can write again or is stopped.
#pragma once

#include <map>
#include <string>

#include "slack/features/paging/pages/alert_watch.h"

namespace slack::paging {

class StrandedAlarm {
 public:
  StrandedAlarm(FeatureContext& context, AlertWatch& watch) : context_(context), watch_(watch) {}

  // For Feature::tick_stranded().
  [[nodiscard]] crdt::Instant tick();

 private:
  void ring(const std::string& user, const Contact& contact);

  FeatureContext& context_;
  AlertWatch& watch_;
  crdt::Instant review_at_ = crdt::Instant::min();
  std::map<std::string, crdt::Instant> repeat_at_;  // By the route.
};

}  // namespace slack::paging
