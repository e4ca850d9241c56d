// Follows a message that stays on a phone or at a provider: asks whether it has been acknowledged
// there, and withdraws it once all of its pages have ended.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "slack/domain/oncall/setup.h"
#include "slack/features/paging/send/outboxes.h"
#include "slack/features/paging/send/sent_message.h"

namespace slack::paging {

class Pushes {
 public:
  Pushes(PageStore& store, Outboxes& outboxes)
      : store_(store), outboxes_(outboxes), context_(store.context()) {}

  // Call it whenever the page has changed. It may be repeated.
  void follow(const Home& incident, const Page& page, OnCallSetup& setup);
  [[nodiscard]] std::optional<crdt::Instant> tick();

 private:
  struct Push {
    const Provider* provider = nullptr;
    std::string route;
    crdt::WallTime at;
    SentMessage message;  // Its id is empty if the provider's answer may have been lost.
  };

  struct Polled {
    Push push;
    crdt::Instant due;
  };

  [[nodiscard]] std::vector<Push> pushes_of(const Home& incident, const Page& page) const;
  [[nodiscard]] bool any_page_waits(const Push& push);
  [[nodiscard]] crdt::Instant next_poll() const;
  void withdraw(const Push& push, const Contact& contact);
  void poll(const Push& push);

  PageStore& store_;
  Outboxes& outboxes_;
  FeatureContext& context_;
  std::map<std::string, Polled> polled_;  // By the message's id.
  bool is_polling_ = false;
};

}  // namespace slack::paging
