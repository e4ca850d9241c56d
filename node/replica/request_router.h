// Takes an authenticated Slack request through its feature: detects retries, commits the change
// with its records, and replies.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "node/replica/held_replies.h"
#include "node/replica/route_table.h"

namespace node {

// One delivery of a request, from any transport.
struct Delivery {
  slack::Request request;
  ExchangeId exchange;
  Uuid uuid;
  bool balanced = false;  // The sender tries another peer after a 503.
};

class RequestRouter {
 public:
  RequestRouter(ReplicaCore& core, const FeatureHosts& hosts, HeldReplies& held)
      : core_(core), routes_(hosts), held_(held) {}

  // Replies exactly once, now or in a later batch.
  void serve(const crdt::Now& now, Delivery delivery);
  void retry_deferred(const crdt::Now& now);
  void cancel(ExchangeId exchange);
  void overhear(const slack::Arrival& arrival) const { routes_.overhear(arrival); }

  [[nodiscard]] std::optional<crdt::Instant> wake_at() const;

 private:
  struct Deferred {
    Delivery delivery;
    crdt::Instant until;
  };

  // Returns false, without replying, if `may_defer` is set and the feature defers the request.
  [[nodiscard]] bool dispatch(const crdt::Now& now, const Delivery& delivery, bool may_defer);
  // Returns the document, or declines the request and returns nullptr.
  [[nodiscard]] crdt::DocumentHandle admit(const Delivery& delivery, const std::string& key);
  // Answers a retry. Returns false if the stored reply is needed and is not available.
  [[nodiscard]] bool replay(const Delivery& delivery, const crdt::Document& document);
  void store(const crdt::Now& now, const Delivery& delivery, const std::string& key,
             slack::Outcome& outcome);

  // Returns the acknowledgement. After a button press it sends `message` through the Web API.
  [[nodiscard]] HttpReply respond(const Delivery& delivery,
                                  const std::optional<slack::Message>& message);
  [[nodiscard]] HttpReply respond_with(const Delivery& delivery, slack::Outcome& outcome);
  void show_ephemeral(const Delivery& delivery, const slack::ReplyTarget& to,
                      std::string_view reply);
  // Refuses a request that another peer could serve.
  void decline(const Delivery& delivery, std::string_view text);
  void send(HttpReply reply);

  ReplicaCore& core_;
  RouteTable routes_;
  HeldReplies& held_;
  std::vector<Deferred> deferred_;  // Ordered by deadline.
};

}  // namespace node
