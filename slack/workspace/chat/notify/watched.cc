#include "slack/workspace/chat/notify/watched.h"

#include <algorithm>

#include "slack/domain/incident/settings/store.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/work/backoff.h"
#include "slack/workspace/chat/notify/announcer.h"
#include "slack/workspace/chat/notify/channel_maker.h"
#include "slack/workspace/chat/notify/courier.h"
#include "slack/workspace/chat/notify/lookups.h"
#include "slack/workspace/chat/notify/message_fetcher.h"
#include "slack/workspace/chat/notify/notices.h"
#include "slack/workspace/chat/notify/onboarding.h"
#include "slack/workspace/feature/slack_services.h"

namespace slack::chat {
namespace {

constexpr std::chrono::seconds kOutageRetryMax{30};    // Bounds the delay after Slack recovers.
constexpr std::chrono::seconds kRefusalRetryMax{300};  // A refusal usually needs a person.
// Work that waits for its owner can also expire.
constexpr std::chrono::minutes kReviewEvery{1};

}  // namespace

void request_merge(FeatureContext& context, Shared& shared, const std::string& channel) {
  if (context.owns(documents::kChannelLink.key(channel))) return merge_linked(context, channel);
  shared.merges->wait_until(channel, context.now().steady + work::kOwnerWait);
}

void WatchedIncident::changed(std::uint64_t row, bool incident_document) {
  row_ = row;
  document_changed_ = document_changed_ || incident_document;
}

// A partitioned peer can still write to an incident that has been merged.
void WatchedIncident::forward_merged_changes() {
  FeatureContext& context = handle_.context;
  const auto document = context.document(handle_.id.incident_key());
  if (!document) return;
  const Incident incident = read_incident(**document, handle_.id);
  if (incident.merged_into && incident.channel) {
    request_merge(context, handle_.shared, incident.channel->channel);
  }
}

WatchedIncident::Waits WatchedIncident::examine(const work::LaneGate& opens_at,
                                                const std::function<void()>& on_done) {
  FeatureContext& context = handle_.context;
  if (document_changed_) {
    link_stray_incidents(context, handle_.id.channel);
    forward_merged_changes();
  }
  const auto stored = context.copy_of(handle_.id.notice_key());
  const auto document = context.document(handle_.id.incident_key());
  if (!stored || !document) return {context.now().steady + work::kRepairWait};
  const NoticeRecord record = read_notice_record(*stored);
  const Incident incident = read_incident(**document, handle_.id);
  Turn turn{
      handle_, **document, incident, *stored, record, settings_of(context), context.slack_time()};
  react_to(turn);

  plan_access_lookups(turn);
  plan_channel(turn);
  std::vector<ChatNotice> notices;
  collect_activities(turn, notices);
  if (!incident.merged_into) {
    plan_onboarding(turn, notices);
    collect_merges(turn, notices);
    collect_obstacles(turn, notices);
    collect_reminders(turn, notices);
  }
  plan_searches(turn);
  plan_fetches(turn);
  plan_notices(turn, notices);
  plan_summary(turn);
  plan_name_lookups(turn);

  has_steps_ = turn.postponed || !turn.steps.empty() || !record.intents.empty() ||
               !memory_.activities.empty();
  if (has_steps_) turn.reached(turn.steady() + kReviewEvery);
  if (!has_steps_) row_ = 0;
  return start_first(turn, opens_at, on_done);
}

void WatchedIncident::react_to(const Turn& turn) {
  if (std::exchange(document_changed_, false)) {
    handle_.shared.directory.update(handle_.id, turn.document, turn.incident,
                                    turn.settings.statuses, turn.now);
  }
  const std::size_t position = turn.settings.severity_position(turn.incident.severity.value());
  priority_ = turn.incident.resolved() ? work::Priority::kLow : work::urgency(position);
  if (turn.record.is_private) handle_.shared.visibility.forget(turn.address());
  const bool absent = !turn.record.absent_user.empty();
  if (std::exchange(was_absent_, absent) && !absent) failures_.clear();
}

WatchedIncident::Waits WatchedIncident::start_first(Turn& turn, const work::LaneGate& opens_at,
                                                    const std::function<void()>& on_done) {
  FeatureContext& context = handle_.context;
  Waits waits;
  for (const Step& step : turn.steps) {
    const auto failure = failures_.find(step.name);
    if (failure != failures_.end() && !turn.reached(failure->second.retry_at)) continue;
    const work::Lane lane{step.target.installation, step.target.method};
    if (opens_at(lane) > turn.steady()) {
      waits.lanes.push_back(lane);
      continue;
    }
    if (!turn.reached(context.slack().next_call_at(step.target))) continue;
    auto call = step.prepare();
    if (!call) return {turn.steady() + work::kRepairWait};
    const auto on_result = [this, name = step.name, finish = call->on_result,
                            on_done](const ApiOutcome& outcome) {
      calling_ = false;
      queued_at_ = handle_.context.now().steady;
      finish(outcome);
      record_result(name, outcome);
      on_done();
    };
    calling_ = context.slack().call(step.target, std::move(call->arguments), on_result);
    return {calling_ ? std::nullopt : std::optional(turn.steady() + work::kRepairWait)};
  }
  waits.time = turn.review_at;
  return waits;
}

void WatchedIncident::record_result(const std::string& step, const ApiOutcome& outcome) {
  if (outcome.verdict == ApiVerdict::kDone) failures_.erase(step);
  if (outcome.verdict == ApiVerdict::kDone || outcome.verdict == ApiVerdict::kRateLimited) return;
  const crdt::Instant now = handle_.context.now().steady;
  handle_.shared.waiting_channels.note_failure(handle_.id, outcome, now);
  std::erase_if(failures_,
                [&](const auto& old) { return old.second.retry_at + kReviewEvery < now; });
  Failure& failure = failures_[step];
  if (!outcome.transient() && failure.outcome.error != outcome.error) {
    handle_.context.warn("Slack refused the step \"" + step + "\" for the incident " +
                         handle_.id.name() + ": " + outcome.error);
  }
  failure.outcome = outcome;
  failure.retry_at = now + work::backoff(++failure.count,
                                         outcome.transient() ? kOutageRetryMax : kRefusalRetryMax);
}

std::optional<std::uint64_t> WatchedIncident::oldest_pending_row() const {
  std::optional<std::uint64_t> oldest;
  if (row_ != 0) oldest = row_;
  for (const auto& [key, activity] : memory_.activities) {
    oldest = std::min(oldest.value_or(activity.row), activity.row);
  }
  return oldest;
}

// The board feature reports what keeps the app out of the incident's own channel.
void WatchedIncident::add_to(Backlog& backlog) const {
  constexpr std::size_t kRefusalsListedMax = 16;
  if (has_steps_) ++backlog.waiting;
  for (const auto& [step, failure] : failures_) {
    const ApiOutcome& outcome = failure.outcome;
    if (outcome.verdict == ApiVerdict::kMissingScope) {
      backlog.refused.emplace(handle_.id.installation, outcome.error);
      if (!outcome.scope.empty()) backlog.missing_scopes.insert(outcome.scope);
    } else if (!outcome.transient() && step == "summary" &&
               backlog.refused.size() < kRefusalsListedMax) {
      backlog.refused.emplace(handle_.id.installation + "/announcements", outcome.error);
    } else if (!outcome.transient() && step.starts_with(kFurtherSummaryStep) &&
               backlog.refused.size() < kRefusalsListedMax) {
      backlog.refused.emplace(handle_.id.installation + '/' + step.substr(step.rfind(' ') + 1),
                              outcome.error);
    }
  }
}

}  // namespace slack::chat
