// Performs the steps for one channel's board: makes each Web API call and records its result.
#pragma once

#include <optional>
#include <string>
#include <utility>

#include "slack/domain/incident/vocabulary/channel_key.h"
#include "slack/workspace/chat/board/steps.h"
#include "slack/workspace/chat/scope.h"
#include "slack/workspace/feature/slack_services.h"
#include "slack/workspace/outbound/web_api.h"

namespace slack::chat {

struct BoardState {
  BoardRecord record;
  BoardGoal goal;
};

class ChannelBoard {
 public:
  explicit ChannelBoard(const ChannelId& id) : id_(id), address_(id) {}

  // Returns nothing while one of the channel's documents is corrupt.
  [[nodiscard]] std::optional<BoardState> read(FeatureContext& context);

  // Where the board is, as of the last read().
  [[nodiscard]] const ChannelId& address() const { return address_; }

  [[nodiscard]] CallTarget target(const BoardStep& step) const {
    return {address_.installation, step.method(), address_.channel};
  }

  // Starts a step. Returns false if it needed no call or its record could not be written.
  // REQUIRES !calling(), and that the rate limiter admits target(step).
  [[nodiscard]] bool start(FeatureContext& context, const BoardState& state, const BoardStep& step,
                           const OnCallResult& on_result);

  [[nodiscard]] bool calling() const { return call_.has_value(); }

  // Records the result of the call and returns its method. REQUIRES calling().
  std::string_view finish(FeatureContext& context, const ApiOutcome& outcome);

 private:
  struct Call {
    BoardStep step;
    Shown shown;       // What a post or an update shows. Other steps set only the version.
    std::string id{};  // Recorded before a post or an update is sent.
  };

  // Each returns the arguments of the call, or nothing if none is to be made.
  std::optional<std::string> prepare(FeatureContext& context, const BoardRecord& record,
                                     Call& call);
  std::optional<std::string> prepare_drawing(FeatureContext& context, const BoardRecord& record,
                                             Call& call);

  void record_success(FeatureContext& context, crdt::Edit& edit, Call call,
                      const std::string& body);
  void record_history(crdt::Edit& edit, const std::string& intent, const std::string& body);
  void record_failure(FeatureContext& context, crdt::Edit& edit, const Call& call,
                      const ApiOutcome& outcome);
  // Has the notice feature tell the latest author if the app cannot get into the channel.
  void report_absence(FeatureContext& context, const BoardStep& step, const ApiOutcome& outcome);

  ChannelId id_;
  ChannelId address_;
  std::optional<Call> call_;
  std::string searched_intent_;
  std::string history_cursor_;  // The next page of the search for searched_intent_.
};

// Records that the app has joined the incident's channel, which makes waiting work go ahead.
void record_invitation(FeatureContext& context, const ChannelId& id);

}  // namespace slack::chat
