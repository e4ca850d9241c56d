#include "simulation/run/traffic.h"

#include <algorithm>

#include "node/state/records.h"
#include "simulation/check/boards.h"
#include "simulation/check/bounds.h"
#include "simulation/cluster/store_view.h"
#include "slack/inbound/request.h"
#include "slack/incident/model/click.h"
#include "slack/outbound/rate_budget.h"

namespace simulation {
namespace {

// Less than a Replica holds an answer back, whatever its clock's drift.
const Duration kReplyHoldMin = node::ReplicaConfig{}.reply_hold_max * 9 / 10;
// 100 ms for which a change that came too early waits, and four round trips, where those are short.
constexpr Duration kPropagationMax = 1s;
constexpr Duration kFastLinkDelayMax = 10ms;  // Of links, on average.
constexpr Duration kExplainedWithin = 10s;    // A call of Slack's, and its commit before.
constexpr Duration kRedispatch = 50ms;  // A load balancer's pause before it tries another peer.

}  // namespace

Traffic::Traffic(const Plan& plan, Cluster& cluster, Scheduler& scheduler, Coverage& coverage,
                 Oracle& oracle, std::function<bool()> fault_free)
    : plan_(plan),
      cluster_(cluster),
      scheduler_(scheduler),
      coverage_(coverage),
      oracle_(oracle),
      fault_free_(std::move(fault_free)),
      checks_propagation_(plan.options.delay_mean <= kFastLinkDelayMax &&
                          plan.options.offer_after > kPropagationMax + 500ms),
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
        coverage_.reach(Mark::kDeliveryDuplicated);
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

// As Slack does when it is typed, however long it takes to arrive.
void Traffic::sign_when_typed(std::size_t index) {
  if (button_missing(index)) return;
  coverage_.reach(Mark::kDeliveredLate);
  slack::fake::SignedRequest unused;
  static_cast<void>(sign(index, false, unused));
}

const slack::fake::SignedRequest& Traffic::sign(std::size_t index, bool again,
                                                slack::fake::SignedRequest& fresh) {
  const Command& command = plan_.commands[index];
  const crdt::WallTime now = kRunBegins + scheduler_.now();
  const auto make = [&] {
    const auto block = button_blocks_.find(index);
    return slack_.sign({command.user, command.channel, command.text, command.trigger,
                        block == button_blocks_.end() ? "" : block->second},
                       now);
  };
  if (again) {
    coverage_.reach(Mark::kRetrySignedAgain);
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
  // What was signed long ago is refused: Slack signs a retry after five minutes anew.
  const bool late = attempt && *attempt + 1 == slack::fake::kAttemptsMax;
  const slack::fake::SignedRequest& signature = sign(index, delivery.signed_again || late, fresh);
  node::HttpRequest request;
  request.method = "POST";
  request.target = pressed(index) ? slack::kInteractionsPath : slack::kCommandsPath;
  request.content_type = "application/x-www-form-urlencoded";
  request.timestamps = {signature.timestamp};
  request.signatures = {signature.signature};
  request.body = signature.body;
  const NodeIndex node = cluster_.route(delivery.node);
  const auto state = std::make_shared<Attempt>();
  state->sent = scheduler_.now();
  state->fault_free = fault_free_();
  const std::int64_t second = std::stoll(signature.timestamp);
  state->asked = crdt::WallTime(std::chrono::seconds(second));
  state->expectation = oracle_.sent(index, node, cluster_.store_generation(node), second);
  state->expectation.needs_clarification = state->expectation.first && ambiguous(index, node);
  if (state->expectation.first) state->conflicting = conflicting(index, node, state->asked);
  if (pressed(index)) state->ephemerals_before = ephemeral_count(index);
  const auto give_up = [this, state, index, attempt] {
    if (!std::exchange(state->over, true)) failed(index, attempt);
  };
  scheduler_.after(slack::fake::kAnswerMax, give_up);
  cluster_.request(node, std::move(request),
                   [this, state, give_up, index, attempt, node](const auto& reply) {
                     if (!reply) return give_up();
                     if (std::exchange(state->over, true)) return;  // Nobody listens any more.
                     on_answer(index, attempt, node, *state, *reply);
                   });
}

void Traffic::observe(const node::HttpReply& reply) {
  const auto has = [&](std::string_view text) {
    return reply.body.find(text) != std::string::npos;
  };
  if (reply.status == 401) coverage_.reach(Mark::kSignatureRefused);
  if (has("cannot store changes at the moment")) coverage_.reach(Mark::kReadOnlyAnswer);
  if (has("tasks are numbered")) coverage_.reach(Mark::kClarificationAsked);
  if (has(" had several values")) coverage_.reach(Mark::kConflictShown);
  const auto label = slack::fake::SlackWorkspace::added_label(reply.body);
  if (label && !label->empty() && label->back() >= 'a') coverage_.reach(Mark::kTaskShownWithSuffix);
}

void Traffic::on_answer(std::size_t index, std::optional<std::size_t> attempt, NodeIndex node,
                        const Attempt& state, const node::HttpReply& reply) {
  observe(reply);
  if (slack::fake::SlackWorkspace::classify_reply(reply.status, reply.body) ==
      slack::fake::Answer::kRefused) {
    coverage_.reach(Mark::kAnswerRefused);
    return failed(index, attempt);
  }
  --open_;
  ++answered_;
  coverage_.reach(Mark::kCommandAnswered);
  const Oracle::StoredAt found = kept(index, node, state);
  oracle_.answered(scheduler_.now(), index, node, cluster_.store_generation(node),
                   state.expectation, reply.body, found);
  if (pressed(index)) coverage_.reach(Mark::kButtonPressed);
  if (pressed(index) && !found.here && state.expectation.first && state.fault_free) {
    expect_explanation(index, node, state.ephemerals_before);
  }
  if (state.expectation.first && state.fault_free && checks_propagation_)
    expect_propagation(index, node, state.asked);
  const bool same_store = cluster_.store_generation(node) == state.expectation.store_generation;
  if (!state.conflicting.empty() && same_store &&
      reply.body.find(" is already ") != std::string::npos &&
      conflicting(index, node, state.asked) == state.conflicting) {
    oracle_.conflict_unresolved(scheduler_.now(), index, node);
  }
}

std::size_t Traffic::ephemeral_count(std::size_t index) const {
  const Command& command = plan_.commands[index];
  return simulation::ephemeral_count(cluster_.api().slack(), command.channel, command.user);
}

// Slack shows no answer to a press: what did not happen must be said apart.
void Traffic::expect_explanation(std::size_t index, NodeIndex node, std::size_t ephemerals_before) {
  const auto may_interfere = [&](const Fault& fault) {
    return is_about_slack(fault.kind) && fault.at <= scheduler_.now() + kExplainedWithin;
  };
  if (std::any_of(plan_.faults.begin(), plan_.faults.end(), may_interfere)) return;
  ++explanations_due_;
  scheduler_.after(kExplainedWithin, [this, index, node, ephemerals_before] {
    // What would have to wait for its turn is not said at all.
    if (--explanations_due_ >= slack::RateBudget::kBurst) return;
    if (!fault_free_()) return;
    coverage_.reach(Mark::kPressWithoutEffect);
    if (ephemeral_count(index) <= ephemerals_before)
      oracle_.press_unexplained(scheduler_.now(), index, node);
  });
}

std::set<crdt::Dot> Traffic::conflicting(std::size_t index, NodeIndex node, crdt::WallTime asked) {
  if (!cluster_.running(node) || pressed(index)) return {};
  const Command& command = plan_.commands[index];
  return conflicting_status_dots(cluster_.store(node),
                                 slack::fake::SlackWorkspace::document_key(command.channel),
                                 command.text, asked);
}

// In calm a peer that was told of a change too early for it asks for what is missing, and has both
// within a second, without waiting for a third one's offers.
void Traffic::expect_propagation(std::size_t index, NodeIndex node, crdt::WallTime asked) {
  if (!holds(node, index, asked)) return;
  scheduler_.after(kPropagationMax, [this, index, asked] {
    if (!fault_free_()) return;
    coverage_.reach(Mark::kPropagationChecked);
    for (NodeIndex other = 0; other < cluster_.size(); ++other) {
      if (!cluster_.is_member(other)) continue;
      if (!holds(other, index, asked)) oracle_.propagated_late(scheduler_.now(), index, other);
    }
  });
}

// Whether the node's store has what becomes of the command there at once.
bool Traffic::holds(NodeIndex node, std::size_t index, crdt::WallTime asked) {
  const Command& command = plan_.commands[index];
  const std::string document = slack::fake::SlackWorkspace::document_key(command.channel);
  const crdt::RequestId request = slack::fake::SlackWorkspace::request_id(command.trigger);
  const crdt::Bytes key = node::timeline_record(document, asked, request, "").key;
  try {
    return holds_record(cluster_.store(node), key);
  } catch (const std::runtime_error&) {
    return !pressed(index);  // A damaged store cannot be asked: nobody is known to count on it.
  }
}

// A reply that came sooner than the hold ends was one that everybody had acknowledged.
Oracle::StoredAt Traffic::kept(std::size_t index, NodeIndex node, const Attempt& state) {
  Oracle::StoredAt kept;
  const Duration held = scheduler_.now() - state.sent;
  const bool same = cluster_.store_generation(node) == state.expectation.store_generation;
  // The answer to a press does not say whether anything was changed: the store does.
  if (pressed(index)) kept.here = same && holds(node, index, state.asked);
  if (!state.expectation.first || !same) return kept;
  if (!pressed(index)) kept.here = holds(node, index, state.asked);
  if (!state.fault_free || !fault_free_() || held >= kReplyHoldMin) return kept;
  if (plan_.options.sparse()) return kept;       // Only who is linked has it by then.
  if (scans_slowly(plan_.options)) return kept;  // Replies do not wait for a scanning peer.
  coverage_.reach(Mark::kReplicatedReplyChecked);
  for (NodeIndex other = 0; other < cluster_.size(); ++other) {
    if (cluster_.is_member(other) && !holds(other, index, state.asked)) kept.missing = other;
  }
  return kept;
}

bool Traffic::ambiguous(std::size_t index, NodeIndex node) {
  if (pressed(index)) return false;  // It is about the very task that it stood beside.
  const auto number = oracle_.ambiguous_number(index);
  if (!number || !cluster_.running(node)) return false;
  const std::string document =
      slack::fake::SlackWorkspace::document_key(plan_.commands[index].channel);
  if (tasks_numbered(cluster_.store(node), document, *number) < 2) return false;
  coverage_.reach(Mark::kAmbiguousNumberUsed);
  return true;
}

void Traffic::failed(std::size_t index, std::optional<std::size_t> attempt) {
  const std::vector<Delivery>& attempts = plan_.commands[index].attempts;
  if (!attempt || *attempt + 1 >= attempts.size()) {
    --open_;
    if (attempt) ++unanswered_;
    if (attempt) coverage_.reach(Mark::kCommandUnanswered);
    return;
  }
  const std::size_t next = *attempt + 1;
  coverage_.reach(Mark::kCommandRetried);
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
