// The Events API of the fake Slack: a queue of envelopes that the caller delivers to the app.
#pragma once

#include <cstdint>
#include <nlohmann/json_fwd.hpp>
#include <string>
#include <utility>
#include <vector>

#include "crdt/base/instant.h"
#include "slack/fake/core/setup.h"

namespace slack::fake {

struct OutgoingEvent {
  std::string type;  // Such as "user_change" or "message".
  std::string user;  // The subject of a user_change.
  std::string body;  // The JSON envelope, for SlackWorkspace::sign_body().
};

class EventQueue {
 public:
  explicit EventQueue(const SlackSetup& setup) : setup_(setup) {}

  // Adds the envelope and, unless the event has one, an event_ts greater than all earlier ones.
  void push(crdt::WallTime now, nlohmann::json event);

  // Removes and returns all events, oldest first.
  [[nodiscard]] std::vector<OutgoingEvent> take() { return std::exchange(queue_, {}); }
  [[nodiscard]] bool empty() const { return queue_.empty(); }

 private:
  const SlackSetup& setup_;
  std::vector<OutgoingEvent> queue_;
  crdt::WallTime last_{};
};

}  // namespace slack::fake
