// One production replica without links, in virtual time. Time jumps to each deadline that it sets.
#pragma once

#include <chrono>
#include <functional>
#include <optional>
#include <string>

#include "node/engine/driver.h"

namespace node {

// A peer without Slack whose operator has `token`. Its keys are fixed, so it must never be served.
[[nodiscard]] ReplicaConfig virtual_peer_config(const std::string& name, const std::string& token);

class VirtualPeer final : private Performer {
 public:
  using Duration = std::chrono::microseconds;

  // Answers the peer's calls at once. `slack` may be unset if the peer has no Slack.
  struct Services {
    std::function<PostAnswer(const PostCall&, const crdt::Now&)> post;
    std::function<ApiAnswer(const ApiCall&, const crdt::Now&)> slack{};
  };

  VirtualPeer(Store& store, ReplicaConfig config, Services services, const crdt::Rng::Seed& seed,
              const crdt::Now& now);

  [[nodiscard]] const crdt::Now& now() const { return now_; }
  void pass(Duration time);
  // Like pass(), but the peer does nothing meanwhile, as if it were suspended.
  void skip(Duration time) { now_ = {now_.steady + time, now_.wall + time}; }

  // Lets time pass until the peer replies, which it must do within five seconds. Sets the request's
  // exchange, and its uuid if it has none.
  HttpReply send(HttpRequest request);
  // Builds a request for the admin listener. `credential` is an Authorization header, a cookie, or
  // empty.
  [[nodiscard]] static HttpRequest admin_request(std::string method, std::string target,
                                                 std::string body, const std::string& credential);

 private:
  void perform(Effects&& effects) override;
  void drop_links() override {}
  void drop_exchanges(ExchangeId) override {}

  void run(Event event);
  // Returns false, and lets no time pass, if the next deadline is after `limit`.
  bool wake_by(crdt::Instant limit);

  Services services_;
  crdt::Now now_;
  ExchangeId exchange_;
  std::optional<HttpReply> reply_;  // To that exchange.
  Driver driver_;
};

}  // namespace node
