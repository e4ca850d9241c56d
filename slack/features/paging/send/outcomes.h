// Records what has become of a message: in its pages, its contact's status and the metrics.
//
// A provider's report can arrive before its answer to the request, and at a peer that has neither
// the answer nor the page. Each report therefore names its message in full.
#pragma once

#include <map>
#include <string>

#include "slack/domain/oncall/contact_status.h"
#include "slack/features/paging/send/metrics.h"
#include "slack/features/paging/send/tickets.h"
#include "slack/features/paging/send/transmit.h"

namespace slack::paging {

// One attempt at a message. A test page has no pages.
struct Sending {
  Recipient recipient;
  MessageContent content;
  crdt::WallTime due;
  crdt::WallTime started;
};

class Outcomes {
 public:
  explicit Outcomes(PageStore& store) : store_(store), context_(store.context()) {}

  [[nodiscard]] const PageMetrics& metrics() const { return metrics_; }

  // Returns whether the message was refused for good, so that no other peer needs to try it.
  bool record(const Sending& sending, const SendResult& result);
  void record_test(const Sending& sending, const SendResult& result);
  // For a message that cannot be sent now. See PageOutcome for `is_outage`.
  void record_delay(const Sending& sending, const std::string& reason, bool is_outage);
  // `route` and `attempts` are those of the message's Notification.
  void record_report(const Ticket& ticket, const std::string& route, std::string_view attempts,
                     DeliveryState state, const std::string& error);

 private:
  void record_acceptance(const Sending& sending, const SendResult& result);
  void record_failure(const Sending& sending, const std::string& error, bool final, bool is_outage);
  // Returns false if the contact's status already says more about this message.
  bool report_to_contact(const Ticket& ticket, const std::string& route,
                         const ContactStatus& status);

  PageStore& store_;
  FeatureContext& context_;
  PageMetrics metrics_;
  // The routes for which this peer's last attempt failed permanently, with its time.
  std::map<std::string, crdt::Instant> refused_;
};

}  // namespace slack::paging
