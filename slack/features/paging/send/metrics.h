// What this peer's attempts to page have come to. Test pages and sign-in links count only in
// the reports.
#pragma once

#include <chrono>

#include "slack/domain/oncall/contacts/provider.h"
#include "slack/features/paging/scope.h"
#include "slack/runtime/feature/backlog.h"

namespace slack::paging {

class PageMetrics {
 public:
  PageMetrics();

  // `delay` is the time from when the message was due until the result.
  void count(const Provider& provider, const SendResult& result, std::chrono::microseconds delay);
  void count_report(const Provider& provider, DeliveryState state);

  void add_to(Backlog& backlog) const;

 private:
  LabelledCounter sent_{"provider_messages_sent",
                        "Messages about pages that the named provider accepted.", "provider"};
  LabelledCounter failed_{"provider_attempts_failed",
                          "Failed attempts to page through the named provider.", "provider"};
  LabelledCounter delivered_{"provider_messages_delivered",
                             "Messages that the named provider reported as delivered.", "provider"};
  LabelledCounter undelivered_{"provider_messages_undelivered",
                               "Messages that the named provider accepted, and then could not "
                               "deliver.",
                               "provider"};
  Histogram delay_{"page_delay",
                   "Time from when a message about a page was due until its provider accepted it."};
};

}  // namespace slack::paging
