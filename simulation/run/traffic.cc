#include "simulation/run/traffic.h"

#include <algorithm>

#include "node/state/records.h"
#include "simulation/check/boards.h"
#include "simulation/check/bounds.h"
#include "simulation/check/reply_recorder.h"
#include "simulation/cluster/store_view.h"
#include "simulation/plan/commands.h"
#include "slack/domain/incident/model/click.h"
#include "slack/workspace/inbound/request.h"
#include "slack/workspace/outbound/rate_budget.h"

namespace simulation {
namespace {

// Less than the time for which a Replica holds a reply, at any clock drift.
const Duration kReplyHoldMin = node::kReplyHoldNear * 9 / 10;
// Covers the 100 ms for which an out-of-order push is buffered, and four round trips on links whose
// mean latency is kFastLinkDelayMax. Slower links get proportionally longer.
constexpr Duration kPropagationMax = 1s;
constexpr int kPropagationTrips = 8;  // The one-way trips of four round trips.
constexpr Duration kFastLinkDelayMax = 10ms;
constexpr Duration kScanEndArrivesWithin = 2s;  // At the sender, on the slowest links.
constexpr Duration kExplainedWithin = 10s;      // Covers a commit and a call to Slack.
constexpr Duration kRedispatch = 50ms;  // A load balancer's pause before it tries another peer.

}  // namespace

Traffic::Traffic(const Plan& plan, Cluster& cluster, Scheduler& scheduler, Coverage& coverage,
                 Oracle& oracle, const AcknowledgementChecker& acknowledgements,
                 const LossTracker& losses, std::function<bool()> fault_free)
    : plan_(plan),
      cluster_(cluster),
      scheduler_(scheduler),
      coverage_(coverage),
      oracle_(oracle),
      acknowledgements_(acknowledgements),
      losses_(losses),
      fault_free_(std::move(fault_free)),
      slack_(kSigningSecret) {}

void Traffic::schedule() {
  // The fake Slack delivers DMs only to users that it knows.
  for (std::uint64_t i = 1; i <= plan_.options.people; ++i) {
    cluster_.api().slack().users().add({.id = "U" + std::to_string(i)});
  }
  for (std::size_t i = 0; i < plan_.commands.size(); ++i) {
    const Command& command = plan_.commands[i];
    ++open_;
    if (pressed(i)) {
      scheduler_.at(command.at - *command.board_age, [this, i] { look_at_board(i); });
    }
    const Delivery& first = command.attempts.front();
    scheduler_.at(command.at + first.after, [this, i, &first] { deliver(i, 0, first); });
    if (first.after > 0us) {
      scheduler_.at(command.at, [this, i] { sign_when_typed(i); });
    }
    for (const Delivery& duplicate : command.duplicates) {
      ++open_;
      scheduler_.at(command.at + duplicate.after, [this, i, &duplicate] {
        coverage_.reach(CoveragePoint::kDeliveryDuplicated);
        deliver(i, std::nullopt, duplicate);
      });
    }
  }
}

void Traffic::expedite() {
  expedited_ = true;
  for (const auto& [command, attempt] : std::exchange(paused_, {})) {
    deliver(command, attempt, plan_.commands[command].attempts[attempt]);
  }
}

void Traffic::look_at_board(std::size_t index) {
  const Command& command = plan_.commands[index];
  const std::string block =
      block_id_of_button(cluster_.api().slack(), command.channel, command.text);
  if (block.empty()) return;
  button_blocks_.emplace(index, block);
  if (const auto seen = slack::incident::decode_seen(block)) oracle_.pressed(index, *seen);
}

// Slack signs a command when it is typed, even if its delivery is delayed.
void Traffic::sign_when_typed(std::size_t index) {
  if (button_missing(index)) return;
  coverage_.reach(CoveragePoint::kDeliveredLate);
  slack::fake::SignedRequest unused;
  static_cast<void>(sign(index, false, unused));
}

const slack::fake::SignedRequest& Traffic::sign(std::size_t index, bool again,
                                                slack::fake::SignedRequest& fresh) {
  const Command& command = plan_.commands[index];
  const crdt::WallTime now = kRunBegins + scheduler_.now();
  const auto make = [&] {
    const auto block = button_blocks_.find(index);
    return slack_.sign({command.user, command.channel, with_line_breaks(command.text),
                        command.trigger, block == button_blocks_.end() ? "" : block->second},
                       now);
  };
  if (again) {
    coverage_.reach(CoveragePoint::kRetrySignedAgain);
    fresh = make();
    return fresh;
  }
  const auto found = signed_.find(index);
  return found != signed_.end() ? found->second : signed_.emplace(index, make()).first->second;
}

void Traffic::deliver(std::size_t index, std::optional<std::size_t> attempt,
                      const Delivery& delivery) {
  if (button_missing(index)) {
    --open_;
    return;
  }
  slack::fake::SignedRequest fresh;
  // Peers refuse old signatures, so Slack signs the retry after five minutes again.
  const bool late = attempt && *attempt + 1 == slack::fake::kAttemptsMax;
  const slack::fake::SignedRequest& signature = sign(index, delivery.signed_again || late, fresh);
  node::HttpRequest request;
  request.method = "POST";
  request.target = pressed(index) ? slack::kInteractionsPath : slack::kCommandsPath;
  request.content_type = "application/x-www-form-urlencoded";
  request.timestamps = {signature.timestamp};
  request.signatures = {signature.signature};
  request.body = signature.body;
  const NodeIndex node = cluster_.placement().route(delivery.node);
  const Command& command = plan_.commands[index];
  record_delivery(diagram_, command, (pressed(index) ? "press " : "/ir ") + command.text, node);
  const auto state = std::make_shared<Attempt>();
  state->sent = scheduler_.now();
  state->fault_free = fault_free_();
  const std::int64_t second = std::stoll(signature.timestamp);
  state->asked = crdt::WallTime(std::chrono::seconds(second));
  state->expectation = oracle_.sent(index, node, cluster_.machine(node).store_generation(), second);
  state->expectation.needs_clarification = state->expectation.first && ambiguous(index, node);
  if (state->expectation.first) state->conflicting = conflicting(index, node, state->asked);
  if (pressed(index)) state->ephemerals_before = ephemeral_count(index);
  const auto give_up = [this, state, index, attempt] {
    if (!std::exchange(state->over, true)) failed(index, attempt);
  };
  scheduler_.after(slack::fake::kAnswerMax, give_up);
  cluster_.machine(node).process().request(
      std::move(request), [this, state, give_up, index, attempt, node](const auto& reply) {
        if (!reply) return give_up();
        if (std::exchange(state->over, true)) return;  // The attempt has timed out.
        on_answer(index, attempt, node, *state, *reply);
      });
}

void Traffic::observe(const node::HttpReply& reply) {
  const slack::fake::ReplyFacts facts = slack::fake::read_reply(reply.body);
  if (reply.status == 401) coverage_.reach(CoveragePoint::kSignatureRefused);
  if (facts.read_only) coverage_.reach(CoveragePoint::kReadOnlyAnswer);
  if (facts.asks_which_task) coverage_.reach(CoveragePoint::kClarificationAsked);
  if (facts.conflict_resolved) coverage_.reach(CoveragePoint::kConflictShown);
  const auto& label = facts.added_label;
  if (label && !label->empty() && label->back() >= 'a')
    coverage_.reach(CoveragePoint::kTaskShownWithSuffix);
}

void Traffic::on_answer(std::size_t index, std::optional<std::size_t> attempt, NodeIndex node,
                        const Attempt& state, const node::HttpReply& reply) {
  observe(reply);
  if (attempt) record_reply(diagram_, plan_.commands[index], scheduler_.now(), node, reply);
  if (slack::fake::SlackWorkspace::classify_reply(reply.status, reply.body) ==
      slack::fake::ReplyKind::kRefused) {
    coverage_.reach(CoveragePoint::kAnswerRefused);
    return failed(index, attempt);
  }
  --open_;
  ++answered_;
  coverage_.reach(CoveragePoint::kCommandAnswered);
  const Oracle::StoredAt found = kept(index, node, state);
  oracle_.answered(scheduler_.now(), index, node, cluster_.machine(node).store_generation(),
                   state.expectation, reply.body, found);
  if (pressed(index)) coverage_.reach(CoveragePoint::kButtonPressed);
  if (pressed(index) && !found.here && state.expectation.first && state.fault_free) {
    expect_explanation(index, node, state.ephemerals_before);
  }
  if (state.expectation.first) expect_propagation(index, node, state);
  const bool same_store =
      cluster_.machine(node).store_generation() == state.expectation.store_generation;
  if (!state.conflicting.empty() &&
      coverage_.runs_unless(
          !same_store || oracle_.is_forgotten(index) || oracle_.in_unpredictable_channel(index),
          Check::kSettingAValueResolvesConflict) &&
      slack::fake::read_reply(reply.body).already_set &&
      conflicting(index, node, state.asked) == state.conflicting) {
    oracle_.conflict_unresolved(scheduler_.now(), index, node);
  }
}

std::size_t Traffic::ephemeral_count(std::size_t index) const {
  const Command& command = plan_.commands[index];
  return simulation::ephemeral_count(cluster_.api().slack(), command.channel, command.user);
}

// Slack does not show the response to a press. If a press changed nothing, the peer must explain
// that in a separate message.
void Traffic::expect_explanation(std::size_t index, NodeIndex node, std::size_t ephemerals_before) {
  const auto may_interfere = [&](const Fault& fault) {
    return is_about_slack(fault.kind) && fault.at <= scheduler_.now() + kExplainedWithin;
  };
  if (std::any_of(plan_.faults.begin(), plan_.faults.end(), may_interfere)) {
    return coverage_.excused(Check::kIneffectiveButtonIsExplained);
  }
  ++explanations_due_;
  scheduler_.after(kExplainedWithin, [this, index, node, ephemerals_before] {
    // Peers drop explanations that would exceed the rate limit.
    const bool limited = --explanations_due_ >= slack::RateBudget::kBurst;
    const bool excuse = limited || !fault_free_() || oracle_.is_forgotten(index);
    if (!coverage_.runs_unless(excuse, Check::kIneffectiveButtonIsExplained)) return;
    coverage_.reach(CoveragePoint::kPressWithoutEffect);
    if (ephemeral_count(index) <= ephemerals_before)
      oracle_.press_unexplained(scheduler_.now(), index, node);
  });
}

std::set<crdt::Dot> Traffic::conflicting(std::size_t index, NodeIndex node, crdt::WallTime asked) {
  if (!cluster_.machine(node).running() || pressed(index)) return {};
  const Command& command = plan_.commands[index];
  return conflicting_status_dots(cluster_.machine(node).store(),
                                 slack::fake::SlackWorkspace::document_key(command.channel),
                                 command.text, asked);
}

// A corrupted store may refuse a push. Only in a run with slow scans may a peer still be scanning
// when the faults have been over for a while.
bool Traffic::gets_pushes(NodeIndex sender, NodeIndex receiver, Time since) const {
  for (const NodeIndex node : {sender, receiver}) {
    if (losses_.is_corrupted(node) || losses_.had_hidden_rollback(node)) return false;
  }
  return !scans_slowly(plan_.options) ||
         !acknowledgements_.scanned_since(sender, receiver, since - kScanEndArrivesWithin);
}

// Checks that, without faults, every peer soon has the change. A peer that gets a push out of order
// must request the gap itself, and not wait for a third peer's offer.
void Traffic::expect_propagation(std::size_t index, NodeIndex node, const Attempt& state) {
  if (oracle_.is_forgotten(index) || !holds(node, index, state.asked)) return;
  const Duration limit = kPropagationMax *
                             std::max(plan_.options.delay_mean, kFastLinkDelayMax).count() /
                             kFastLinkDelayMax.count() +
                         kPropagationTrips * added_latency(plan_.options);
  scheduler_.after(limit, [this, index, node, state] {
    const bool fault_free = state.fault_free && fault_free_();
    if (fault_free) coverage_.reach(CoveragePoint::kPropagationChecked);
    for (NodeIndex other = 0; other < cluster_.size(); ++other) {
      if (other == node || !cluster_.placement().is_member(other)) continue;
      bool excused = !fault_free || !gets_pushes(node, other, state.sent);
      // In a tree, the change may have to pass any other peer.
      for (NodeIndex via = 0; via < cluster_.size() && plan_.options.sparse(); ++via) {
        excused =
            excused || !gets_pushes(node, via, state.sent) || !gets_pushes(via, other, state.sent);
      }
      if (!coverage_.runs_unless(excused, Check::kChangeSpreadsQuickly)) continue;
      if (!holds(other, index, state.asked))
        oracle_.propagated_late(scheduler_.now(), index, other);
    }
  });
}

crdt::Bytes Traffic::timeline_key(std::size_t index, crdt::WallTime asked) const {
  const Command& command = plan_.commands[index];
  const std::string document = slack::fake::SlackWorkspace::document_key(command.channel);
  const crdt::RequestId request = slack::fake::SlackWorkspace::request_id(command.trigger);
  return node::timeline_record(document, asked, request, "").key;
}

// Whether the node's store has the command's timeline record.
bool Traffic::holds(NodeIndex node, std::size_t index, crdt::WallTime asked) {
  try {
    if (oracle_.in_unpredictable_channel(index)) {  // The record may be in any incident.
      const auto request = slack::fake::SlackWorkspace::request_id(plan_.commands[index].trigger);
      return outline_of(cluster_.machine(node).store()).timeline_requests.contains(request);
    }
    return holds_record(cluster_.machine(node).store(), timeline_key(index, asked));
  } catch (const std::runtime_error&) {
    return !pressed(index);  // The store is corrupted, so assume the result that fails no check.
  }
}

// If a reply came before the hold ended, every peer must have acknowledged the change.
Oracle::StoredAt Traffic::kept(std::size_t index, NodeIndex node, const Attempt& state) {
  Oracle::StoredAt kept;
  const Duration held = scheduler_.now() - state.sent;
  const bool same = cluster_.machine(node).store_generation() == state.expectation.store_generation;
  // The answer to a press does not show whether it changed anything, but the store does.
  if (pressed(index)) kept.here = same && holds(node, index, state.asked);
  kept.recorded = same && !is_predictable(plan_.commands[index]) && !losses_.is_corrupted(node) &&
                  holds(node, index, state.asked);
  if (!state.expectation.first || !same) return kept;
  if (!pressed(index)) kept.here = holds(node, index, state.asked);
  if (!kept.here || oracle_.is_forgotten(index) || held >= kReplyHoldMin) return kept;
  const bool fault_free = state.fault_free && fault_free_();
  if (fault_free) coverage_.reach(CoveragePoint::kReplicatedReplyChecked);
  for (NodeIndex other = 0; other < cluster_.size(); ++other) {
    if (other == node || !cluster_.placement().is_member(other)) continue;
    // On slow links, a push can overtake its dependencies by so much that its receiver scans again.
    const bool rescans =
        plan_.options.delay_mean >= kSlowLink &&
        acknowledgements_.scanned_since(node, other, state.sent - kScanEndArrivesWithin);
    const bool excused = !fault_free || rescans || !gets_pushes(node, other, state.sent);
    if (!coverage_.runs_unless(excused, Check::kEarlyReplyIsReplicated)) continue;
    // In a tree, a reply waits only for the peers to which the node has pushed the change.
    const bool owed = !plan_.options.sparse() ||
                      acknowledgements_.awaits(node, other, timeline_key(index, state.asked));
    if (owed && !holds(other, index, state.asked)) kept.missing = other;
  }
  return kept;
}

bool Traffic::ambiguous(std::size_t index, NodeIndex node) {
  if (pressed(index)) return false;  // A button identifies its task.
  const auto number = oracle_.ambiguous_number(index);
  if (!number || !cluster_.machine(node).running()) return false;
  const std::string document =
      slack::fake::SlackWorkspace::document_key(plan_.commands[index].channel);
  if (tasks_numbered(cluster_.machine(node).store(), document, *number) < 2) return false;
  coverage_.reach(CoveragePoint::kAmbiguousNumberUsed);
  return true;
}

void Traffic::failed(std::size_t index, std::optional<std::size_t> attempt) {
  const std::vector<Delivery>& attempts = plan_.commands[index].attempts;
  if (!attempt || *attempt + 1 >= attempts.size()) {
    --open_;
    if (attempt) ++unanswered_;
    if (attempt) coverage_.reach(CoveragePoint::kCommandUnanswered);
    return;
  }
  const std::size_t next = *attempt + 1;
  coverage_.reach(CoveragePoint::kCommandRetried);
  const Duration longest = redelivery_delay_max(plan_.options) - 1min;
  const Duration pause =
      expedited_ ? kRedispatch
                 : std::clamp<Duration>(slack::fake::pause_before(next), kRedispatch, longest);
  paused_[index] = next;
  scheduler_.after(pause, [this, index, next] {
    const auto found = paused_.find(index);
    if (found == paused_.end() || found->second != next) return;
    paused_.erase(found);
    deliver(index, next, plan_.commands[index].attempts[next]);
  });
}

}  // namespace simulation
