// Keeps the messages about pages current, for a provider that can replace a message.
//
// A message gains its incident's channel, and says how its pages have ended in place of its
// buttons. Each change of a page queues a revision, and what that says is decided when it is sent.
#pragma once

#include <map>
#include <optional>
#include <string>

#include "slack/features/paging/pages/alert_watch.h"
#include "slack/features/paging/send/outboxes.h"
#include "slack/features/paging/send/transmit.h"

namespace slack::paging {

// It must outlive the outboxes.
class Reviser {
 public:
  Reviser(PageStore& store, AlertWatch& watch)
      : store_(store), watch_(watch), context_(store.context()) {}

  void queue(Outboxes& outboxes, const Home& incident, const Page& page);

 private:
  class Revision;

  PageStore& store_;
  AlertWatch& watch_;
  FeatureContext& context_;
  crdt::Instant paced_until_ = crdt::Instant::min();
  // What this peer has last put into each message. The pages of a bundle then share one revision.
  std::map<std::string, std::string> shown_;
};

}  // namespace slack::paging
