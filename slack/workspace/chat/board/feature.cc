#include "slack/workspace/chat/board/feature.h"

#include <algorithm>
#include <optional>

#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/worker.h"
#include "slack/runtime/work/queue.h"
#include "slack/workspace/chat/board/board.h"
#include "slack/workspace/chat/board/step_timers.h"
#include "slack/workspace/feature/slack_services.h"

namespace slack::chat {
namespace {

using crdt::Instant;

// Users often make several changes in a row. They become one call.
constexpr std::chrono::milliseconds kCoalesce{500};
// A waiting channel is examined this often, because its steps also depend on the time.
constexpr std::chrono::minutes kReexamineEvery{1};
// Examining a channel reads its documents. These two limits keep requests from waiting for that.
constexpr int kChannelsPerPass = 16;
constexpr std::chrono::milliseconds kPassPause{10};
// A refused step queues as if it had arrived this much later, behind work that can succeed.
constexpr std::chrono::minutes kRetryPenalty{10};
constexpr std::size_t kRefusalsShownMax = 16;

struct PendingChannel {
  PendingChannel(const ChannelId& id, Instant now) : board(id), queued_at(now) {}

  ChannelBoard board;
  StepTimers timers;
  Instant queued_at;
  bool has_steps = true;               // False if it only waits for a partition to end.
  std::vector<BoardFailure> failures;  // Of its pending steps.
};

// Whether a step changes what users see and has not been refused.
bool is_urgent(const BoardStep& step, const BoardRecord& record) {
  return !step.method().starts_with("pins.") && !record.failures.contains(step.method());
}

// The lane with no method opens when the cluster is not partitioned.
Instant board_lane_opens_at(FeatureContext& context, const work::Lane& lane) {
  const Instant now = context.now().steady;
  if (lane.method.empty()) return context.cluster().partitioned() ? now + work::kPollEvery : now;
  return context.slack().next_call_at({lane.installation, lane.method});
}

class BoardFeature final : public SlackFeature, private work::Worker {
 public:
  explicit BoardFeature(std::size_t channels_max) : channels_max_(channels_max) {}

  [[nodiscard]] Manifest manifest() const override {
    return {.name = kBoardFeature,
            .version = 2,
            .initial_rows = 10'000,  // About a minute of changes in a busy cluster.
            .counters = {{"boards_posted", "Boards posted."},
                         {"boards_updated", "Board updates."},
                         {"boards_deleted", "Duplicate or replaced boards deleted."}}};
  }

  [[nodiscard]] SlackManifest slack_manifest() const override {
    return {.bot_scopes = {"chat:write", "pins:write", "channels:history", "groups:history",
                           "channels:join"},
            .needs_bot_token = true};
  }

  void start(FeatureContext& context) override {
    context_ = &context;
    const auto gate = [&context](const work::Lane& lane) {
      return board_lane_opens_at(context, lane);
    };
    channels_.emplace(context, work::QueuePolicy{.items_per_pass = kChannelsPerPass,
                                                 .pause = kPassPause,
                                                 .rests = true,
                                                 .size_max = channels_max_,
                                                 .owner_prefix = documents::kBoard.prefix,
                                                 .gate = gate});
  }

  [[nodiscard]] work::Workers workers() override { return {this}; }

  [[nodiscard]] work::Prefixes follows() const override {
    return {documents::kIncident.prefix, documents::kBoard.prefix};
  }

  bool changed(const work::Change& change) override {
    const auto id = ChannelId::from_key(change.key);
    if (!id) return true;
    if (!channels_->admits(*id)) return false;
    const Instant now = context_->now().steady;
    PendingChannel& channel = channels_->add(*id, *id, now);
    channels_->set_row(*id, change.row);
    if (documents::kIncident.has(change.key)) {
      channel.timers.tasks_changed();
      // A queued call draws the newest state when its turn comes.
      for (const std::string_view method : {kUpdateMessage, kPostMessage}) {
        if (channels_->waits_in(*id, {channel.board.address().installation, method})) return true;
      }
    }
    if (!channel.board.calling()) channels_->wait_until(*id, now + kCoalesce);
    return true;
  }

  [[nodiscard]] std::optional<std::uint64_t> oldest_row() const override {
    return channels_->oldest_row();
  }

  std::optional<Instant> tick() override {
    return channels_->run([this](const ChannelId& id) { examine(*context_, id); });
  }

