// Turns the messages that pages owe into attempts.
//
// What a message says is decided when it is sent: nothing if the page has ended or no alert needs
// it, and otherwise every page that owes the recipient a message.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "slack/domain/oncall/address_book.h"
#include "slack/features/paging/pages/alert_watch.h"
#include "slack/features/paging/pages/page_store.h"
#include "slack/features/paging/send/allowance.h"
#include "slack/features/paging/send/outboxes.h"
#include "slack/features/paging/send/outcomes.h"
#include "slack/features/paging/send/reviser.h"
#include "slack/features/paging/send/transmit.h"

namespace slack::paging {

class Dispatcher {
 public:
  Dispatcher(PageStore& store, AlertWatch& watch, AddressBook& addresses)
      : store_(store),
        watch_(watch),
        addresses_(addresses),
        context_(store.context()),
        outboxes_(context_) {}

  [[nodiscard]] Outboxes& outboxes() { return outboxes_; }
  [[nodiscard]] Outcomes& outcomes() { return outcomes_; }

  // It may be repeated. REQUIRES can_send(), and that `steps` is the result of steps_owed().
  void queue(const Home& incident, const Page& page, const Recipient& recipient,
             std::uint32_t steps);
  // Brings the page's messages up to date, where their providers can. It may be repeated.
  void queue_revisions(const Home& incident, const Page& page) {
    reviser_.queue(outboxes_, incident, page);
  }

 private:
  class PageMessage;

  struct QueuedPage {
    PageRef ref;
    Recipient recipient;
    std::string id;
    crdt::WallTime due;
    std::string lane;
  };

  struct Bundle {
    crdt::WallTime delays_at;  // See steps_owed().
    MessageContent content;
  };

  [[nodiscard]] work::Attempt send(const QueuedPage& queued, work::Message::OnAnswer on_answer);
  // Returns 0 if the page owes the recipient nothing, or is in the bundle.
  [[nodiscard]] std::uint32_t steps_to_add(const Bundle& bundle, const FoundPage& found,
                                           const Recipient& recipient) const;
  // Returns false if the page owes nothing, or no alert needs it.
  bool add_to(Bundle& bundle, FoundPage found, const Recipient& recipient);
  void add_unanswered(MessageContent& content, const std::string& user);
  void start(const QueuedPage& queued, Sending sending, work::Message::OnAnswer on_answer);

  PageStore& store_;
  AlertWatch& watch_;
  AddressBook& addresses_;
  FeatureContext& context_;
  StormPace pace_;
  Outcomes outcomes_{store_};
  Reviser reviser_{store_, watch_};
  std::map<std::string, std::multiset<PageRef>> queued_;  // By lane. One for each PageMessage.
  Outboxes outboxes_;  // Its messages use `queued_` until they are destroyed.
};

}  // namespace slack::paging
