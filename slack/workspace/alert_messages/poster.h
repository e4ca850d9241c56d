// Makes the calls for one channel, one at a time, and records them in its ledger.
//
// A post or an update is recorded before it is sent. Whoever finds it without a result waits until
// Slack can no longer execute it, and then searches for the message or repeats the update.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <vector>

#include "slack/runtime/feature/backlog.h"
#include "slack/runtime/work/backoff.h"
#include "slack/workspace/alert_messages/plan.h"
#include "slack/workspace/feature/slack_services.h"

namespace slack::alert_messages {

// It must not be destroyed during a call.
class Poster {
 public:
  Poster(FeatureContext& context, std::string channel)
      : context_(context), channel_(std::move(channel)) {}

  // Returns the step whose topic has waited longest, or nullptr if none can start yet.
  [[nodiscard]] const MessageStep* choose(const std::vector<MessageStep>& steps);
  [[nodiscard]] CallTarget target_of(const std::string& installation,
                                     const MessageStep& step) const;
  // Returns false if no call was made. Otherwise `on_done` runs later.
  [[nodiscard]] bool start(const CallTarget& target, MessageStep step,
                           const std::function<void()>& on_done);

  [[nodiscard]] const work::Attempts& attempts() const { return attempts_; }
  void add_to(Backlog& backlog, const std::string& installation) const;

 private:
  [[nodiscard]] std::string arguments_of(const MessageStep& step);
  void record(const MessageStep& step, const ApiOutcome& outcome);
  void record_search(PostedMessage message, const ApiOutcome& outcome);
  void note(std::string_view method, const ApiOutcome& outcome);
  bool update(const std::function<void(crdt::Edit&)>& write);

  FeatureContext& context_;
  std::string channel_;
  work::Attempts attempts_;  // Its error is the last refusal.
  std::string missing_scope_;
  bool should_join_ = false;
  std::map<std::string, crdt::Instant> tried_at_;       // By topic.
  std::map<std::string, crdt::Instant> unknown_since_;  // By PostedMessage::call.
  std::pair<std::string, std::string> search_;          // A message's id, and the next cursor.
};

}  // namespace slack::alert_messages
