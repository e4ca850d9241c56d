#include "slack/workspace/alert_messages/poster.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <utility>

#include "slack/base/json/json_reader.h"

namespace slack::alert_messages {
namespace {

// Slack is assumed to execute a call within this time, or never.
constexpr std::chrono::seconds kAlertCallLifetime{30};
constexpr std::chrono::minutes kSearchMargin{10};  // For the difference from Slack's clock.
constexpr std::chrono::seconds kAlertRetryMax{60};
constexpr std::size_t kRefusedChannelsMax = 16;

bool is_message_gone(const ApiOutcome& outcome) {
  return outcome.verdict == ApiVerdict::kNoMessage || outcome.verdict == ApiVerdict::kImmutable;
}

bool is_channel_gone(const ApiOutcome& outcome) {
  return means_archived(outcome.error) || outcome.error == "channel_not_found";
}

std::string effect_of(const PostedMessage& message) { return "alert-" + message.id; }

}  // namespace

const MessageStep* Poster::choose(const std::vector<MessageStep>& steps) {
  const crdt::Instant now = context_.now().steady;
  auto unknown_before = std::exchange(unknown_since_, {});
  auto tried_before = std::exchange(tried_at_, {});
  const MessageStep* chosen = nullptr;
  crdt::Instant chosen_tried_at = crdt::Instant::max();
  for (const MessageStep& step : steps) {
    const std::string& topic = step.before.topic;
    const crdt::Instant tried_at = tried_at_[topic] =
        tried_before.try_emplace(topic, crdt::Instant::min()).first->second;
    if (const std::string& call = step.before.call; !call.empty()) {
      unknown_since_[call] = unknown_before.try_emplace(call, now).first->second;
      if (now < unknown_since_[call] + kAlertCallLifetime) continue;
    }
    if (tried_at >= chosen_tried_at) continue;
    chosen = &step;
    chosen_tried_at = tried_at;
  }
  if (steps.empty()) attempts_ = {};
  return chosen;
}

CallTarget Poster::target_of(const std::string& installation, const MessageStep& step) const {
  if (should_join_) return {installation, kJoinChannel};
  switch (step.kind) {
    case MessageStep::Kind::kLookUp:
      return {installation, kReadHistory};
    case MessageStep::Kind::kPost:
      return {installation, kPostMessage, channel_};
    case MessageStep::Kind::kUpdate:
      return {installation, kUpdateMessage};
    case MessageStep::Kind::kDelete:
      break;
  }
  return {installation, kDeleteMessage};
}

std::string Poster::arguments_of(const MessageStep& step) {
  if (should_join_) return json_text({{"channel", channel_}});
  switch (step.kind) {
    case MessageStep::Kind::kLookUp:
      if (search_.first != step.before.id) search_ = {step.before.id, ""};
      return history_arguments(channel_, step.before.posted - kSearchMargin, search_.second);
    case MessageStep::Kind::kPost:
      return post_arguments(channel_, step.text, effect_of(step.after));
    case MessageStep::Kind::kUpdate:
      return update_arguments(channel_, step.before.ts, step.text);
    case MessageStep::Kind::kDelete:
      break;
  }
  return delete_arguments(channel_, step.before.ts);
}

bool Poster::start(const CallTarget& target, MessageStep step,
                   const std::function<void()>& on_done) {
  if (target.method == kPostMessage || target.method == kUpdateMessage) {
    step.after.call = to_string(context_.unique_id());
    if (step.after.id.empty()) step.after.id = step.after.call;
    PostedMessage during = step.after;
    during.shown.clear();
    if (!update([&](crdt::Edit& edit) { write_message(edit, during); })) return false;
  }
  if (!should_join_) tried_at_[step.before.topic] = context_.now().steady;
  std::string arguments = arguments_of(step);
  const auto on_result = [this, step, method = target.method, on_done](const ApiOutcome& outcome) {
    if (method != kJoinChannel) record(step, outcome);
    note(method, outcome);
    on_done();
  };
  attempts_.running = context_.slack().call(target, std::move(arguments), on_result);
  if (!attempts_.running && !should_join_) record(step, {ApiVerdict::kUnsent});
  return attempts_.running;
}

void Poster::record(const MessageStep& step, const ApiOutcome& outcome) {
  if (step.kind == MessageStep::Kind::kLookUp) return record_search(step.before, outcome);
  if (outcome.verdict == ApiVerdict::kUnknown) return;
  const bool is_done = outcome.verdict == ApiVerdict::kDone;
  update([&](crdt::Edit& edit) {
    if (step.kind == MessageStep::Kind::kDelete) {
      if (is_done || is_message_gone(outcome) || is_channel_gone(outcome))
        remove_message(edit, step.before.id);
      return;
    }
    const bool posts = step.kind == MessageStep::Kind::kPost;
    if ((posts && !is_done) || is_message_gone(outcome) ||
        (step.after.has_ended() && is_channel_gone(outcome))) {
      return remove_message(edit, step.after.id);
    }
    PostedMessage message = is_done ? step.after : step.before;
    message.call.clear();
    if (posts) message.ts = posted_ts(outcome.body);
    if (!is_only_call(edit.document(), step.after)) message.shown.clear();
    write_message(edit, message);
  });
}

// If Slack refuses the search, a second message is better than none.
void Poster::record_search(PostedMessage message, const ApiOutcome& outcome) {
  if (outcome.transient() || outcome.verdict == ApiVerdict::kNoAccess) return;
  const HistoryPage page = read_history(outcome.body);
  const auto found = std::ranges::find(page.effects, effect_of(message), &HistoryPage::Effect::id);
  search_.second = page.next;
  if (found == page.effects.end() && !page.next.empty()) return;
  search_ = {};
  update([&](crdt::Edit& edit) {
    if (!is_only_call(edit.document(), message) &&
        std::ranges::any_of(read_ledger(edit.document()), [&](const PostedMessage& stored) {
          return stored.id == message.id && !stored.ts.empty();
        })) {
      return;  // The peer that posted it has told meanwhile.
    }
    if (found == page.effects.end()) return remove_message(edit, message.id);
    message.ts = found->ts;
    message.call.clear();
    write_message(edit, message);
  });
}

void Poster::note(std::string_view method, const ApiOutcome& outcome) {
  attempts_.running = false;
  if (outcome.verdict == ApiVerdict::kRateLimited) return;
  const bool has_joined = method == kJoinChannel;
  should_join_ = !has_joined && outcome.error == "not_in_channel";
  if (outcome.verdict == ApiVerdict::kDone || is_message_gone(outcome)) {
    if (!has_joined) attempts_ = {};
    return;
  }
  attempts_.fail(context_.now().steady, kAlertRetryMax);
  // A failure to join leaves "not_in_channel", which says what to do.
  if (outcome.transient() || has_joined) return;
  attempts_.error = outcome.error;
  missing_scope_ = outcome.scope;
}

void Poster::add_to(Backlog& backlog, const std::string& installation) const {
  if (attempts_.error.empty() || backlog.refused.size() >= kRefusedChannelsMax) return;
  backlog.refused[installation + '/' + channel_] = attempts_.error;
  if (!missing_scope_.empty()) backlog.missing_scopes.insert(missing_scope_);
}

bool Poster::update(const std::function<void(crdt::Edit&)>& write) {
  return context_.update(ledger_key(channel_), context_.cluster_time(), write);
}

}  // namespace slack::alert_messages
