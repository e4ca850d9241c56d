#include "slack/workspace/chat/board/board.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "crdt/types/idempotency.h"
#include "slack/base/ids/slack_id.h"
#include "slack/base/json/json_reader.h"
#include "slack/domain/incident/model/incident.h"
#include "slack/domain/incident/model/notice_record.h"
#include "slack/domain/incident/settings/store.h"
#include "slack/runtime/feature/clock_error.h"
#include "slack/workspace/inbound/signature.h"
#include "slack/workspace/view/board.h"

namespace slack::chat {
namespace {

using StepKind = BoardStep::Kind;

// A channel without a board gets none if its last change is older: the incident is over.
constexpr std::chrono::hours kRecent = kClockErrorMax + std::chrono::hours(23);

crdt::WallTime last_request_time(const crdt::Document& tasks) {
  return crdt::WallTime(std::chrono::microseconds(crdt::last_handled(tasks).micros));
}

std::string missing_scope(const BoardStep& step, const ApiOutcome& outcome) {
  if (outcome.verdict != ApiVerdict::kMissingScope) return {};
  if (!outcome.scope.empty()) return outcome.scope;
  if (step.kind == StepKind::kJoin) return "channels:join";
  if (step.kind == StepKind::kLookUp) return "channels:history,groups:history";
  return step.method().starts_with("pins.") ? "pins:write" : "chat:write";
}

// Among equal timestamps, such as those of new tasks, the later dot decides.
std::string latest_author(const crdt::Document& document) {
  const crdt::Leaf* latest = nullptr;
  const std::vector<crdt::Leaf> leaves = document.leaves();
  for (const crdt::Leaf& leaf : leaves) {
    if (leaf.origin.author.empty()) continue;
    if (latest == nullptr || leaf.timestamp >= latest->timestamp) latest = &leaf;
  }
  return latest == nullptr ? "" : latest->origin.author;
}

void clear_absence(FeatureContext& context, const ChannelId& id) {
  context.update(id.notice_key(), context.slack_time(), [](crdt::Edit& edit) {
    if (!edit.document().at(kAbsentPath).empty()) edit.remove(kAbsentPath);
  });
}

}  // namespace

void record_invitation(FeatureContext& context, const ChannelId& id) {
  context.update(id.board_key(), context.slack_time(), note_invited);
  clear_absence(context, id);
}

std::optional<BoardState> ChannelBoard::read(FeatureContext& context) {
  const auto version = context.version(id_.incident_key());
  const auto document = context.document(id_.board_key());
  if (!version || !document) return std::nullopt;
  BoardState state{read_board_record(**document),
                   {*version, context.cluster().partitioned(), true, context.slack_time()}};
  const auto tasks = context.document(id_.incident_key());
  if (!tasks) return std::nullopt;
  const Incident incident = read_incident(**tasks, id_);
  address_ = incident.channel.value_or(id_);
  state.goal.obsolete = incident.merged_into.has_value();
  state.goal.no_channel = incident.deleted || !incident.channel;
  if (!state.record.posted.empty()) return state;
  const bool recent =
      std::max(last_request_time(**tasks), state.record.invited) > state.goal.now - kRecent;
  state.goal.wants_board = incident.channel && !incident.direct && !state.goal.obsolete &&
                           (incident.declared || (*tasks)->has_entities()) &&
                           (recent || !state.record.retired.empty());
  return state;
}

bool ChannelBoard::start(FeatureContext& context, const BoardState& state, const BoardStep& step,
                         const OnCallResult& on_result) {
  Call call{step, {.version = state.goal.version}};
  auto arguments = prepare(context, state.record, call);
  if (!arguments || !context.slack().call(target(step), *std::move(arguments), on_result))
    return false;
  call_ = std::move(call);
  return true;
}

std::optional<std::string> ChannelBoard::prepare(FeatureContext& context, const BoardRecord& record,
                                                 Call& call) {
  const std::string& what = call.step.what;
  switch (call.step.kind) {
    case StepKind::kPost:
    case StepKind::kDraw:
      return prepare_drawing(context, record, call);
    case StepKind::kJoin:
      return json_text({{"channel", address_.channel}});
    case StepKind::kDelete:
      return delete_arguments(address_.channel, what);
    case StepKind::kPin:
    case StepKind::kUnpin:
      return pin_arguments(address_.channel, what);
    case StepKind::kLookUp:
      if (std::exchange(searched_intent_, what) != what) history_cursor_.clear();
      // The request's timestamp may have been ahead of Slack's clock by kSignatureAgeMax.
      return history_arguments(address_.channel, record.intents.at(what) - kSignatureAgeMax,
                               history_cursor_);
    case StepKind::kInvalidate:
      context.update(id_.board_key(), context.slack_time(), [&](crdt::Edit& edit) {
        end_updating(edit, what);
        note_shown(edit, {});
      });
  }
  return std::nullopt;
}

std::optional<std::string> ChannelBoard::prepare_drawing(FeatureContext& context,
                                                         const BoardRecord& record, Call& call) {
  const auto tasks = context.document(id_.incident_key());
  if (!tasks) return std::nullopt;
  const ClusterView cluster = context.cluster();
  const crdt::WallTime now = context.slack_time();
  const DrawnBoard drawn =
      draw_board(**tasks, id_, settings_of(context), {cluster.peers, cluster.reachable, now});
  call.shown = {call.shown.version, drawn.hash, cluster.partitioned(), call.step.what};
  call.id = to_string(context.unique_id());
  const std::string key = id_.board_key();

  if (call.step.kind == StepKind::kPost) {
    // A search for the post starts at this time. Either clock may be fast, so take the earlier.
    const crdt::WallTime since = std::min(now, last_request_time(**tasks));
    if (!context.update(key, since, [&](auto& edit) { note_intent(edit, call.id); })) return {};
    return post_arguments(address_.channel, drawn.text, call.id);
  }
  const auto& before = record.shown;
  if (before && before->hash == drawn.hash && before->ts == call.step.what &&
      record.updating.empty()) {
    context.update(key, now, [&](auto& edit) { note_shown(edit, call.shown); });
    return std::nullopt;
  }
  if (!context.update(key, now, [&](auto& edit) { note_updating(edit, call.id); })) return {};
  return update_arguments(address_.channel, call.step.what, drawn.text);
}

std::string_view ChannelBoard::finish(FeatureContext& context, const ApiOutcome& outcome) {
  const Call call = *std::exchange(call_, std::nullopt);
  const bool done = outcome.verdict == ApiVerdict::kDone;
  const bool posts = call.step.kind == StepKind::kPost;
  if (done && posts && posted_ts(outcome.body).empty()) return call.step.method();
  if (call.step.kind == StepKind::kJoin && outcome.transient()) return call.step.method();
  if (!done) report_absence(context, call.step, outcome);
  if (done && (posts || call.step.kind == StepKind::kJoin)) clear_absence(context, id_);
  // After an outage, a board can be superseded before it has ever been pinned.
  const bool pins = call.step.kind == StepKind::kPin || call.step.kind == StepKind::kUnpin;
  if (done && pins && id_.number() > 1) {
    context.update(id_.numbered(id_.number() - 1).board_key(), context.slack_time(),
                   note_superseded);
  }
  context.update(id_.board_key(), context.slack_time(), [&](crdt::Edit& edit) {
    // An id that stays in the record leads to a kLookUp or kInvalidate step.
    const bool known = outcome.verdict != ApiVerdict::kUnknown;
    if (known && posts) end_intent(edit, call.id);
    if (known && call.step.kind == StepKind::kDraw) end_updating(edit, call.id);
    if (done) return record_success(context, edit, call, outcome.body);
    if (outcome.verdict != ApiVerdict::kRateLimited) record_failure(context, edit, call, outcome);
  });
  return call.step.method();
}

void ChannelBoard::report_absence(FeatureContext& context, const BoardStep& step,
                                  const ApiOutcome& outcome) {
  // Slack does not admit to an outsider that a private channel exists.
  const bool shut_out = step.kind == StepKind::kJoin ? outcome.verdict != ApiVerdict::kNoAccess &&
                                                           !means_archived(outcome.error)
                                                     : outcome.error == "channel_not_found";
  const auto tasks = context.document(id_.incident_key());
  if (!shut_out || !tasks) return;
  const std::string user = latest_author(**tasks);
  context.update(id_.notice_key(), context.slack_time(), [&](crdt::Edit& edit) {
    if (read_field(edit.document(), kAbsentPath).value() != user) edit.write(kAbsentPath, user);
  });
}

void ChannelBoard::record_success(FeatureContext& context, crdt::Edit& edit, Call call,
                                  const std::string& body) {
  clear_failure(edit, call.step.method());
  switch (call.step.kind) {
    case StepKind::kJoin:
      return note_invited(edit);
    case StepKind::kPost:
      context.count("boards_posted");
      call.shown.ts = posted_ts(body);
      note_posted(edit, call.shown.ts);
      return note_shown(edit, call.shown);
    case StepKind::kDraw:
      context.count("boards_updated");
      return note_shown(edit, call.shown);
    case StepKind::kDelete:
      context.count("boards_deleted");
      return note_gone(edit, call.step.what);
    case StepKind::kPin:
      return note_pinned(edit, call.step.what);
    case StepKind::kUnpin:
      return note_unpinned(edit, call.step.what);
    case StepKind::kLookUp:
      return record_history(edit, call.step.what, body);
    case StepKind::kInvalidate:
      return;  // Makes no call.
  }
}

void ChannelBoard::record_history(crdt::Edit& edit, const std::string& intent,
                                  const std::string& body) {
  const HistoryPage page = read_history(body);
  history_cursor_ = page.next;
  for (const HistoryPage::Effect& effect : page.effects) {
    if (effect.id != intent) continue;
    note_posted(edit, effect.ts);
    clear_failure(edit, kPostMessage);
    history_cursor_.clear();
  }
  if (history_cursor_.empty()) end_intent(edit, intent);
}

void ChannelBoard::record_failure(FeatureContext& context, crdt::Edit& edit, const Call& call,
                                  const ApiOutcome& outcome) {
  const BoardStep& step = call.step;
  const bool immutable = outcome.verdict == ApiVerdict::kImmutable;
  if (outcome.verdict == ApiVerdict::kRefused) history_cursor_.clear();  // Slack's cursors expire.
  if (outcome.verdict == ApiVerdict::kNoMessage && is_ts(step.what)) {
    if (step.kind != StepKind::kPin) return note_gone(edit, step.what);
    note_shown(edit, {});  // An update confirms that the board is gone before another is posted.
  }
  if (immutable && step.kind == StepKind::kDraw) return note_retired(edit, step.what);
  if (immutable && step.kind == StepKind::kDelete) {
    note_gone(edit, step.what);
    return note_to_unpin(edit, step.what);
  }
  const BoardFailure failure{outcome.error, missing_scope(step, outcome), call.shown.version};
  if (!note_failure(edit, step.method(), failure)) return;
  if (step.kind == StepKind::kDelete) note_to_unpin(edit, step.what);
  context.warn(std::string(step.method()) + " failed for the board of " + id_.name() + ": " +
               failure.error + (failure.scope.empty() ? "" : " (" + failure.scope + ")"));
}

}  // namespace slack::chat
