// Long polls: requests that wait until an incident, or the list, has another version.
//
// The answer holds only the version, so it reveals nothing after the caller's access has ended.
#pragma once

#include <chrono>
#include <deque>
#include <optional>
#include <string>

#include "slack/features/api/call.h"

namespace slack::api {

class ChangeWaiters {
 public:
  static constexpr std::size_t kWaitersMax = 1'000;
  static constexpr std::chrono::seconds kWaitMax{25};  // Below the timeouts of common proxies.

  explicit ChangeWaiters(FeatureContext& context) : context_(context) {}

  void serve(const ApiRequest& call, const Respond& respond);
  [[nodiscard]] std::optional<crdt::Instant> tick(std::uint64_t list_version);

  [[nodiscard]] bool watches_list() const { return list_waiters_ > 0; }

 private:
  struct Waiter {
    std::optional<ChannelId> incident;
    std::string version;
    Respond respond;
    crdt::Instant until;
  };

  FeatureContext& context_;
  std::deque<Waiter> waiters_;  // In the order of their deadlines.
  std::size_t list_waiters_ = 0;
  // The log head and the list's version when the waiters were last checked.
  std::optional<std::pair<std::uint64_t, std::uint64_t>> checked_;
};

}  // namespace slack::api