  [[nodiscard]] Backlog backlog() const override {
    Backlog backlog;
    for (const auto& [id, item] : channels_->items()) {
      const PendingChannel& channel = item.state;
      if (channel.has_steps) ++backlog.waiting;
      const ChannelId& address = channel.board.address();
      for (const BoardFailure& failure : channel.failures) {
        if (!failure.scope.empty()) backlog.missing_scopes.insert(failure.scope);
        if (classify_error(failure.error) == ApiVerdict::kNoAccess) {
          backlog.refused[address.installation] = failure.error;
        } else if (!failure.scope.empty()) {
          backlog.refused.emplace(address.installation, failure.error);
        } else if (backlog.refused.size() < kRefusalsShownMax) {
          backlog.refused.emplace(address.name(), failure.error);
        }
      }
    }
    return backlog;
  }

 private:
  void completed(FeatureContext& context, const ChannelId& id, const ApiOutcome& outcome) {
    const Instant now = context.now().steady;
    PendingChannel& channel = channels_->at(id);
    const std::string_view method = channel.board.finish(context, outcome);
    if (outcome.verdict == ApiVerdict::kDone) {
      channel.timers.succeeded(method);
    } else if (outcome.verdict != ApiVerdict::kRateLimited) {
      channel.timers.failed(now, method, outcome.verdict);
    }
    channel.queued_at = now;
    channels_->wait_until(id, now);
  }

  // Starts the channel's first possible step, or schedules the channel, or forgets it.
  void examine(FeatureContext& context, const ChannelId& id) {
    const Instant now = context.now().steady;
    PendingChannel& channel = channels_->at(id);
    const auto state = channel.board.read(context);
    if (!state) return channels_->wait_until(id, now + work::kRepairWait);
    const BoardRecord& record = state->record;
    const std::vector<BoardStep> steps = pending_steps(record, state->goal);
    channel.timers.observe(now, steps);
    channel.timers.observe_invitation(record.invited);
    channel.has_steps = !steps.empty();
    channel.failures.clear();
    for (const BoardStep& step : steps) {
      auto failure = record.failures.find(step.method());
      if (failure == record.failures.end() && step.kind == BoardStep::Kind::kLookUp) {
        failure = record.failures.find(kPostMessage);
      }
      if (failure != record.failures.end()) channel.failures.push_back(failure->second);
    }
    for (const BoardStep& step : steps) {
      if (may_start_or_wait(context, id, record, step))
        return start_step(context, id, *state, step);
    }
    const bool warns = state->goal.partitioned && record.shown && record.shown->partitioned;
    // Work that can wait indefinitely must not fill the table and block new changes.
    const bool yields =
        channels_->size() > channels_max_ / 4 * 3 &&
        std::ranges::none_of(steps, [&](auto& step) { return is_urgent(step, record); });
    if (yields || (steps.empty() && !warns)) return channels_->cancel(id);
    if (warns) channels_->wait_in(id, work::Lane{}, channel.queued_at);
    channels_->wait_until(id, now + kReexamineEvery);
  }

  // Returns whether the step can start now. If not, schedules the channel for when it can.
  bool may_start_or_wait(FeatureContext& context, const ChannelId& id, const BoardRecord& record,
                         const BoardStep& step) {
    const Instant now = context.now().steady;
    const PendingChannel& channel = channels_->at(id);
    const work::Lane lane{channel.board.address().installation, step.method()};
    Instant at = channel.timers.ready_at(step);
    const bool refused = record.failures.contains(lane.method);
    const Instant position = refused ? channel.queued_at + kRetryPenalty : channel.queued_at;
    if (at <= now && !channels_->enter(id, lane, position)) return false;
    if (at <= now) at = context.slack().next_call_at(channel.board.target(step));
    return channels_->reached(id, at);
  }

  void start_step(FeatureContext& context, const ChannelId& id, const BoardState& state,
                  const BoardStep& step) {
    channels_->cancel(id);
    const auto done = [this, &context, id](const auto& outcome) {
      completed(context, id, outcome);
    };
    if (channels_->at(id).board.start(context, state, step, done))
      return channels_->wait_for_answer(id);
    channels_->wait_until(id, context.now().steady + kCoalesce);
  }

  FeatureContext* context_ = nullptr;
  std::size_t channels_max_;
  std::optional<work::Queue<ChannelId, PendingChannel>> channels_;
};

}  // namespace

std::unique_ptr<Feature> make_board_feature(std::size_t channels_max) {
  return std::make_unique<BoardFeature>(channels_max);
}

}  // namespace slack::chat
