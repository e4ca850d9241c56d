// Decides how long each step of one channel must wait, after a failure or a lost response.
#pragma once

#include <chrono>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "crdt/base/instant.h"
#include "slack/workspace/chat/board/steps.h"
#include "slack/workspace/outbound/web_api.h"

namespace slack::chat {

// Slack is assumed to execute a call within this time, or never.
inline constexpr std::chrono::seconds kCallEnds{30};

class StepTimers {
 public:
  // Starts the wait for each unanswered call that `steps` names for the first time.
  void observe(crdt::Instant now, const std::vector<BoardStep>& steps);
  // REQUIRES a step from the last observe().
  [[nodiscard]] crdt::Instant ready_at(const BoardStep& step) const;

  void failed(crdt::Instant now, std::string_view method, ApiVerdict verdict);
  void succeeded(std::string_view method) { retries_.erase(method); }
  // Shortens the backoff of posts and updates, because a user is waiting for them.
  void tasks_changed();
  // Ends all backoff if the app has joined the channel since the last call.
  void observe_invitation(crdt::WallTime invited);

 private:
  struct Retry {
    int failures = 0;
    crdt::Instant failed_at;
    std::chrono::seconds delay{0};
  };

  std::map<std::string_view, Retry> retries_;        // By Web API method.
  std::map<std::string, crdt::Instant> lost_since_;  // By call id.
  crdt::WallTime invited_;
};

}  // namespace slack::chat
